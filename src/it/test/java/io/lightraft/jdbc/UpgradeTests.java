package io.lightraft.jdbc;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.hrana.Deadline;
import io.lightraft.jdbc.hrana.HranaStream;
import io.lightraft.jdbc.hrana.ReplyReader;
import io.lightraft.jdbc.hrana.Step;
import io.lightraft.jdbc.hrana.TransactionState;
import io.lightraft.jdbc.url.ConnectionUrl;
import io.lightraft.server.DriverFeatures;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLInvalidAuthorizationSpecException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The driver upgrades its sockets to frames where it can, and the node's rules hold there as they do for HTTP. */
@Tag("thorough")
class UpgradeTests {

    private static final String PASSWORD = "secret-of-admin";
    private static final String LOGIN = "?user=admin&password=" + PASSWORD;
    private static final String ADMIN = LOGIN + "&connectTimeout=60s";
    private static final String AUTHORIZATION =
            "Basic " + Base64.getEncoder().encodeToString(("admin:" + PASSWORD).getBytes(ISO_8859_1));
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private static OneNode node;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        Path password = Files.writeString(directory.resolve("admin.password"), PASSWORD);
        node = new OneNode(
                directory,
                "adminPasswordFile = \"" + password + "\"",
                "[limits]\nrequestBytes = 100000\nworkMs = 90000");
        try (Connection connection = node.connect(ADMIN)) {
            connection.createStatement().execute("CREATE TABLE t(x)");
        }
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static long number(Connection connection, String sql) throws SQLException {
        try (ResultSet row = connection.createStatement().executeQuery(sql)) {
            assertThat(row.next()).isTrue();
            return row.getLong(1);
        }
    }

