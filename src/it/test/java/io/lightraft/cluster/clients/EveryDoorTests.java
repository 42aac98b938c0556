package io.lightraft.cluster.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.cluster.fixture.ClusterFiles;
import io.lightraft.cluster.fixture.HranaClient;
import io.lightraft.cluster.fixture.HttpSql;
import io.lightraft.cluster.fixture.LocalCluster;
import io.lightraft.cluster.fixture.NcClient;
import io.lightraft.server.http.RequestedText;
import io.lightraft.server.tcp.TypedText;
import io.lightraft.sql.apply.PlainSqlite;
import io.lightraft.sql.command.Column;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.command.StatementResult.Changed;
import io.lightraft.sql.command.StatementResult.Failed;
import io.lightraft.sql.command.StatementResult.Rows;
import io.lightraft.sql.text.SqlHead;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A statement gives the same result as in SQLite, through every port and in every form of request: rows, column names
 * and types, counts, rowids and errors.
 */
@Tag("thorough")
class EveryDoorTests {

    private static final String SCRIPT = """
            CREATE TABLE t(id INTEGER PRIMARY KEY, name VARCHAR(20) UNIQUE, price REAL CHECK (price >= 0), n INT NOT NULL DEFAULT 3)
            INSERT INTO t(name, price) VALUES('a', 1.5), ('b', 2)
            INSERT INTO t(name, price) VALUES('c', 3) RETURNING *
            INSERT INTO t(name, price) VALUES('c', 3)
            INSERT OR IGNORE INTO t(name) VALUES('c')
            REPLACE INTO t(name, price) VALUES('c', 4) RETURNING id, name AS "the name"
            INSERT INTO t(name, price) VALUES('d', -1)
            INSERT INTO t(name, n) VALUES('d', NULL)
            INSERT INTO t(name) VALUES('a') ON CONFLICT(name) DO UPDATE SET n = n + 1
            WITH x(a) AS (VALUES(5), (6)) INSERT INTO t(name) SELECT a FROM x
            UPDATE t SET n = n + 1
            UPDATE t SET n = 0 WHERE id = 99 RETURNING n
            WITH x AS (SELECT 5 AS a) DELETE FROM t WHERE name IN (SELECT a FROM x)
            SELECT * FROM t ORDER BY id
            SELECT t.*, 1 + 1, name || '!' AS "a b" FROM t WHERE id = 1
            SELECT id, id, id AS n FROM t WHERE id = 1
            SELECT id FROM t WHERE id = 99
            SELECT 9223372036854775807, -9223372036854775808, 1.5, 1e300, x'00ff', x'', '', 'Zoë 😀', NULL
            VALUES(1, 'x'), (2, NULL)
            SELECT nix FROM t
            SELEC 1
            SELECT 'open
            INSERT INTO nowhere VALUES(1)
            INSERT INTO t VALUES(1)
            CREATE TABLE t(a)
            CREATE VIEW v AS SELECT id, name AS called FROM t
            CREATE TRIGGER g INSTEAD OF INSERT ON v BEGIN INSERT INTO t(name) VALUES(new.called); UPDATE t SET n = 9; END
            INSERT INTO v(called) VALUES('by a view')
            SELECT * FROM v ORDER BY id DESC LIMIT 1
            CREATE TABLE w(a TEXT PRIMARY KEY, b BLOB) WITHOUT ROWID
            INSERT INTO w VALUES('x', x'01')
            INSERT INTO w VALUES('x', x'01')
            SELECT * FROM w
            CREATE TABLE s(a INT) STRICT
            INSERT INTO s VALUES('no number')
            CREATE TABLE made AS SELECT id, name, 1.5 AS half FROM t WHERE id = 1
            SELECT * FROM made
            ALTER TABLE made RENAME COLUMN half TO whole
            ALTER TABLE made DROP COLUMN nix
            CREATE INDEX i ON t(n)
            PRAGMA table_info(made)
            PRAGMA index_list(t)
            PRAGMA user_version = 7
            PRAGMA user_version
            SELECT json('{bad')
            SELECT abs(-9223372036854775808)
            DROP TABLE made
            DROP TABLE made
            SELECT type, name FROM sqlite_schema ORDER BY name
            """;

    private static final JsonMapper JSON = new JsonMapper();

    @TempDir
    Path directory;

    private LocalCluster cluster;
    private int node;

    private interface Door {

        /** Runs the statement and compares its result with SQLite's. */
        void compare(String sql, StatementResult expected, long rowid) throws IOException;

        /** Ends any open transaction, so that the next client does not have to wait for it. */
        default void leave() throws IOException {}
    }

    @Test
    void answersAsSqliteDoes() throws Exception {
        try (LocalCluster started = LocalCluster.shared()) {
            cluster = started;
            node = (cluster.awaitLeader() + 1) % ClusterFiles.NODES;
            Map<String, Door> doors = new LinkedHashMap<>();
            doors.put("/db/execute", this::execute);
            doors.put("/db/request", this::request);
            doors.put("a cursor", new Cursor());
            for (String begin : List.of("SELECT 1", "BEGIN")) {
                doors.put("Hrana behind " + begin, new Hrana(begin));
                doors.put("nc behind " + begin, new NcInput(begin));
            }
            for (Map.Entry<String, Door> door : doors.entrySet()) {
                cluster.http(node).load("SELECT 'an empty database'".getBytes(UTF_8));
                walk(door.getKey(), door.getValue());
                door.getValue().leave();
            }
        }
    }

