package io.lightraft.sql.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ErrorCodeTests {

    /** The numbers are stored with results and sent between nodes, and clients get the names. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            65541,   SQLITE_BUSY,       LOCK_NOT_AVAILABLE
            -131082, BLOCKED,           POSITION_MOVED
            -196618, BLOCKED,           POSITION_UNAVAILABLE
            196609,  SQLITE_ERROR,      POSITION_UNAVAILABLE
            -262154, BLOCKED,           UPGRADE_PENDING
            327688,  SQLITE_READONLY,   READ_ONLY_USER
            -393227, SQLITE_BUSY,       NO_LEADER
            -458763, SQLITE_BUSY,       NODE_STOPPED
            -524298, BLOCKED,           STALE_READ
            -2,      SQLITE_ERROR,      IDEMPOTENCY_KEY_REUSED
            -3,      SQLITE_ERROR,      RESULT_NOT_KEPT
            -1,      SQLITE_ERROR,      SQLITE_ERROR
            -10,     BLOCKED,           BLOCKED
            -11,     SQLITE_BUSY,       SQLITE_BUSY
            -12,     OUTCOME_UNKNOWN,   OUTCOME_UNKNOWN
            -13,     SQLITE_INTERRUPT,  SQLITE_INTERRUPT
            25,      ARGS_INVALID,      ARGS_INVALID
            517,     SQLITE_BUSY,       SQLITE_BUSY_SNAPSHOT
            2067,    SQLITE_CONSTRAINT, SQLITE_CONSTRAINT_UNIQUE
            6553605, SQLITE_BUSY,       SQLITE_BUSY
            """)
    void aCodeKeepsItsNames(int code, String general, String specific) {
        for (int same : new int[] {code, ErrorCode.parse(general, specific)}) {
            assertThat(ErrorCode.generalNameOf(same)).isEqualTo(general);
            assertThat(ErrorCode.nameOf(same)).isEqualTo(specific);
        }
    }
}
