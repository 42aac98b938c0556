package io.lightraft.server.hrana;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.sql.Session;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Settings.Setting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PortableBatonTests {

    @Test
    void holdsTheWholeStateOfASession() {
        Settings all = Settings.NONE;
        for (Setting setting : Setting.values()) {
            all = all.with(setting, true);
        }
        Session.State state = new Session.State(Long.MIN_VALUE, 3, all, true);

        assertThat(new Session(PortableBaton.state(PortableBaton.of(state))).state())
                .isEqualTo(state);
    }

    @ParameterizedTest
    @ValueSource(strings = {"session:", "session:1,2", "session:x,0,true", "session:1,0,true,OF_A_LATER_RELEASE"})
    void isExpiredIfItCannotBeRead(String baton) {
        assertThatThrownBy(() -> PortableBaton.state(baton))
                .hasMessage(ClientStreams.expired().getMessage());
    }
}