    private static String admin(String method, String path, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(node.url.replace("jdbc:lightraft", "http") + path))
                .version(HttpClient.Version.HTTP_1_1)
                .header("Authorization", AUTHORIZATION)
                .header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(body))
                .build();
        HttpResponse<String> response = HttpClient.newHttpClient().send(request, BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }

    @Test
    void statementsNeedNoHttpOnceTheSocketIsUpgraded() throws Exception {
        try (LossyProxy proxy = new LossyProxy(node.url);
                Connection connection = DriverManager.getConnection(proxy.url() + ADMIN)) {
            proxy.loses = "HTTP/1.1";
            connection.setAutoCommit(false);

            connection.createStatement().execute("INSERT INTO t VALUES(1)");
            connection.commit();

            assertThat(connection.isValid(30)).isTrue();
            assertThat(proxy.loses).isEqualTo("HTTP/1.1");
        }
    }

    @ParameterizedTest
    @EnumSource(names = "PASSES", mode = EnumSource.Mode.EXCLUDE)
    void transactionsWorkThroughAProxyThatAllowsNoUpgrade(LossyProxy.Upgrade upgrade) throws Exception {
        try (LossyProxy proxy = new LossyProxy(node.url)) {
            proxy.upgrade = upgrade;
            try (Connection connection = DriverManager.getConnection(proxy.url() + LOGIN + "&connectTimeout=3s")) {
                connection.setAutoCommit(false);
                connection.createStatement().execute("INSERT INTO t VALUES('" + upgrade + "')");
                connection.commit();

                assertThat(number(connection, "SELECT count(*) FROM t WHERE x = '" + upgrade + "'"))
                        .isOne();
                assertThat(proxy.upgrades).hasValue(1);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"502", "503"})
    void everythingRunsOnceBehindALoadBalancerWithADeadNode(String status) throws Exception {
        try (LossyProxy proxy = new LossyProxy(node.url)) {
            proxy.upgrade = LossyProxy.Upgrade.STRIPS;
            proxy.forDeadNode = LossyProxy.BAD_GATEWAY.replace("502", status);
            try (Connection connection = DriverManager.getConnection(proxy.url() + ADMIN)) {
                String count = "SELECT count(*) FROM t WHERE x = " + status;
                assertThat(number(connection, count)).isZero();
                connection.createStatement().execute("INSERT INTO t VALUES(" + status + ")");
                connection.setAutoCommit(false);
                connection.createStatement().execute("INSERT INTO t VALUES(" + status + ")");
                assertThat(connection.prepareStatement(count).getMetaData().getColumnCount())
                        .isOne();
                connection.commit();

                assertThat(number(connection, count)).isEqualTo(2);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"auto, refusal", "http, refusal", "auto, unread rows", "http, unread rows"})
    void aRollbackReleasesTheLockWhateverCameBefore(String protocol, String before) throws Exception {
        try (Connection connection = node.connect(ADMIN + "&protocol=" + protocol)) {
            connection.setAutoCommit(false);
            Statement statement = connection.createStatement();
            statement.execute("INSERT INTO t SELECT 1 AS forsaken");
            if (before.equals("refusal")) {
                assertThatThrownBy(() -> statement.execute("SELECT '" + "x".repeat(200_000) + "'"))
                        .hasMessageContaining("requestBytes");
            } else {
                statement.setFetchSize(1);
                statement.executeQuery("VALUES (1), (2), (3)");
            }

            connection.rollback();

            await().atMost(Duration.ofSeconds(20)).until(() -> !hasTransaction("forsaken"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto", "http"})
    void eachReplyHasTheStateOfTheTransaction(String protocol) throws Exception {
        ConnectionUrl url = new ConnectionUrl(node.url + ADMIN + "&protocol=" + protocol, new Properties());
        try (HranaStream stream = HranaStream.to(url.cluster(), "linearizable")) {
            stream.connect(false, new Call(Deadline.NONE));

            assertThat(stateAfter(stream, "BEGIN CONCURRENT")).isEqualTo(TransactionState.READING);
            assertThat(stateAfter(stream, "INSERT INTO t VALUES(1)")).isEqualTo(TransactionState.WRITING);
            assertThat(stateAfter(stream, "CREATE TABLE more(x)")).isEqualTo(TransactionState.LOCKED);
            assertThat(stateAfter(stream, "ROLLBACK")).isEqualTo(TransactionState.NONE);
        }
    }

    private static TransactionState stateAfter(HranaStream stream, String sql) throws IOException {
        ReplyReader reply = stream.run(List.of(new Step(Step.When.ALWAYS, sql)), true, null, new Call(Deadline.NONE));
        while (reply.nextStep()) {
            assertThat(reply.error()).isNull();
        }
        return reply.transactionState();
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto", "http"})
    void anUnpairedSurrogateIsRefusedAndTheTransactionGoesOn(String protocol) throws Exception {
        try (Connection connection = node.connect(ADMIN + "&protocol=" + protocol);
                PreparedStatement insert = connection.prepareStatement("INSERT INTO t VALUES('half' || ?)")) {
            connection.setAutoCommit(false);
            insert.setString(1, "\uD83D\uDE00");
            insert.execute();
            for (String text : List.of("\uD83D", "\uDE00", "\uDE00\uD83D", "\uD83D\uDE00\uD83Dx")) {
                insert.setString(1, text);
                assertThatThrownBy(insert::execute).hasMessageContaining("unpaired surrogate");
                insert.addBatch();
                assertThatThrownBy(insert::executeBatch).hasMessageContaining("unpaired surrogate");
                assertThatThrownBy(
                                () -> connection.createStatement().execute("INSERT INTO t VALUES('half" + text + "')"))
                        .hasMessageContaining("unpaired surrogate");
            }
            assertThat(number(connection, "SELECT count(*) FROM t WHERE x LIKE 'half%'"))
                    .isOne();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto", "http"})
    void anUnpairedSurrogateMayBeSearchedFor(String protocol) throws Exception {
        String half = "tea \uD83C%";
        try (Connection connection = node.connect(ADMIN + "&protocol=" + protocol)) {
            for (String sql : List.of(
                    "SELECT x FROM t WHERE x LIKE ?",
                    "DELETE FROM t WHERE x = ?",
                    "UPDATE t SET x = (SELECT 1) WHERE x IN (SELECT lower(?))",
                    "INSERT INTO t SELECT x FROM t WHERE x LIKE ?")) {
                try (PreparedStatement search = connection.prepareStatement(sql);
                        PreparedStatement literal = connection.prepareStatement(sql.replace("?", "'" + half + "'"))) {
                    search.setString(1, half);
                    for (PreparedStatement one : List.of(search, literal)) {
                        assertThat(one.execute() ? one.getResultSet().next() : one.getUpdateCount() > 0)
                                .as(sql)
                                .isFalse();
                    }
                }
            }
            try (PreparedStatement both = connection.prepareStatement("UPDATE t SET x = (SELECT ?1) WHERE x <> ?1")) {
                both.setString(1, half);
                assertThatThrownBy(both::execute).hasMessageContaining("unpaired surrogate");
            }
        }
    }

    @Test
    void thePropertyKeepsTheDriverFromAsking() throws Exception {
        try (LossyProxy proxy = new LossyProxy(node.url);
                Connection connection = DriverManager.getConnection(proxy.url() + ADMIN + "&protocol=http")) {
            assertThat(number(connection, "SELECT 1")).isOne();
            assertThat(proxy.upgrades).hasValue(0);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto", "http"})
    void aChangedRoleAndARemovedUserTakeEffectOnAnOpenConnection(String protocol) throws Exception {
        admin("POST", "admin/users", "{\"name\":\"ann\",\"role\":\"write\",\"password\":\"correct horse\"}");
        try (Connection connection = node.connect("?user=ann&password=correct%20horse&protocol=" + protocol)) {
            Statement statement = connection.createStatement();
            statement.execute("INSERT INTO t VALUES(1)");

            admin("POST", "admin/users", "{\"name\":\"ann\",\"role\":\"read\"}");
            assertThatThrownBy(() -> statement.execute("INSERT INTO t VALUES(1)"))
                    .hasMessageContaining("only read");
            assertThat(number(connection, "SELECT 1")).isOne();

            admin("DELETE", "admin/users/ann", "");
            assertThatThrownBy(() -> statement.execute("SELECT 1"))
                    .isInstanceOf(SQLInvalidAuthorizationSpecException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto", "http"})
    void aRequestBeyondTheLimitIsRefusedAndTheConnectionGoesOn(String protocol) throws Exception {
        try (Connection connection = node.connect(ADMIN + "&protocol=" + protocol);
                PreparedStatement insert = connection.prepareStatement("INSERT INTO t VALUES(?)")) {
            insert.setBytes(1, new byte[200_000]);

            assertThatThrownBy(insert::executeUpdate)
                    .hasMessageContaining("requestBytes = 100000")
                    .satisfies(e -> assertThat(((SQLException) e).getSQLState()).isEqualTo("54000"));
            assertThat(number(connection, "SELECT 1")).isOne();
        }
    }

    @Test
    void aCancelledStatementStopsOnTheNodeAndItsTransactionEnds() throws Exception {
        try (Connection connection = node.connect(ADMIN + "&begin=immediate")) {
            connection.setAutoCommit(false);
            Statement statement = connection.createStatement();

            FutureTask<Boolean> endless = new FutureTask<>(
                    () -> statement.execute(
                            "WITH RECURSIVE endless(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM endless) SELECT max(i) FROM endless"));
            new Thread(endless).start();
            try {
                await().atMost(PATIENCE).until(() -> hasTransaction("endless"));
            } finally {
                statement.cancel();
            }

            assertThatThrownBy(endless::get).hasMessageContaining("cancelled");
            await().atMost(Duration.ofSeconds(20)).until(() -> !hasTransaction("endless"));
        }
    }

    private static boolean hasTransaction(String wordOfFirstStatement) throws Exception {
        return admin("GET", "admin/transactions", "").contains(wordOfFirstStatement);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Q", // no fields
                "X\0", // an unknown type
                "Q\0\1\0\0", // a negative timeout
                "Q\0\0\0\176", // more steps than bytes
                "Q\0\0\0\2\11\0\0", // an unknown condition
                "Q\0\0\0\2\0\176SELECT", // a text beyond the frame
                "Q\0\0\0\2\0\0\2\11", // an unknown type of value
                "Q\0\377\377\377\377\377\377\377\377\377\377\377" // an endless number
            })
    void aMalformedFrameIsRefusedAndItsConnectionClosed(String frame) throws Exception {
        try (Socket socket = openSession()) {

            send(socket, frame);

            assertThat(rest(socket)).startsWith("E").contains("invalid frame", "REQUEST_INVALID");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Q", "Q\0\0", "Q\0\0\0\11half"})
    void aSessionAndItsTransactionEndWhenTheClientHangsUp(String unfinishedFrame) throws Exception {
        try (Socket socket = openSession()) {
            send(socket, "Q\0\0\0\4" + step("BEGIN IMMEDIATE") + step("INSERT INTO t SELECT 1 AS abandoned"));
            await().atMost(PATIENCE).until(() -> hasTransaction("abandoned"));

            socket.getOutputStream().write(unfinishedFrame.getBytes(ISO_8859_1));
            socket.shutdownOutput();

            // The node closes its side when the session has ended.
            assertThat(rest(socket)).endsWith("ZL\0\0");
            await().atMost(Duration.ofSeconds(10)).until(() -> !hasTransaction("abandoned"));
        }
    }

    /** Encodes a short statement that always runs and has no values. */
    private static String step(String sql) {
        return "\0" + (char) (2 * sql.length()) + sql + "\0";
    }

    @Test
    void aClientThatNamesNoFeaturesIsRefused() throws Exception {
        try (Socket socket = upgraded()) {
            send(socket, "O\10none\0");

            assertThat(rest(socket)).startsWith("E").contains("the driver is too old");
        }
    }

    /** Returns what the node sends until it hangs up, without heartbeats. */
    private static String rest(Socket socket) throws IOException {
        return new String(socket.getInputStream().readAllBytes(), ISO_8859_1).replace("H\1", "");
    }

    private static Socket openSession() throws IOException {
        Socket socket = upgraded();
        String features = "heartbeat,transaction-state";
        send(socket, "O\10none\0" + (char) (2 * features.length()) + features);
        String welcome = "W\200\1" + DriverFeatures.ALL;
        assertThat(new String(socket.getInputStream().readNBytes(welcome.length()), ISO_8859_1))
                .isEqualTo(welcome);
        return socket;
    }

    private static Socket upgraded() throws IOException {
        int port = URI.create(node.url.replace("jdbc:", "")).getPort();
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout((int) PATIENCE.toMillis());
        String request = "GET /v3/frames HTTP/1.1\r\nHost: localhost\r\nAuthorization: " + AUTHORIZATION
                + "\r\nConnection: Upgrade\r\nUpgrade: lightraft/1\r\n\r\n";
        socket.getOutputStream().write(request.getBytes(ISO_8859_1));
        assertThat(head(socket.getInputStream())).startsWith("HTTP/1.1 101");
        return socket;
    }

    private static String head(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = in.read();
            assertThat(next).as("the byte after %s", head).isNotNegative();
            head.append((char) next);
        }
        return head.toString();
    }

    /** Sends a frame, given as its type and its body. */
    private static void send(Socket socket, String frame) throws IOException {
        byte[] body = frame.substring(1).getBytes(ISO_8859_1);
        ByteBuffer bytes = ByteBuffer.allocate(1 + Integer.BYTES + body.length);
        socket.getOutputStream()
                .write(bytes.put((byte) frame.charAt(0))
                        .putInt(body.length)
                        .put(body)
                        .array());
    }
}
