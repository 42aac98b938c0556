package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.Statement;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node keeps the statements of transactions prepared, and one that was just restarted has none. Both must store rows in
 * the same order, so each test changes the plan of a statement between two runs. The two indexes have opposite orders.
 */
class CachedPlansTests {

    private static final Instant EARLY = Instant.parse("2020-01-05T00:00:00Z");
    private static final Instant LATE = Instant.parse("2022-09-20T00:00:00Z");
    private static final String COPY = "INSERT INTO copy SELECT id + extra FROM t WHERE rank < 300 AND day > ";

    @TempDir
    Path directory;

    private TwinNodes nodes;

    @BeforeEach
    void open() throws Exception {
        nodes = new TwinNodes(directory);
        nodes.run(
                "CREATE TABLE t(id INTEGER PRIMARY KEY, day, rank, extra DEFAULT 0)",
                "CREATE TABLE copy(id)",
                "WITH n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 1000)"
                        + " INSERT INTO t(id, day, rank) SELECT i, date('2020-01-01', i || ' days'), 1000 - i FROM n",
                "CREATE INDEX by_day ON t(day)",
                "CREATE INDEX by_rank ON t(rank)",
                "ANALYZE");
    }

    @AfterEach
    void close() {
        nodes.close();
    }

    /** Runs a statement as a transaction on both nodes, and returns whether it copied the rows in ascending order. */
    private boolean ascends(Statement statement, Instant clock, Settings settings) throws Exception {
        List<Statement> statements = List.of(Statement.of("DELETE FROM copy"), statement);
        nodes.runAsTransaction(
                new Command.Write(statements, Command.Mode.EACH, new SessionValues(0L, 0, settings), null), clock);
        return nodes.value("SELECT (SELECT id FROM copy WHERE rowid = 1) < (SELECT id FROM copy WHERE rowid = 2)")
                .equals(1L);
    }

    @Test
    void aPlanThatDependsOnTheClockIsNotKept() throws Exception {
        Statement copy = Statement.of(COPY + "date('now')");

        assertThat(ascends(copy, EARLY, Settings.NONE)).isFalse();
        assertThat(ascends(copy, LATE, Settings.NONE)).isTrue();
    }

    @Test
    void aPlanFollowsTheValuesOfParameters() throws Exception {
        for (String day : List.of("2020-01-05", "2022-09-20", "2020-01-05")) {
            assertThat(ascends(new Statement(COPY + "?", List.of(day), Map.of()), EARLY, Settings.NONE))
                    .isEqualTo(day.startsWith("2022"));
        }
    }

    @Test
    void aPlanFollowsNewStatistics() throws Exception {
        Statement copy = Statement.of(COPY + "'2022-09-20'");
        assertThat(ascends(copy, EARLY, Settings.NONE)).isTrue();

        nodes.run("UPDATE t SET day = date(day, '10 years')", "ANALYZE");

        assertThat(ascends(copy, EARLY, Settings.NONE)).isFalse();
    }

    @Test
    void aPlanFollowsTheSettingsOfTheSession() throws Exception {
        Statement copy = Statement.of("INSERT INTO copy SELECT id + extra FROM t");

        assertThat(ascends(copy, EARLY, Settings.NONE)).isTrue();
        assertThat(ascends(copy, EARLY, Settings.NONE.with(Setting.REVERSE_UNORDERED_SELECTS, true)))
                .isFalse();
    }
}
