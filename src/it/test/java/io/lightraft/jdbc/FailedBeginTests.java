package io.lightraft.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A connection whose transaction could not begin goes back to its pool, and must work for the next user. */
class FailedBeginTests {

    private static final String LIMITS = "[limits]\ntransactionIdleContendedMs = 20000";

    @Tag("thorough")
    @Test
    void autoCommitWorksAfterBeginTimedOutWaitingForTheLock(@TempDir Path directory) throws Exception {
        try (OneNode node = new OneNode(directory, "", LIMITS);
                Connection holder = node.connect();
                Connection waiter = node.connect("?begin=immediate");
                Statement holding = holder.createStatement();
                Statement waiting = waiter.createStatement()) {
            holding.execute("BEGIN IMMEDIATE");
            waiter.setAutoCommit(false);
            waiting.setQueryTimeout(2);
            assertThatExceptionOfType(SQLException.class)
                    .isThrownBy(() -> waiting.execute("SELECT 1"))
                    .satisfies(e -> assertThat(e.getSQLState()).isIn("40001", "57014"));
            waiter.rollback();
            holding.execute("ROLLBACK");

            waiter.setAutoCommit(true);
            waiting.setQueryTimeout(0);

            assertThat(waiting.execute("SELECT 1")).isTrue();
        }
    }
}
