package io.lightraft.sql.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.text.AsciiCase;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SchemaReaderTests {

    private Connection connection;
    private SchemaReader reader;

    @BeforeEach
    void open() throws SQLException {
        connection = DriverManager.getConnection("jdbc:sqlite::memory:");
        reader = SchemaReader.of(connection);
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    private TableDefinition table(String... statements) throws SQLException {
        for (String sql : statements) {
            SqliteConnections.execute(connection, sql);
        }
        return reader.table(Objects.requireNonNull(reader.find("T")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            (a)                                           | [rowid, _rowid_, oid]
            (Id INTEGER PRIMARY KEY, OID)                 | [Id, rowid, _rowid_]
            (id INTEGER PRIMARY KEY DESC)                 | [rowid, _rowid_, oid]
            (id INT PRIMARY KEY, rowid, _rowid_, oid)     | []
            (id INTEGER PRIMARY KEY) WITHOUT ROWID        | []
            """)
    void findsTheNamesOfTheRowid(String definition, String names) throws SQLException {
        assertThat(table("CREATE TABLE t" + definition).rowidNames()).hasToString(names);
    }

    @Test
    void describesColumnsAndKeysEvenIfATableHidesAPragma() throws SQLException {
        TableDefinition table = table(
                "CREATE TABLE pragma_table_xinfo(x)",
                "CREATE TABLE t(a TEXT NOT NULL DEFAULT none, b INT REFERENCES p, c ANY AS (b + 1), PRIMARY KEY(b, a),"
                        + " FOREIGN KEY(a, b) REFERENCES q(x, y)) STRICT",
                "CREATE INDEX plain ON t(c)",
                "CREATE UNIQUE INDEX partial ON t(lower(a) COLLATE NOCASE DESC) WHERE b > 0");

        assertThat(table.columns())
                .extracting(TableColumn::name, TableColumn::defaultSql, TableColumn::generated)
                .containsExactly(tuple("a", "'none'", false), tuple("b", null, false), tuple("c", null, true));
        assertThat(table.keyColumns()).extracting(TableColumn::name).containsExactly("b", "a");
        assertThat(table.isStrict()).isTrue();
        assertThat(table.uniqueIndexes())
                .hasSize(2)
                .contains(new UniqueIndex(
                        "partial",
                        false,
                        List.of(new UniqueIndex.Term(null, "lower(a) COLLATE NOCASE", "NOCASE")),
                        " b > 0"));
        assertThat(reader.foreignKeys("t"))
                .containsExactlyInAnyOrder(
                        new ForeignKey(List.of("b"), "p", List.of()),
                        new ForeignKey(List.of("a", "b"), "q", List.of("x", "y")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            (a)                                            | rowid
            (id INTEGER PRIMARY KEY, RowId)                | _rowid_
            (id INTEGER PRIMARY KEY, rowid, _rowid_, oid)  | "id"
            (id INT PRIMARY KEY, rowid, _rowid_, oid)      |
            """)
    void choosesANameForTheRowid(String definition, String name) throws SQLException {
        table("CREATE TABLE t" + definition);

        assertThat(reader.rowidName(Objects.requireNonNull(reader.find("t")))).isEqualTo(name);
    }

    @Test
    void findsTheIndexesThatHoldComputedValues() throws SQLException {
        table(
                "CREATE TABLE t(a PRIMARY KEY, v AS (a + 1), s AS (a + 2) STORED) WITHOUT ROWID",
                "CREATE INDEX of_column ON t(a DESC, s)",
                "CREATE INDEX of_virtual ON t(v)",
                "CREATE INDEX of_expression ON t(-a)",
                "CREATE INDEX partial ON t(a) WHERE a > 0");

        assertThat(reader.computedIndexes("t")).containsExactlyInAnyOrder("of_virtual", "of_expression", "partial");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "(a)",
                "(a REFERENCES P, b REFERENCES t)",
                "(a references/**/[x y](id), b REFERENCES'it''s', FOREIGN KEY(a) REFERENCES `É`)",
                "(\"references\" x DEFAULT 'REFERENCES p') -- REFERENCES q"
            })
    void findsTheParentsThatSqliteDoes(String definition) throws SQLException {
        table("CREATE TABLE t" + definition);
        List<String> ofSqlite = reader.foreignKeys("t").stream()
                .map(key -> AsciiCase.lower(key.parent()))
                .toList();

        assertThat(Objects.requireNonNull(reader.find("t")).parents()).containsExactlyInAnyOrderElementsOf(ofSqlite);
    }

    /** A table made from a query gets the type that stands for each column's affinity. */
    @ParameterizedTest
    @ValueSource(
            strings = {"", "BIGINT", "FLOATING POINT", "varchar(5)", "TEXT BLOB", "BLOB", "Double", "STRING", "ANY"})
    void findsTheAffinityThatSqliteDoes(String type) throws SQLException {
        TableDefinition table = table("CREATE TABLE t(strict " + type + ")", "CREATE TABLE copy AS SELECT * FROM t");
        String ofSqlite = Queries.list(connection, "PRAGMA table_info(copy)", row -> row.getString("type"))
                .get(0);
        Map<Affinity, String> types = Map.of(
                Affinity.INTEGER,
                "INT",
                Affinity.TEXT,
                "TEXT",
                Affinity.BLOB,
                "",
                Affinity.REAL,
                "REAL",
                Affinity.NUMERIC,
                "NUM");

        assertThat(types).containsEntry(Affinity.of(type, table.isStrict()), ofSqlite);
    }
}
