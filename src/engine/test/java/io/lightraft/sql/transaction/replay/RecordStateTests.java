package io.lightraft.sql.transaction.replay;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class RecordStateTests {

    @Test
    void onlyTheMovesInTheDrawingAreLegal() {
        assertThat(RecordState.values())
                .extracting(from -> from + ": " + statesWhere(from::mayBecome))
                .containsExactly(
                        "SERIALIZABLE: SERIALIZABLE_MIGRATION SERIALIZABLE_PINNED",
                        "SERIALIZABLE_MIGRATION: SERIALIZABLE_PINNED",
                        "SERIALIZABLE_PINNED: ",
                        "WRITE_SET: STATEMENTS ONLY_WRITE",
                        "STATEMENTS: MIGRATION PINNED",
                        "MIGRATION: PINNED",
                        "PINNED: ",
                        "ONLY_WRITE: ");
    }

    @Test
    void rollbackToOnlyLeadsBack() {
        assertThat(statesWhere(RecordState.WRITE_SET::mayReturnTo)).isEqualTo("WRITE_SET");
        assertThat(statesWhere(RecordState.MIGRATION::mayReturnTo)).isEqualTo("WRITE_SET STATEMENTS MIGRATION");
        assertThat(statesWhere(RecordState.PINNED::mayReturnTo)).isEqualTo("WRITE_SET STATEMENTS MIGRATION PINNED");
        assertThat(statesWhere(RecordState.SERIALIZABLE_PINNED::mayReturnTo)).isEmpty();
    }

    @Test
    void onlyWriteSetsAndSerializableStatementsAreReplayedOnTheSharedWriter() {
        assertThat(statesWhere(state -> state.canWait() && !state.replaysNeedWriteLock()))
                .isEqualTo("SERIALIZABLE WRITE_SET");
    }

    private static String statesWhere(Predicate<RecordState> condition) {
        return Arrays.stream(RecordState.values())
                .filter(condition)
                .map(RecordState::name)
                .collect(Collectors.joining(" "));
    }
}
