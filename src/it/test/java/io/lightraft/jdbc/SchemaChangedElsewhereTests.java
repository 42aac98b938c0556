package io.lightraft.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.embedded.EmbeddedNode;
import io.lightraft.embedded.LightraftProperties;
import io.lightraft.sql.SqlEngine;
import io.lightraft.sql.SqlSession;
import io.lightraft.sql.api.ReadOptions;
import java.math.BigDecimal;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A node refuses what {@code types=declared} has rewritten for an earlier schema, and the driver rewrites it again. */
@Isolated("a schema change through the driver would empty its cache")
class SchemaChangedElsewhereTests extends StatementFixture {

    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final BigDecimal LATITUDE = new BigDecimal("48.208174");

    static Stream<Arguments> connections() {
        return Stream.of("", "&protocol=http", "&begin=concurrent", "&begin=immediate", "&isolation=read-committed")
                .flatMap(properties -> Stream.of(Arguments.of(properties, true), Arguments.of(properties, false)));
    }

    private void connect(String properties, boolean autoCommit) throws SQLException {
        connection.close();
        connection = node.connect("?types=declared" + properties);
        connection.setAutoCommit(autoCommit);
        statement = connection.createStatement();
    }

    /** Lets the driver see the column as one type, and then gives it another. */
    private void changeType(String known, String actual) throws Exception {
        commit();
        elsewhere("DROP TABLE IF EXISTS t; CREATE TABLE t(id INTEGER PRIMARY KEY, v " + known + ")");
        query("SELECT id FROM t WHERE v = ''");
        commit();
        elsewhere(
                "DROP TABLE t; CREATE TABLE t(id INTEGER PRIMARY KEY, v " + actual + "); INSERT INTO t VALUES (1, 0)");
    }

    private void commit() throws SQLException {
        if (!connection.getAutoCommit()) {
            connection.commit();
        }
    }

