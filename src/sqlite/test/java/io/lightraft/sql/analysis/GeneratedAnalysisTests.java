package io.lightraft.sql.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.text.SqlTexts;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs random writes on random schemas in plain SQLite. Whenever they change the answer of a query, the analysis must
 * have said that they can.
 */
class GeneratedAnalysisTests {

    private static final int SCHEMAS = 8;
    private static final int ROUNDS = 40;

    private static final List<String> TABLES =
            List.of("plain", "\"if\"", "\"replace\"", "Übung", "\"ΟΔΟΣ_data\"", "\"a \"\"b\"\"\"", "last");

    private static final List<String> DEFINITIONS = List.of(
            "CREATE TABLE %1$s(k INTEGER PRIMARY KEY, v)",
            "CREATE TABLE %1$s(k INTEGER PRIMARY KEY AUTOINCREMENT, v)",
            "CREATE TABLE %1$s(k PRIMARY KEY ON CONFLICT REPLACE, v) WITHOUT ROWID",
            "CREATE TABLE %1$s(k INTEGER PRIMARY KEY, v REFERENCES %2$s ON DELETE CASCADE ON UPDATE CASCADE)",
            "CREATE TABLE %1$s(k INTEGER PRIMARY KEY, v REFERENCES %2$s ON DELETE SET NULL)");

    private static final List<String> ROW_CHANGES = List.of(
            "INSERT INTO %1$s(v) VALUES(%3$d)",
            "REPLACE INTO %1$s VALUES(%3$d, 2)",
            "REPLACE INTO %1$s(v) VALUES(%3$d)",
            "INSERT INTO %1$s VALUES(%3$d, 1) ON CONFLICT DO UPDATE SET v = 3",
            "INSERT OR IGNORE INTO %1$s SELECT * FROM %2$s",
            "UPDATE OR REPLACE %1$s SET k = k + 1 WHERE k = %3$d",
            "UPDATE %1$s SET v = %3$d",
            "DELETE FROM %1$s WHERE k = %3$d",
            "DELETE FROM %1$s");

    private static final List<String> OTHER_WRITES = List.of(
            "WITH replace AS (SELECT k FROM %2$s) UPDATE %1$s SET v = (SELECT max(k) FROM replace)",
            "INSERT INTO writable VALUES(%3$d)",
            "INSERT INTO search VALUES('word%3$d')",
            "CREATE UNIQUE INDEX fresh ON %1$s(v)",
            "CREATE TABLE copied AS SELECT * FROM %1$s",
            "CREATE TRIGGER added AFTER INSERT ON %1$s BEGIN DELETE FROM %2$s; END",
            "ALTER TABLE %1$s RENAME TO copied",
            "ALTER TABLE %1$s RENAME TO %2$s",
            "ALTER TABLE %1$s RENAME v TO w",
            "ALTER TABLE %1$s ADD w REFERENCES %2$s ON DELETE CASCADE",
            "ALTER TABLE %1$s DROP COLUMN v",
            "UPDATE OR REPLACE %1$s SET w = %3$d, k = 1",
            "REPLACE INTO copied(k) VALUES(%3$d)",
            "DROP TABLE %1$s",
            "ANALYZE",
            "PRAGMA user_version = %3$d");

    private static final List<String> OTHER_QUERIES = List.of(
            "SELECT count(*) FROM joined",
            "SELECT group_concat(v ORDER BY v) FROM writable",
            "SELECT count(*) FROM search",
            "SELECT count(*) FROM search_content",
            "SELECT count(*) FROM copied",
            "SELECT total(seq) FROM sqlite_sequence",
            "SELECT count(*) FROM sqlite_stat1",
            "SELECT count(*) FROM sqlite_schema",
            "SELECT user_version FROM pragma_user_version",
            "SELECT total_changes()");

    private Random random;
    private Connection sqlite;
    private int changedAnswers;
    private int independentQueries;

    @Tag("thorough")
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void aWriteThatChangesAnAnswerIntersectsItsQuery(long seed, @TempDir Path directory) throws SQLException {
        random = new Random(seed);
        for (int number = 0; number < SCHEMAS; number++) {
            Path file = directory.resolve("db" + number);
            try (Connection opened = DriverManager.getConnection("jdbc:sqlite:" + file + "?synchronous=OFF");
                    StatementAnalyzer analyzer = new StatementAnalyzer(file, () -> ClusterLimits.DEFAULT)) {
                sqlite = opened;
                List<String> schema = createSchema();
                analyzer.beginGeneration(0, Long.parseLong(answer("PRAGMA schema_version")));
                for (int round = 0; round < ROUNDS; round++) {
                    check(analyzer, "seed " + seed + ", " + schema);
                }
            }
        }

        assertThat(changedAnswers).isGreaterThan(SCHEMAS * ROUNDS);
        assertThat(independentQueries).as("queries that need not wait").isGreaterThan(SCHEMAS * ROUNDS);
    }

