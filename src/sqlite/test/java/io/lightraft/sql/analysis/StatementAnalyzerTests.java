package io.lightraft.sql.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.text.SqlText;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StatementAnalyzerTests {

    private static final int GENERATION = 7;
    private static final Settings KEYS = Settings.NONE.with(Setting.FOREIGN_KEYS, true);

    private static final String SCHEMA = """
            CREATE TABLE parent(id INTEGER PRIMARY KEY, name UNIQUE)
            CREATE TABLE child(p REFERENCES "Parent" ON DELETE CASCADE)
            CREATE TABLE audit(id INTEGER PRIMARY KEY AUTOINCREMENT, what)
            CREATE TRIGGER removed AFTER DELETE ON child BEGIN INSERT INTO audit(what) VALUES(old.p); END
            CREATE TABLE other(a)
            CREATE TABLE "if"(a)
            CREATE TABLE _lightraft_watched(name)
            CREATE VIEW names AS SELECT name FROM parent
            CREATE VIEW latest AS SELECT last_insert_rowid() AS id
            CREATE VIEW watched AS SELECT * FROM _lightraft_watched
            CREATE VIEW patched AS SELECT json_patch(a, a) FROM other
            CREATE VIRTUAL TABLE search USING fts5(a)
            CREATE VIRTUAL TABLE boxes USING rtree(id, low, high)
            ANALYZE""";

    private WriteConnection writer;
    private StatementAnalyzer analyzer;

    @BeforeEach
    void open(@TempDir Path directory) throws SQLException {
        writer = new WriteConnection(directory.resolve("db"), ClusterLimits.DEFAULT);
        for (String definition : SCHEMA.split("\n")) {
            write(definition);
        }
        analyzer = new StatementAnalyzer(writer.file(), () -> ClusterLimits.DEFAULT);
        analyzer.beginGeneration(GENERATION, writer.number("PRAGMA schema_version"));
    }

    @AfterEach
    void close() throws SQLException {
        analyzer.close();
        writer.close();
    }

    private void write(String sql) throws SQLException {
        SqliteConnections.execute(writer.connection(), sql);
    }

    private StatementAnalysis analyze(Settings settings, String sql) {
        return analyzer.analyze(GENERATION, settings, SqlText.parse(sql));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            SELECT 1                                  | []
            SELECT * FROM Names WHERE name = ?        | [parent]
            SELECT 1 IN other FROM 'child'            | [child, other]
            SELECT * FROM sqlite_sequence             | [sqlite_sequence]
            SELECT * FROM search_data                 | [search_data]
            SELECT * FROM other, json_each(a)         | [other]
            SELECT * FROM jsonb_tree(?)               | []
            SELECT * FROM json_each(?), search        | ALL
            SELECT * FROM dbstat                      | ALL
            SELECT changes()                          | ALL
            SELECT total_changes()                    | ALL
            SELECT * FROM latest                      | ALL
            SELECT rtreecheck(?)                      | ALL
            SELECT * FROM search                      | ALL
            SELECT * FROM watched                     | ALL
            SELECT * FROM sqlite_schema               | ALL
            SELECT * FROM sqlite_temp_schema          | ALL
            SELECT * FROM sqlite_stat1                | ALL
            SELECT * FROM pragma_user_version         | ALL
            PRAGMA user_version                       | ALL
            EXPLAIN SELECT 1                          | ALL
            SELECT * FROM missing                     | ALL
            SELECT * FROM other INDEXED BY missing    | ALL
            """)
    void findsTheTablesOfAQuery(String sql, String reads) {
        StatementAnalysis analysis = analyze(Settings.NONE, sql);

        assertThat(analysis.reads()).hasToString(reads);
        assertThat(analysis.writes()).isEqualTo(TableSet.NONE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            DELETE FROM other                                       | [other]
            UPDATE if SET a = 1                                     | [if]
            WITH replace AS (SELECT 1) UPDATE other SET a = 1       | [other]
            INSERT INTO child SELECT a FROM other                   | [child]
            DELETE FROM main.parent                                 | [audit, child, parent, sqlite_sequence]
            REPLACE INTO parent VALUES(1, 1)                        | [audit, child, parent, sqlite_sequence]
            CREATE INDEX i ON other(a)                              | [sqlite_schema]
            ANALYZE                                                 | [sqlite_schema]
            SAVEPOINT s                                             | []
            PRAGMA consumed = 'a 1 2'                               | [_lightraft_consumers]
            INSERT INTO search VALUES(1)                            | ALL
            DROP TABLE other                                        | ALL
            CREATE TEMP TABLE other(a)                              | ALL
            PRAGMA user_version = 1                                 | ALL
            INSERT INTO missing VALUES(1)                           | ALL
            """)
    void findsTheTablesOfAWrite(String sql, String writes) {
        assertThat(analyze(KEYS, sql).writes()).hasToString(writes);
    }

    @Test
    void aVirtualTableThatIsNamedLikeAJsonFunctionIsNone() throws SQLException {
        analyze(Settings.NONE, "SELECT * FROM json_each(?)");
        write("CREATE VIRTUAL TABLE json_each USING fts5(a)");
        analyzer.beginGeneration(GENERATION, writer.number("PRAGMA schema_version"));

        assertThat(analyze(Settings.NONE, "SELECT * FROM json_each").reads()).isEqualTo(TableSet.ALL);
    }

    @Test
    void keepsTheResultsOfDifferentSettingsApart() throws SQLException {
        write("CREATE TRIGGER replaced AFTER DELETE ON parent BEGIN DELETE FROM other; END");
        analyzer.beginGeneration(GENERATION, writer.number("PRAGMA schema_version"));
        String sql = "REPLACE INTO parent VALUES(1, 1)";

        assertThat(analyze(Settings.NONE, sql).writes()).hasToString("[parent]");
        assertThat(analyze(KEYS, sql).writes().names()).contains("child").doesNotContain("other");
        assertThat(analyze(Settings.NONE.with(Setting.RECURSIVE_TRIGGERS, true), sql)
                        .writes())
                .hasToString("[other, parent]");
    }

    @Test
    void findsASlowCallThroughAViewThatIsNamedLikeAColumn() throws SQLException {
        write("CREATE VIEW documents AS SELECT json_patch(a, a) AS merged FROM other");
        write("CREATE VIEW merged AS SELECT * FROM documents");
        analyzer.beginGeneration(GENERATION, writer.number("PRAGMA schema_version"));
        AnalyzedSchema schema = analyzer.schema();

        assertThat(schema.cost("SELECT * FROM documents").slowCall()).isTrue();
        assertThat(schema.cost("SELECT * FROM merged").slowCall()).isTrue();
    }

    @Test
    void answersAKnownStatementWithoutTheFile() {
        StatementAnalysis first = analyze(Settings.NONE, "SELECT * FROM patched");
        analyzer.suspend();

        assertThat(first.cost().slowCall()).isTrue();
        assertThat(analyze(KEYS, "SELECT * FROM patched")).isSameAs(first);
        assertThat(analyze(KEYS, "SELECT * FROM other").reads()).isEqualTo(TableSet.ALL);

        analyzer.resume();
        assertThat(analyze(KEYS, "SELECT * FROM other").reads()).hasToString("[other]");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void takesNothingFromASchemaWhoseGenerationHasNotBegun(boolean knowsTheOldSchema) throws SQLException {
        SqlText query = SqlText.parse("SELECT * FROM names");
        if (knowsTheOldSchema) {
            analyzer.schema();
        }
        write("DROP VIEW names");
        write("CREATE VIEW names AS SELECT a FROM other");

        assertThat(analyzer.analyze(GENERATION, KEYS, query).reads()).isEqualTo(TableSet.ALL);
        assertThat(analyzer.cached(GENERATION, KEYS, query)).isNull();

        analyzer.beginGeneration(GENERATION + 1, writer.number("PRAGMA schema_version"));
        assertThat(analyzer.analyze(GENERATION + 1, KEYS, query).reads()).hasToString("[other]");
        assertThat(analyzer.analyze(GENERATION, KEYS, query).reads()).isEqualTo(TableSet.ALL);
        assertThat(analyzer.analyze(StatementAnalyzer.OWN_SCHEMA, KEYS, query).reads())
                .isEqualTo(TableSet.ALL);
    }

    @Test
    void doesNotWaitForAWriter() throws SQLException {
        writer.begin();
        write("DROP TABLE other");

        assertThat(analyze(KEYS, "DELETE FROM other").writes()).hasToString("[other]");
    }

    @Test
    void doesNotCompileAStatementThatWouldTakeLong() {
        String nested = "SELECT a + a AS a FROM (".repeat(30) + "SELECT a FROM other" + ")".repeat(30);

        assertThat(analyze(Settings.NONE, nested).reads()).isEqualTo(TableSet.ALL);
    }
}
