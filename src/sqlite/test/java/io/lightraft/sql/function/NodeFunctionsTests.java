package io.lightraft.sql.function;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.sql.command.RecordedStatement.Moment;
import io.lightraft.sql.command.Rules;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.SQLiteConnection;

class NodeFunctionsTests {

    private Connection plain;
    private Connection connection;

    @BeforeEach
    void open() throws SQLException {
        plain = DriverManager.getConnection("jdbc:sqlite::memory:");
        connection = DriverManager.getConnection("jdbc:sqlite::memory:");
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
        plain.close();
    }

    private static @Nullable Object first(Connection connection, String sql) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            if (!statement.execute()) {
                return null;
            }
            try (ResultSet row = statement.getResultSet()) {
                return row.next() ? row.getObject(1) : null;
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sqlite_version()",
                "total_changes()",
                "sqlite_source_id()",
                "fts5_source_id()",
                "sqlite_compileoption_get(1)",
                "sqlite_compileoption_used('THREADSAFE')"
            })
    void keepWhatDiffersBetweenNodesOutOfWritesAndTellItToReaders(String call) throws SQLException {
        NodeFunctions functions = new NodeFunctions((SQLiteConnection) connection);
        first(connection, "CREATE TABLE t(a, b DEFAULT (" + call + "))");
        assertThatThrownBy(() -> first(connection, "INSERT INTO t(a) VALUES(1)"))
                .hasMessageContaining("() can't be part of a write: its answer differs between nodes");
        functions.reading(true);
        assertThat(first(connection, "SELECT " + call)).isNotNull().isEqualTo(first(plain, "SELECT " + call));
        functions.reading(false);
        assertThatThrownBy(() -> first(connection, "SELECT " + call)).isInstanceOf(SQLException.class);
        NodeFunctions.replaceOnReader((SQLiteConnection) plain);
        assertThat(first(plain, "SELECT " + call)).isNotNull();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "load_extension('x')",
                "load_extension('x', 'y')",
                "fts3_tokenizer('x', x'0102030405060708')",
                "replicate('abc', 9000000000000000000)",
                "padl('a', 2000000000)",
                "padr('a', 2000000000)",
                "padc('a', 2000000000)",
                "rightstr('a', -2)",
                "mode(1)",
                "lower_quartile(1)",
                "upper_quartile(1)"
            })
    void failWhereTheDriversOwnWouldEndTheProcess(String call) throws SQLException {
        NodeFunctions.replaceOnReader((SQLiteConnection) connection);
        assertThatThrownBy(() -> first(connection, "SELECT " + call))
                .hasMessageContaining(call.substring(0, call.indexOf('(')) + "() is not available; ");
    }

    /** A loaded script runs apart from the live database, on a connection that has only the functions for writes. */
    @Test
    void failInScriptsThatAreLoaded() throws SQLException {
        try (DeterministicFunctions functions =
                new DeterministicFunctions((SQLiteConnection) connection, 1_000_000, Rules.NEWEST)) {
            functions.use(new Moment(0, 0), 0);
            assertThatThrownBy(() -> first(connection, "SELECT replicate('abc', 9000000000000000000)"))
                    .hasMessageContaining("replicate() is not available; ");
        }
    }

    /** SQLite lets anyone who binds values pass a memory address to fts3_tokenizer(). */
    @Test
    void takeNoPointerFromAClient() throws SQLException {
        NodeFunctions.replaceOnReader((SQLiteConnection) connection);
        try (PreparedStatement call = connection.prepareStatement("SELECT fts3_tokenizer(?, ?)")) {
            call.setString(1, "simple");
            call.setBytes(2, new byte[] {1, 2, 3, 4, 5, 6, 7, 8});
            assertThatThrownBy(call::executeQuery)
                    .hasMessageContaining(
                            "fts3_tokenizer() is not available; name a tokenizer in CREATE VIRTUAL TABLE");
        }
        assertThat(first(connection, "CREATE VIRTUAL TABLE f USING fts4(t, tokenize=simple)"))
                .isNull();
        assertThat(first(connection, "SELECT count(*) FROM f WHERE f MATCH 'x'"))
                .isEqualTo(0);
    }

    @Test
    void leaveWhatIsHarmless() throws SQLException {
        new NodeFunctions((SQLiteConnection) connection);
        String sql = "SELECT leftstr(reverse('abc'), 2) || median(a) || stdev(a) FROM (SELECT 1 AS a UNION SELECT 3)";
        assertThat(first(connection, sql)).isNotNull().isEqualTo(first(plain, sql));
    }
}
