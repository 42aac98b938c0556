package io.lightraft.server.admin;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class LoginActionTests {

    @Test
    void onlyAPasswordGivesAToken() {
        assertThatNoException().isThrownBy(() -> LoginAction.refuseToken("Basic YW5uOnNlY3JldA=="));
        assertThatNoException().as("without users").isThrownBy(() -> LoginAction.refuseToken(null));
        for (String token : new String[] {"Bearer console-1.2", "bearer 1.2"}) {
            assertThatThrownBy(() -> LoginAction.refuseToken(token)).hasMessageContaining("403");
        }
    }
}