    private void walk(String name, Door door) throws Exception {
        try (PlainSqlite plain = new PlainSqlite(directory.resolve(name.replaceAll("\\W", "-") + ".sqlite"))) {
            for (String sql : SCRIPT.split("\n")) {
                StatementResult expected = plain.result(Statement.of(sql));
                Rows rowid = (Rows) plain.result(Statement.of("SELECT last_insert_rowid()"));
                try {
                    door.compare(sql, expected, (Long) rowid.rows().get(0).get(0));
                } catch (AssertionError e) {
                    throw new AssertionError(name + ": " + sql + ": " + e.getMessage(), e);
                }
            }
        }
    }

    private void execute(String sql, StatementResult expected, long rowid) throws IOException {
        rqlite("/db/execute", sql, expected, rowid);
    }

    private void request(String sql, StatementResult expected, long rowid) throws IOException {
        rqlite("/db/request", sql, expected, rowid);
    }

    private void rqlite(String path, String sql, StatementResult expected, long rowid) throws IOException {
        StatementResult full =
                expected instanceof Changed changed && SqlHead.of(sql).countsRows()
                        ? new Changed(changed.rowsAffected(), rowid)
                        : expected;
        String body = JSON.writeValueAsString(List.of(sql));
        String answer = cluster.http(node).post(path + "?blob_array", body).text();
        if (full instanceof Changed && !SqlHead.of(sql).countsRows()) {
            assertThat(answer).doesNotContain("error", "columns"); // the counts are left from the previous write
        } else {
            assertThat(answer).isEqualTo(RequestedText.of(List.of(full)));
        }
    }

    private interface Answer {
        JsonNode result() throws IOException;
    }

    private static void compare(
            String sql, @Nullable JsonNode error, Answer answer, StatementResult expected, long rowid)
            throws IOException {
        if (expected instanceof Failed failed) {
            assertThat(error).isNotNull();
            assertThat(error.get("message").asString()).isEqualTo(failed.message());
            return;
        }
        assertThat(error).isNull();
        JsonNode result = answer.result();
        boolean counts = SqlHead.of(sql).countsRows();
        if (expected instanceof Rows rows) {
            List<Column> columns = new ArrayList<>();
            result.get("cols")
                    .forEach(column -> columns.add(new Column(
                            column.get("name").asString(),
                            column.get("decltype").asString(null))));
            assertThat(columns).isEqualTo(rows.columns());
            List<List<@Nullable Object>> values = new ArrayList<>();
            result.path("rows").forEach(row -> {
                List<@Nullable Object> cells = new ArrayList<>();
                row.forEach(cell -> cells.add(value(cell)));
                values.add(cells);
            });
            assertThat(values).usingRecursiveComparison().isEqualTo(rows.rows());
        } else if (expected instanceof Changed changed) {
            assertThat(result.get("affected_row_count").asLong()).isEqualTo(counts ? changed.rowsAffected() : 0);
        }
        boolean inserts = List.of("INSERT", "REPLACE").contains(SqlHead.of(sql).verb());
        assertThat(result.get("last_insert_rowid").asString("none")).isEqualTo(inserts ? "" + rowid : "none");
    }

    private static @Nullable Object value(JsonNode cell) {
        return switch (cell.get("type").asString()) {
            case "null" -> null;
            case "integer" -> Long.valueOf(cell.get("value").asString());
            case "float" -> cell.get("value").asDouble();
            case "blob" -> Base64.getDecoder().decode(cell.get("base64").asString());
            default -> cell.get("value").asString();
        };
    }

    private final class Hrana implements Door {

        private final HranaClient stream = new HranaClient(cluster);
        private final String begin;

        Hrana(String begin) {
            this.begin = begin;
        }

        @Override
        public void compare(String sql, StatementResult expected, long rowid) throws IOException {
            if (stream.baton == null) {
                stream.run(node, begin);
            }
            JsonNode answer = stream.pipeline(node, HranaClient.execute(sql)).get(0);
            EveryDoorTests.compare(sql, answer.get("error"), () -> HranaClient.result(answer), expected, rowid);
        }

        @Override
        public void leave() throws IOException {
            stream.pipeline(node, HranaClient.CLOSE);
        }
    }

    private final class Cursor implements Door {

        private final HranaClient stream = new HranaClient(cluster);

        @Override
        public void compare(String sql, StatementResult expected, long rowid) throws IOException {
            Map<String, Object> step = Map.of("stmt", HranaClient.statement(sql));
            HttpSql.Reply reply = stream.post(node, "/v3/cursor", Map.of("batch", Map.of("steps", List.of(step))));
            ObjectNode result = JSON.createObjectNode();
            for (String line : reply.text().split("\n")) {
                JsonNode one = JSON.readTree(line);
                if (one.has("baton")) {
                    stream.baton = one.get("baton").asString();
                } else if (one.has("row")) {
                    result.withArray("rows").add(one.get("row"));
                } else {
                    result.setAll((ObjectNode) one);
                }
            }
            EveryDoorTests.compare(sql, result.get("error"), () -> result, expected, rowid);
        }
    }

    private final class NcInput implements Door {

        private final String begin;
        private @Nullable NcClient client;

        NcInput(String begin) {
            this.begin = begin;
        }

        @Override
        public void compare(String sql, StatementResult expected, long rowid) throws IOException {
            NcClient typist = client;
            if (typist == null) {
                typist = cluster.nc(node);
                client = typist;
                typist.ask(begin);
            }
            if (sql.contains("'open")) {
                return; // the open string would continue on the next line
            }
            assertThat(typist.ask(sql).replaceFirst(" \\(line \\d+\\)", " (line 1)"))
                    .isEqualTo(TypedText.of(expected));
        }

        @Override
        public void leave() throws IOException {
            if (client != null) {
                client.close();
            }
        }
    }
}
