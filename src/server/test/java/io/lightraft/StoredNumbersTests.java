package io.lightraft;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.EntryType;
import io.lightraft.raft.confchange.ConfChange;
import io.lightraft.raft.confchange.ConfChange.Change;
import io.lightraft.raft.confchange.ConfChange.Kind;
import io.lightraft.raft.confchange.ConfChange.Transition;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Settings.Setting;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Pins the numbers that stand for constants in the log, so that reordering the source can't change them. */
class StoredNumbersTests {

    @Test
    void theNumbersAreThoseOfTheLogsThereAre() {
        assertThat(List.of(EntryType.NORMAL, EntryType.CONF_CHANGE, EntryType.CONF_CHANGE_V2))
                .extracting(EntryType::number)
                .containsExactly(0, 1, 2);
        assertThat(encoded(Transition.AUTO, Kind.ADD_VOTER)).containsExactly(0, 0);
        assertThat(encoded(Transition.JOINT_IMPLICIT, Kind.REMOVE)).containsExactly(1, 1);
        assertThat(encoded(Transition.JOINT_EXPLICIT, Kind.UPDATE)).containsExactly(2, 2);
        assertThat(encoded(Transition.AUTO, Kind.ADD_LEARNER)).containsExactly(0, 3);
        assertThat(Setting.values())
                .as("a new setting needs the steps in docs/contributing.md, \"A new session setting\"")
                .extracting(setting -> setting.pragma() + " "
                        + Settings.NONE.with(setting, true).bits())
                .containsExactlyInAnyOrder(
                        "foreign_keys 1",
                        "recursive_triggers 2",
                        "legacy_alter_table 4",
                        "ignore_check_constraints 8",
                        "case_sensitive_like 16",
                        "reverse_unordered_selects 32",
                        "writable_schema 64",
                        "defer_foreign_keys 128",
                        "query_only 256");
    }

    /** Encodes a configuration change, and returns the byte of its transition and the byte of its kind. */
    private static byte[] encoded(Transition transition, Kind kind) {
        byte[] bytes = ConfChange.of(transition, List.of(new Change(kind, 7))).encode();
        return new byte[] {bytes[1], bytes[4]};
    }

    @ParameterizedTest
    @EnumSource
    void everyTypeOfEntryIsReadByItsNumber(EntryType type) {
        assertThat(EntryType.of(type.number())).isEqualTo(type);
    }

    @ParameterizedTest
    @EnumSource
    void everyKindOfMembershipChangeIsReadByItsNumber(Kind kind) {
        for (Transition transition : Transition.values()) {
            ConfChange change = ConfChange.of(transition, List.of(new Change(kind, 7)));
            ConfChange read = ConfChange.decode(new Entry(1, 1, EntryType.CONF_CHANGE_V2, change.encode()));
            assertThat(read.transition()).isEqualTo(transition);
            assertThat(read.changes()).isEqualTo(change.changes());
        }
    }

    @ParameterizedTest
    @EnumSource
    void everySettingHasABitOfItsOwn(Setting setting) {
        Settings one = Settings.NONE.with(setting, true);
        assertThat(Setting.values()).filteredOn(one::has).containsExactly(setting);
    }
}