    private static String elsewhere(String sql) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(node.url.replace("jdbc:lightraft", "http") + "db/request"))
                .header("Content-Type", "text/plain")
                .POST(HttpRequest.BodyPublishers.ofString(sql))
                .build();
        return HTTP.send(request, HttpResponse.BodyHandlers.ofString()).body();
    }

    @ParameterizedTest
    @MethodSource("connections")
    void aWriteIsRoundedForTheNewColumn(String properties, boolean autoCommit) throws Exception {
        connect(properties, autoCommit);
        for (String sql : List.of(
                "INSERT INTO t(v) VALUES (?)",
                "INSERT INTO t(v) SELECT ? * 1",
                "INSERT INTO t VALUES (1, 0) ON CONFLICT(id) DO UPDATE SET v = ?",
                "UPDATE t SET v = ? WHERE id = 1",
                "UPDATE t SET v = v + ? WHERE v < 5")) {
            changeType("NUMERIC(10, 2)", "NUMERIC(9, 6)");

            run(sql, LATITUDE);
            commit();

            assertThat(query("SELECT v FROM t WHERE v")).as(sql).isEqualTo("48.208174");
        }
    }

    @Test
    void postgresSqlIsTranslatedForTheNewColumn() throws Exception {
        connect("&compatibility=postgresql-15", /* autoCommit= */ true);
        statement.execute("CREATE SEQUENCE s");
        for (String sql : List.of("SELECT v::text FROM t", "SELECT v::text FROM t WHERE id = ?")) {
            changeType("INTEGER", "BOOLEAN");

            assertThat(sql.contains("?") ? run(sql, 1) : query(sql)).as(sql).isEqualTo("false");
        }
        changeType("INTEGER", "BOOLEAN");

        assertThat(query("SELECT nextval('s') || (SELECT v::text FROM t)")).endsWith("false");
    }

    @ParameterizedTest
    @MethodSource("connections")
    void aSearchIsRewrittenForTheNewColumn(String properties, boolean autoCommit) throws Exception {
        connect(properties, autoCommit);
        for (String sql : List.of(
                "SELECT id FROM t WHERE v >= ?",
                "SELECT id FROM t WHERE v >= ? FOR UPDATE",
                "SELECT id FROM t WHERE id = 1 AND v >= ? FOR UPDATE",
                "UPDATE t SET id = id WHERE v >= ? RETURNING id",
                "DELETE FROM t WHERE v >= ? RETURNING id")) {
            changeType("TEXT", "TIMESTAMP");
            elsewhere("UPDATE t SET v = '2026-03-01 10:00:00.000'");

            assertThat(run(sql, "2026-03-01T09:00")).as(sql).isEqualTo("1");
        }
    }

    @ParameterizedTest
    @MethodSource("connections")
    void eachStatementOfABatchOrScriptRunsOnce(String properties, boolean autoCommit) throws Exception {
        connect(properties, autoCommit);
        elsewhere("DROP TABLE IF EXISTS log; CREATE TABLE log(n INTEGER)");
        String before = "INSERT INTO log VALUES (1)";
        String stale = "INSERT INTO t(v) VALUES (" + LATITUDE + ")";

        changeType("NUMERIC(10, 2)", "NUMERIC(9, 6)");
        statement.execute(before + "; " + stale + "; " + before);
        assertStored("48.208174", 2);

        changeType("NUMERIC(10, 2)", "NUMERIC(9, 6)");
        statement.addBatch(before);
        statement.addBatch(stale);
        assertThat(statement.executeBatch()).containsExactly(1, 1);
        assertStored("48.208174", 3);

        changeType("NUMERIC(10, 2)", "NUMERIC(9, 6)");
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO t(v) VALUES (?)")) {
            for (int i = 0; i < 2; i++) {
                insert.setBigDecimal(1, LATITUDE);
                insert.addBatch();
            }
            assertThat(insert.executeBatch()).containsExactly(1, 1);
        }
        assertStored("48.208174 48.208174", 3);

        if (autoCommit) {
            changeType("NUMERIC(10, 2)", "NUMERIC(9, 6)");
            statement.execute("BEGIN; " + before + "; " + stale + "; COMMIT");
            assertStored("48.208174", 4);
        }
    }

    private void assertStored(String values, int logged) throws SQLException {
        commit();
        assertThat(query("SELECT v FROM t WHERE v")).isEqualTo(values);
        assertThat(query("SELECT count(*) FROM log")).isEqualTo(String.valueOf(logged));
    }

    @Test
    void aQuotedColumnThatWasDroppedIsNoText() throws Exception {
        connect("&compatibility=postgresql-15", /* autoCommit= */ true);
        changeType("INTEGER", "INTEGER");
        String delete = "DELETE FROM t WHERE \"v\" IS NOT NULL AND id = ?";
        run(delete, 2);
        elsewhere("ALTER TABLE t DROP COLUMN v");

        assertThatThrownBy(() -> run(delete, 1)).hasMessageContaining("no such column: v");
    }

    @Test
    void theDriverDoesNotRefuseAValueForTheOldColumn() throws Exception {
        connect("", true);
        changeType("DATE", "TEXT");

        assertThat(run("UPDATE t SET v = ? RETURNING v", "soon")).isEqualTo("soon");
    }

    @Test
    void anEmbeddedNodeRefusesItToo(@TempDir Path directory) throws SQLException {
        EmbeddedNode embedded = new EmbeddedNode(LightraftProperties.in(directory), failure -> {});
        embedded.start();
        try (Connection local = embedded.dataSource(Map.of("types", "declared")).getConnection();
                Statement sql = local.createStatement()) {
            sql.execute("CREATE TABLE t(fee NUMERIC(10, 2), v NUMERIC(9, 6))");
            sql.execute("INSERT INTO t VALUES (0, 0)");
            try (SqlSession other =
                    new SqlSession(Objects.requireNonNull(embedded.part(SqlEngine.class)), ReadOptions.DEFAULT)) {
                other.run("ALTER TABLE t DROP COLUMN fee");
            }

            sql.execute("INSERT INTO t VALUES (" + LATITUDE + ")");

            assertThat(text(sql.executeQuery("SELECT v FROM t WHERE v"))).isEqualTo("48.208174");
        } finally {
            embedded.stop();
        }
    }

    @Test
    void aNodeRefusesOtherDefinitionsAndIgnoresOtherComments() throws Exception {
        statement.execute("CREATE TABLE t(v)");

        assertThat(elsewhere("INSERT /*schema t=1 */ INTO t VALUES (1)")).contains("another definition of t");
        assertThat(elsewhere("SELECT /*schema t=1 */ v FROM t")).contains("another definition of t");
        assertThat(elsewhere("INSERT /*schema of 100% */ INTO t VALUES (2)")).doesNotContain("error");
        assertThat(query("SELECT v FROM t")).isEqualTo("2");
    }
}