    static long[] seeds() {
        return Seeds.exactly(3);
    }

    private List<String> createSchema() throws SQLException {
        List<String> schema = new ArrayList<>();
        for (String table : TABLES) {
            schema.add(pick(DEFINITIONS).formatted(table, pick(TABLES)));
            schema.add("INSERT INTO " + table + " VALUES(1, 1), (2, 2), (3, 3)");
        }
        for (int number = 0; number < 3; number++) {
            schema.add("CREATE TRIGGER t%d AFTER %s ON %s BEGIN %s; END"
                    .formatted(number, pick(List.of("INSERT", "UPDATE", "DELETE")), pick(TABLES), fill(ROW_CHANGES)));
        }
        schema.add(fill(List.of("CREATE VIEW joined AS SELECT 1 FROM %1$s x WHERE v IN (SELECT k FROM %2$s)")));
        schema.add(fill(List.of("CREATE VIEW writable AS SELECT v FROM %1$s")));
        schema.add("CREATE TRIGGER instead INSTEAD OF INSERT ON writable BEGIN " + fill(ROW_CHANGES) + "; END");
        schema.add("CREATE VIRTUAL TABLE search USING fts5(words)");
        for (String sql : schema) {
            SqliteConnections.execute(sqlite, sql);
        }
        return schema;
    }

    private void check(StatementAnalyzer analyzer, String context) throws SQLException {
        Settings settings = Settings.NONE;
        for (Setting setting : List.of(Setting.FOREIGN_KEYS, Setting.RECURSIVE_TRIGGERS)) {
            settings = settings.with(setting, random.nextBoolean());
            SqliteConnections.execute(sqlite, "PRAGMA " + setting.pragma() + " = " + settings.has(setting));
        }
        List<String> writes = IntStream.rangeClosed(0, random.nextInt(3))
                .mapToObj(unused -> fill(random.nextInt(4) == 0 ? OTHER_WRITES : ROW_CHANGES))
                .toList();
        CommandWrites command = new CommandWrites(analyzer, 0);
        command.add(new Command.Write(writes.stream().map(Statement::of).toList(), Command.Mode.EACH));
        TableSet ofFirst =
                analyzer.analyze(0, settings, SqlTexts.one(writes.get(0))).writes();

        SqliteConnections.execute(sqlite, "BEGIN");
        Map<String, String> before = answers();
        answer(writes.get(0));
        compare(analyzer, before, ofFirst, context + ", " + settings + ", " + writes.get(0));
        writes.stream().skip(1).forEach(this::answer);
        compare(analyzer, before, command.tables(), context + ", " + settings + ", " + writes);
        SqliteConnections.execute(sqlite, "ROLLBACK");
    }

    private void compare(StatementAnalyzer analyzer, Map<String, String> before, TableSet written, String context) {
        answers().forEach((query, answer) -> {
            TableSet read =
                    analyzer.analyze(0, Settings.NONE, SqlTexts.one(query)).reads();
            if (!read.intersects(written)) {
                assertThat(answer).as("%s: %s", context, query).isEqualTo(before.get(query));
                independentQueries++;
            } else if (!answer.equals(before.get(query))) {
                changedAnswers++;
            }
        });
    }

    private Map<String, String> answers() {
        List<String> queries = new ArrayList<>(OTHER_QUERIES);
        TABLES.forEach(table -> queries.add("SELECT group_concat(k || ':' || quote(v) ORDER BY k) FROM " + table));
        return queries.stream().collect(Collectors.toMap(query -> query, this::answer));
    }

    /** Runs a statement, and returns its values or its error. */
    private String answer(String sql) {
        try {
            if (!sql.startsWith("SELECT") && !sql.equals("PRAGMA schema_version")) {
                SqliteConnections.execute(sqlite, sql);
                return "";
            }
            return String.join(",", Queries.list(sqlite, sql, row -> row.getString(1)));
        } catch (SQLException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private String fill(List<String> templates) {
        return pick(templates).formatted(pick(TABLES), pick(TABLES), 1 + random.nextInt(3));
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
