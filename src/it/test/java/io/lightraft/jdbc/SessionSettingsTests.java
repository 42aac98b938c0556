package io.lightraft.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.embedded.EmbeddedNode;
import io.lightraft.embedded.LightraftProperties;
import io.lightraft.jdbc.text.Pragmas;
import io.lightraft.sql.command.Settings.Setting;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what happens to a program's PRAGMA settings when its connection moves to a new stream. */
class SessionSettingsTests {

    private static EmbeddedNode node;
    private Connection connection;
    private Statement statement;

    @BeforeAll
    static void start(@TempDir Path directory) {
        node = new EmbeddedNode(LightraftProperties.in(directory), failure -> {});
        node.start();
    }

    @AfterAll
    static void stop() {
        node.stop();
    }

    @BeforeEach
    void connect() throws SQLException {
        connection = node.dataSource().getConnection();
        statement = connection.createStatement();
    }

    @AfterEach
    void disconnect() throws SQLException {
        connection.close();
    }

    /** Reads a PRAGMA on a new stream, by asking for it while the rows of another query are still arriving. */
    private long onNewStream(String pragma) throws SQLException {
        try (Statement large = connection.createStatement();
                Statement other = connection.createStatement()) {
            ResultSet rows = large.executeQuery(
                    "WITH RECURSIVE c(x) AS (VALUES(1) UNION ALL SELECT x + 1 FROM c WHERE x < 100000) SELECT x FROM c");
            assertThat(rows.next()).isTrue();
            ResultSet value = other.executeQuery("PRAGMA " + pragma);
            return value.next() ? value.getLong(1) : -1;
        }
    }

    @Test
    void propertiesMakeTheSettingsOfEveryStream() throws SQLException {
        connection.close();
        connection = node.dataSource(Map.of("case-sensitive-like", "on", "recursive_triggers", "true"))
                .getConnection();

        assertThat(onNewStream("recursive_triggers")).isOne();
        try (ResultSet row = connection.createStatement().executeQuery("SELECT 'a' LIKE 'A'")) {
            assertThat(row.next() && !row.getBoolean(1)).isTrue();
        }
    }

    /** A pool runs its initial SQL, and neither commits nor rolls back. */
    @Test
    void aSettingBeginsNoTransactionWhenAutoCommitIsOff() throws SQLException {
        connection.setAutoCommit(false);
        statement.execute("PRAGMA recursive_triggers = ON");
        statement.execute("PRAGMA foreign_keys = ON");

        connection.setReadOnly(true); // fails inside a transaction
        assertThat(onNewStream("recursive_triggers")).isOne();
    }

    @Test
    void aSettingLeavesAReadOnlyConnectionUsableWhenAutoCommitIsOff() throws SQLException {
        connection.setReadOnly(true);
        connection.setAutoCommit(false);
        statement.execute("PRAGMA case_sensitive_like = ON");

        try (ResultSet row = statement.executeQuery("SELECT 'a' LIKE 'A'")) {
            assertThat(row.next()).isTrue();
            assertThat(row.getBoolean(1)).isFalse();
        }
    }

    @Test
    void allThatBelongToTheSessionAreKept() throws Exception {
        assertThat(Arrays.stream(Setting.values())
                        .filter(setting -> setting != Setting.DEFER_FOREIGN_KEYS) // ends with its transaction
                        .map(Setting::pragma))
                .containsExactlyInAnyOrderElementsOf(Pragmas.OF_SESSION);
        statement.execute("/* a comment */ PRAGMA main.recursive_triggers = 1");
        assertThat(onNewStream("recursive_triggers")).isOne();
    }

    @Test
    void thoseSetWithinATransactionAreToo() throws Exception {
        connection.setAutoCommit(false);
        statement.execute("PRAGMA recursive_triggers = 1");
        connection.commit();
        connection.setAutoCommit(true);
        assertThat(onNewStream("recursive_triggers")).isOne();
    }

    @Test
    void whatHadNoEffectOrIsOverIsNot() throws Exception {
        statement.execute("BEGIN; PRAGMA foreign_keys = OFF; PRAGMA defer_foreign_keys = ON; COMMIT");
        assertThat(onNewStream("foreign_keys")).isOne();
        assertThat(onNewStream("defer_foreign_keys")).isZero();
        statement.execute("BEGIN; COMMIT; PRAGMA foreign_keys = OFF");
        assertThat(onNewStream("foreign_keys")).isZero();
    }

    /** The version belongs to the database, and another program may have changed it since. */
    @Test
    void aVersionOfTheSchemaIsNotSetTwice() throws Exception {
        statement.execute("PRAGMA user_version = 1");
        try (Connection other = node.dataSource().getConnection()) {
            other.createStatement().execute("PRAGMA user_version = 2");
        }
        assertThat(onNewStream("user_version")).isEqualTo(2);
    }
}
