package io.lightraft.jdbc.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.jdbc.OneNode;
import io.lightraft.load.source.SourceServer;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plays a {@link History} on PostgreSQL and on Lightraft. After each step both have the same rows and refuse the same
 * probes, or Lightraft has refused the step and changed nothing.
 */
@Tag("thorough")
class HistoriesAsOnPostgresTests {

    private static final int STEPS = 30;
    private static final String OPTION = "?compatibility=postgresql-15";

    /** Lightraft may change a type where PostgreSQL misses a cast or an operator, or has a view on the column. */
    private static final Set<String> STRICTER_TYPES = Set.of("0A000", "42804", "42883");

    /** The refusals that stand for a dependent object which the driver can't carry over. */
    private static final Pattern DELIBERATE =
            Pattern.compile("can't tell whether it is this label|Its type can't change");

    private int possibleSteps;
    private int refusedSteps;

    @TempDir
    static Path directory;

    private static SourceServer server;

    @BeforeAll
    static void startPostgres() throws Exception {
        server = SourceServer.postgres(directory);
    }

    @AfterAll
    static void stopPostgres() throws Exception {
        if (server != null) {
            server.stop();
        }
    }

    @Test
    void bothKeepTheSameRowsAndRules() throws Exception {
        for (long seed : Seeds.upTo(20)) {
            try (OneNode node = OneNode.shared();
                    Connection postgres = DriverManager.getConnection(server.newDatabase());
                    Connection lightraft = node.connect(OPTION)) {
                new Run(seed, postgres, lightraft, Optional.empty()).play();
            }
        }
        System.out.printf("Lightraft refused %d of the %d steps that PostgreSQL took%n", refusedSteps, possibleSteps);
    }

    /** The last release creates the tables, and tries each step that is now refused. It must not get one right. */
    @Test
    void aHistoryOfTheLastReleaseGoesOn() throws Exception {
        try (LastRelease release = new LastRelease()) {
            for (long seed : Seeds.upTo(10)) {
                try (OneNode node = OneNode.shared();
                        Connection postgres = DriverManager.getConnection(server.newDatabase());
                        Connection lightraft = node.connect(OPTION);
                        Connection before = release.connect(node.url + OPTION)) {
                    new Run(seed, postgres, lightraft, Optional.of(before)).play();
                }
            }
        }
    }

    private final class Run {
        private final Connection postgres;
        private final Connection lightraft;
        private final Optional<Connection> lastRelease;
        private final History history;
        private final StringBuilder log;

        Run(long seed, Connection postgres, Connection lightraft, Optional<Connection> lastRelease) {
            this.lastRelease = lastRelease;
            this.postgres = postgres;
            this.lightraft = lightraft;
            history = new History(seed, postgres);
            log = new StringBuilder("seed " + seed);
        }

        void play() throws Exception {
            postgres.setAutoCommit(false);
            lightraft.setAutoCommit(false);
            for (Connection creator : List.of(postgres, lastRelease.orElse(lightraft))) {
                assertThat(failureOf(creator, String.join("; ", History.START))).isEmpty();
                creator.commit();
            }
            for (int i = 0; i < STEPS; i++) {
                step(history.definition());
                List<String> probes = history.probes();
                assertThat(probe(lightraft, probes)).as("%s%n%s", log, probes).isEqualTo(probe(postgres, probes));
                step(history.write());
            }
        }

        private void step(String sql) throws Exception {
            log.append('\n').append(sql);
            Optional<SQLException> expected = failureOf(postgres, sql);
            Optional<SQLException> actual = failureOf(lightraft, sql);
            log.append(expected.map(e -> " -- PostgreSQL: "
                            + e.getMessage().lines().findFirst().orElse(""))
                    .orElse(""));
            log.append(actual.map(e -> " -- Lightraft: " + e.getMessage()).orElse(""));
            if (expected.isPresent()) {
                if (actual.isEmpty()) {
                    assertThat(sql).as("%s", log).contains(" TYPE ");
                    assertThat(expected.get().getSQLState()).as("%s", log).isIn(STRICTER_TYPES);
                    lightraft.rollback();
                }
                postgres.rollback();
            } else {
                possibleSteps++;
            }
            if (actual.isPresent()) {
                lightraft.rollback();
            }
            lightraft.commit();
            if (expected.isEmpty() && actual.isPresent()) {
                refusedSteps++;
                assertThat(actual.get().getMessage()).as("%s", log).containsPattern(DELIBERATE);
                if (lastRelease.isPresent()) {
                    assertIsNotRight(lastRelease.get(), sql);
                }
                postgres.rollback();
            }
            postgres.commit();
            assertThat(contents(lightraft)).as("%s", log).isEqualTo(contents(postgres));
        }

        /** Call it while PostgreSQL has taken the step, and not committed it. */
        private void assertIsNotRight(Connection before, String sql) throws SQLException {
            if (failureOf(before, sql).isEmpty()) {
                List<String> probes = history.probes();
                assertThat(probe(before, probes))
                        .as("%s%nThe last release did that", log)
                        .isNotEqualTo(probe(postgres, probes));
            }
            before.rollback();
        }

        /** Returns the probes that fail, and then the rows with the others. Nothing is kept. */
        private List<Object> probe(Connection database, List<String> probes) throws SQLException {
            List<Object> results = new ArrayList<>();
            for (String sql : probes) {
                Savepoint savepoint = database.setSavepoint();
                if (failureOf(database, sql).isPresent()) {
                    results.add(sql);
                    database.rollback(savepoint);
                }
            }
            results.add(contents(database));
            database.rollback();
            return results;
        }

        private Map<String, List<String>> contents(Connection database) throws SQLException {
            Map<String, List<String>> contents = new TreeMap<>();
            for (String table : history.tablesAndViews()) {
                contents.put(table, rows(database, "SELECT * FROM " + table));
            }
            String objects = "SELECT relname AS name FROM pg_class WHERE relname ~ '^[iv]\\d'";
            String ownObjects = "SELECT name FROM sqlite_schema WHERE name GLOB '[iv][0-9]*'";
            contents.put("indexes and views", rows(database, database.equals(postgres) ? objects : ownObjects));
            return contents;
        }
    }

    private static Optional<SQLException> failureOf(Connection database, String sql) {
        try (Statement statement = database.createStatement()) {
            statement.execute(sql);
            return Optional.empty();
        } catch (SQLException e) {
            return Optional.of(e);
        }
    }

    /** Returns the names of the columns, and then the rows, sorted. */
    private static List<String> rows(Connection database, String query) throws SQLException {
        try (Statement statement = database.createStatement();
                ResultSet result = statement.executeQuery(query)) {
            List<String> names = new ArrayList<>();
            for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                names.add(result.getMetaData().getColumnLabel(i));
            }
            List<String> rows = new ArrayList<>();
            while (result.next()) {
                List<String> row = new ArrayList<>();
                for (int i = 1; i <= names.size(); i++) {
                    String value = String.valueOf(result.getString(i)).replaceFirst("(:00)\\.000$", "$1");
                    row.add(
                            value.matches("[\\d.]+")
                                    ? new BigDecimal(value).stripTrailingZeros().toPlainString()
                                    : value);
                }
                rows.add(row.toString());
            }
            rows.sort(null);
            rows.add(0, names.toString());
            return rows;
        }
    }
}
