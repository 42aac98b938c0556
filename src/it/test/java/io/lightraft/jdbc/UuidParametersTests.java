package io.lightraft.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A UUID parameter whose column the statement doesn't show finds its row, or is refused. */
class UuidParametersTests {

    private static final UUID ID = UUID.fromString("00112233-4455-4677-8899-aabbccddeeff");
    private static final String AS_TEXT = "'" + ID + "'";
    private static final String AS_BYTES = "unhex(" + AS_TEXT + ", '-')";

    private final OneNode node = OneNode.shared();

    @AfterEach
    void stop() {
        node.close();
    }

    static List<String> statementsThatHideTheColumn() {
        return List.of(
                "SELECT name FROM account WHERE id = coalesce(?, id)",
                "SELECT name FROM account WHERE ifnull(parent, id) = ?",
                "SELECT name FROM account WHERE id = (?)",
                "SELECT name FROM account WHERE id BETWEEN ? AND ?",
                "SELECT name FROM account WHERE (id, name) = (?, 'ann')",
                "SELECT name FROM account WHERE id = CASE WHEN name = 'ann' THEN ? END",
                "SELECT name FROM account WHERE id = (SELECT ?)",
                "SELECT lower((SELECT name FROM account WHERE id = coalesce(?, id)))",
                "WITH wanted(v) AS (VALUES (?)) SELECT name FROM account JOIN wanted ON v = id",
                "WITH renamed(a, b, c, d, e) AS (SELECT * FROM account) SELECT c FROM renamed WHERE a = ?",
                "SELECT name FROM (SELECT id AS k, name FROM account) WHERE k = ?",
                "SELECT name FROM outer_view WHERE k = coalesce(?, k)",
                "UPDATE account SET parent = coalesce(?, parent) WHERE length(digest) = 16 RETURNING name");
    }

    @ParameterizedTest
    @MethodSource("statementsThatHideTheColumn")
    void itIsTextWhereUuidsAreText(String sql) throws SQLException {
        createAccount(AS_TEXT);

        assertThat(firstValue(sql)).isEqualTo("ann");
    }

    @ParameterizedTest
    @MethodSource("statementsThatHideTheColumn")
    void itIsRefusedWhereUuidsAreBytesAndTheAdviceWorks(String sql) throws SQLException {
        createAccount(AS_BYTES);

        assertThatThrownBy(() -> firstValue(sql))
                .isInstanceOf(SQLDataException.class)
                .hasMessageContainingAll("parameter 1", "unhex(?, '-')");
        assertThat(firstValue(sql.replace("?", "unhex(?, '-')"))).isEqualTo("ann");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT name FROM account WHERE ? IS NULL OR id = ?",
                "SELECT name FROM account WHERE ? IS NOT NULL AND id = ?",
                "SELECT name FROM account WHERE hex(id) = upper(replace(?, '-', ''))",
                "SELECT name FROM account WHERE document ->> 'owner' = ?",
                "SELECT name FROM account WHERE ? = document ->> 'owner'",
                "SELECT name FROM account WHERE json_extract(document, '$.owner') IN (?, ?)",
                "SELECT name FROM account WHERE ? = json_extract(document, '$.owner')",
                "SELECT name FROM account WHERE document LIKE '%' || ? || '%'",
                "SELECT name FROM account WHERE coalesce(CAST(? AS TEXT), '') <> ''",
                "SELECT name, ? AS asked FROM account",
                "SELECT name FROM outer_view WHERE k = ?",
                "SELECT name FROM owners WHERE owner = ?"
            })
    void whatWorksWhereUuidsAreBytesIsNotRefused(String sql) throws SQLException {
        createAccount(AS_BYTES);

        assertThat(firstValue(sql)).isEqualTo("ann");
    }

    @Test
    void inATableWithBothFormsTheColumnsThatTheStatementNamesDecide() throws SQLException {
        execute("CREATE TABLE device(id BLOB, serial TEXT); INSERT INTO device VALUES (" + AS_BYTES + ", " + AS_TEXT
                + ")");

        assertThat(firstValue("SELECT count(*) FROM device WHERE serial = coalesce(?, serial)"))
                .isEqualTo("1");
        assertThatThrownBy(() -> firstValue("SELECT count(*) FROM device WHERE id = coalesce(?, id)"))
                .hasMessageContaining("device.id");
    }

    @Test
    void theFirstRowOfATableIsNoticedAtOnce() throws SQLException {
        String sql = "SELECT count(*) FROM device WHERE id = coalesce(?, id)";
        execute("CREATE TABLE device(id BLOB)");
        assertThat(firstValue(sql)).isEqualTo("0");

        execute("INSERT INTO device VALUES (" + AS_BYTES + ")");

        assertThatThrownBy(() -> firstValue(sql)).hasMessageContaining("device.id");
    }

    /** The digest has 16 bytes, but is no UUID. */
    private void createAccount(String id) throws SQLException {
        execute("""
                CREATE TABLE account(id UUID PRIMARY KEY, parent UUID, name TEXT, document TEXT, digest BLOB);
                INSERT INTO account VALUES (%s, NULL, 'ann', json_object('owner', %s), zeroblob(16));
                CREATE VIEW inner_view AS SELECT id AS k, name FROM account;
                CREATE VIEW outer_view AS SELECT * FROM inner_view;
                CREATE VIEW owners AS SELECT id, name, document ->> 'owner' AS owner FROM account""".formatted(id, AS_TEXT));
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = node.connect();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Runs a query with the UUID for each parameter. */
    private String firstValue(String sql) throws SQLException {
        try (Connection connection = node.connect();
                PreparedStatement query = connection.prepareStatement(sql)) {
            for (int i = 1; i <= query.getParameterMetaData().getParameterCount(); i++) {
                query.setObject(i, ID);
            }
            ResultSet rows = query.executeQuery();
            return rows.next() ? rows.getString(1) : "no row";
        }
    }
}
