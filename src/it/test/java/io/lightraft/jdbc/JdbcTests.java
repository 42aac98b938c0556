package io.lightraft.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.SQLSyntaxErrorException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransactionRollbackException;
import java.sql.SQLTransientConnectionException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Tests how a connection behaves for a program. */
@ResourceLock("the static fields of JdbcTests")
class JdbcTests {

    /** How the tests get a connection. */
    interface Way {
        /**
         * @param properties the properties as they are appended to the URL
         */
        Connection connect(String properties) throws SQLException;
    }

    static Way way;
    private static OneNode node;
    private Connection connection;
    private Statement statement;

    @BeforeAll
    static void start() throws Exception {
        node = OneNode.shared();
        way = node::connect;
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @BeforeEach
    void connect() throws SQLException {
        connection = connect("");
        statement = connection.createStatement();
        statement.execute("DROP TABLE IF EXISTS t; CREATE TABLE t(id INTEGER PRIMARY KEY, v TEXT UNIQUE NOT NULL)");
    }

    @AfterEach
    void disconnect() throws SQLException {
        connection.close();
    }

    private static Connection connect(String properties) throws SQLException {
        return way.connect(properties);
    }

    private static String rows(Connection connection, String sql) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (Statement query = connection.createStatement();
                ResultSet result = query.executeQuery(sql)) {
            while (result.next()) {
                rows.add(result.getString(1));
            }
        }
        return String.join(" ", rows);
    }

    /** Returns the rows as other connections see them. */
    private static String committed() throws SQLException {
        try (Connection other = connect("")) {
            return rows(other, "SELECT v FROM t ORDER BY id");
        }
    }

    private void insert(String value) throws SQLException {
        assertThat(statement.executeUpdate("INSERT INTO t(v) VALUES('" + value + "')"))
                .isOne();
    }

    @Test
    void eachStatementIsCommittedByItself() throws Exception {
        insert("a");
        assertThat(committed()).isEqualTo("a");
    }

    @Test
    void aTransactionIsDoneWholeOrNotAtAll() throws Exception {
        connection.setAutoCommit(false);
        insert("a");
        assertThat(rows(connection, "SELECT v FROM t")).isEqualTo("a");
        assertThat(committed()).isEmpty();
        connection.rollback();
        insert("b");
        insert("c");
        connection.commit();
        insert("d");
        connection.close();
        assertThat(committed()).isEqualTo("b c");
    }

    @Test
    void settingAutoCommitCommits() throws Exception {
        connection.setAutoCommit(false);
        insert("a");
        connection.setAutoCommit(true);
        assertThat(committed()).isEqualTo("a");
    }

    @Test
    void aSavepointIsRolledBackAlone() throws Exception {
        connection.setAutoCommit(false);
        insert("a");
        Savepoint savepoint = connection.setSavepoint("it's \"one\"");
        insert("b");
        connection.rollback(savepoint);
        insert("c");
        connection.releaseSavepoint(savepoint);
        connection.commit();
        assertThat(committed()).isEqualTo("a c");
    }

    @Test
    void aTransactionThatIsLostRefusesAllUntilItIsRolledBack() throws Exception {
        statement.execute(
                "CREATE TRIGGER tr BEFORE INSERT ON t WHEN new.v = 'x' BEGIN SELECT RAISE(ROLLBACK, 'no x'); END");
        connection.setAutoCommit(false);
        insert("a");
        assertThatThrownBy(() -> insert("x")).hasMessageContaining("no x");
        assertThatThrownBy(() -> insert("b"))
                .isInstanceOf(SQLTransactionRollbackException.class)
                .hasMessageContaining("rollback()");
        assertThatThrownBy(connection::commit).isInstanceOf(SQLTransactionRollbackException.class);
        connection.rollback();
        insert("c");
        connection.commit();
        assertThat(committed()).isEqualTo("c");
    }

    @Test
    void programsMayBeginTransactionsBySql() throws Exception {
        statement.execute("BEGIN");
        insert("a");
        assertThat(committed()).isEmpty();
        statement.execute("COMMIT");
        insert("b");
        assertThat(committed()).isEqualTo("a b");
    }

    @Test
    void aReadOnlyConnectionRefusesToWrite() throws Exception {
        connection.setReadOnly(true);
        assertThat(rows(connection, "WITH x(a) AS (VALUES(1)) SELECT a FROM x")).isEqualTo("1");
        assertThatThrownBy(() -> insert("a"))
                .satisfies(e -> assertThat(((SQLException) e).getSQLState()).isEqualTo("25006"));
        connection.setAutoCommit(false);
        assertThatThrownBy(() -> insert("a"))
                .satisfies(e -> assertThat(((SQLException) e).getSQLState()).isEqualTo("25006"));
        connection.rollback();
        connection.setReadOnly(false);
        insert("a");
    }

    @Test
    void aBatchIsOneWrite() throws Exception {
        insert("a");
        try (PreparedStatement batch =
                connection.prepareStatement("INSERT INTO t(v) VALUES(?)", Statement.RETURN_GENERATED_KEYS)) {
            for (String value : List.of("b", "c")) {
                batch.setString(1, value);
                batch.addBatch();
            }
            assertThat(batch.executeBatch()).containsExactly(1, 1);
            ResultSet keys = batch.getGeneratedKeys();
            assertThat(keys.next() && keys.getLong(1) == 2 && keys.next() && keys.getLong(1) == 3 && !keys.next())
                    .isTrue();
            for (String value : List.of("d", "a", "e")) {
                batch.setString(1, value);
                batch.addBatch();
            }
            assertThatThrownBy(batch::executeBatch).isInstanceOfSatisfying(BatchUpdateException.class, e -> {
                assertThat(e.getUpdateCounts()).as("nothing was done").isEmpty();
                assertThat(e.getSQLState()).isEqualTo("23505");
            });
        }
        assertThat(committed()).isEqualTo("a b c");
    }

    @Test
    void aBatchWithAPragmaIsDoneOneByOne() throws Exception {
        statement.addBatch("INSERT INTO t(v) VALUES('a')");
        statement.addBatch("PRAGMA recursive_triggers = 1");
        statement.addBatch("INSERT INTO t(v) VALUES('a')");
        assertThatThrownBy(statement::executeBatch)
                .isInstanceOfSatisfying(
                        BatchUpdateException.class,
                        e -> assertThat(e.getUpdateCounts()).containsExactly(1, 0));
        assertThat(committed()).isEqualTo("a");
    }

    @Test
    @Tag("thorough")
    void aVeryLargeBatchIsStillDoneWholeOrNotAtAll() throws Exception {
        try (PreparedStatement batch = connection.prepareStatement("INSERT INTO t(v) VALUES(?)")) {
            for (boolean fails : new boolean[] {true, false}) {
                for (int i = 0; i < 12; i++) {
                    batch.setString(1, (fails && i == 11 ? 0 : i) + "x".repeat(1 << 20));
                    batch.addBatch();
                }
                if (fails) {
                    assertThatThrownBy(batch::executeBatch).isInstanceOf(BatchUpdateException.class);
                    assertThat(committed()).isEmpty();
                } else {
                    assertThat(batch.executeBatch()).hasSize(12).containsOnly(1);
                }
            }
        }
        assertThat(rows(connection, "SELECT count(*) FROM t")).isEqualTo("12");
    }

    @Test
    void anInterruptDoesNotDisturbACommit() throws Exception {
        connection.setAutoCommit(false);
        insert("a");
        Thread.currentThread().interrupt();
        connection.commit();
        assertThat(Thread.interrupted()).isTrue();
        assertThat(committed()).isEqualTo("a");
    }

    @Test
    void eachStatementOfATextGivesItsResult() throws Exception {
        String text = """
                -- two rows; and a trigger
                INSERT INTO t(v) VALUES('a'), ('b;');
                CREATE TRIGGER tr AFTER INSERT ON t BEGIN UPDATE t SET v = v || '!' WHERE id = 1; SELECT 1; END;
                INSERT INTO t(v) VALUES('c'); SELECT count(*) FROM t; /* no more */""";
        assertThat(statement.execute(text)).isFalse();
        assertThat(statement.getUpdateCount()).isEqualTo(2);
        assertThat(statement.getMoreResults()).isFalse();
        assertThat(statement.getUpdateCount()).isZero();
        assertThat(statement.getMoreResults()).isFalse();
        assertThat(statement.getUpdateCount()).isOne();
        assertThat(statement.getMoreResults()).isTrue();
        ResultSet count = statement.getResultSet();
        assertThat(count.next() && count.getInt(1) == 3).isTrue();
        assertThat(statement.getMoreResults()).isFalse();
        assertThat(statement.getUpdateCount()).isEqualTo(-1);
        assertThat(committed()).isEqualTo("a! b; c");
        assertThat(statement.executeUpdate("-- nothing")).isZero();
        assertThatThrownBy(() -> statement.execute("INSERT INTO t(v) VALUES('d'); SELECT nix; DELETE FROM t"))
                .hasMessageContaining("nix");
        assertThat(committed()).as("up to the failure").isEqualTo("a!! b; c d");
    }

    @Test
    void aTextMayHaveATransactionOfItsOwn() throws Exception {
        statement.execute(
                "PRAGMA foreign_keys = OFF; BEGIN; INSERT INTO t(v) VALUES('a'); COMMIT; INSERT INTO t(v) VALUES('b')");
        assertThat(committed()).isEqualTo("a b");
        connection.setAutoCommit(false);
        statement.execute("INSERT INTO t(v) VALUES('c'); INSERT INTO t(v) VALUES('d')");
        connection.rollback();
        assertThat(committed()).isEqualTo("a b");
    }

    @Test
    void withoutAutoCommitATextMayEndTheTransactionThatItsFirstStatementBegins() throws Exception {
        connection.setAutoCommit(false);
        statement.execute("INSERT INTO t(v) VALUES('a'); ROLLBACK");
        assertThat(committed()).isEmpty();

        assertThatThrownBy(() -> statement.execute("INSERT INTO t(v) VALUES('b'); SELECT nix; COMMIT"))
                .hasMessageContaining("nix");
        connection.rollback();
        assertThat(committed()).isEmpty();

        assertThat(statement.executeUpdate("INSERT INTO t(v) VALUES('c'); INSERT INTO t(v) VALUES('d'); COMMIT"))
                .isEqualTo(2);
        assertThat(committed()).isEqualTo("c d");
    }

    @Test
    void aPreparedQueryTellsItsColumnsBeforeItRuns() throws Exception {
        try (PreparedStatement query = connection.prepareStatement("SELECT v AS name, id + ? FROM t")) {
            assertThat(query.getMetaData().getColumnCount()).isEqualTo(2);
            assertThat(query.getMetaData().getColumnName(1)).isEqualTo("name");
            query.setInt(1, 1);
            ResultSetMetaData columns = query.executeQuery().getMetaData();
            assertThat(columns.getTableName(1)).isEqualTo("t");
            assertThat(columns.getTableName(2)).isEmpty();
            assertThat(query.getParameterMetaData().getParameterCount()).isOne();
        }
    }

    @Test
    void aPreparedQueryTellsItsColumnsAfterItsResultIsClosed() throws Exception {
        try (PreparedStatement query = connection.prepareStatement("SELECT v AS name FROM t")) {
            query.executeQuery().close();

            assertThat(query.getMetaData().getColumnName(1)).isEqualTo("name");
        }
    }

    @Test
    void namedKeysComeBackForEachRow() throws Exception {
        try (PreparedStatement insert =
                connection.prepareStatement("INSERT INTO t(v) VALUES('a'), ('b'); -- two", new String[] {"ID", "v"})) {
            assertThat(insert.executeUpdate()).isEqualTo(2);
            ResultSet keys = insert.getGeneratedKeys();
            assertThat(keys.next()).isTrue();
            assertThat(keys.next()).isTrue();
            assertThat(keys.getInt("id")).isEqualTo(2);
            assertThat(keys.getString(2)).isEqualTo("b");
        }
    }

    @Test
    void rowidsComeBackForEachRowToo() throws Exception {
        statement.execute("DROP TABLE IF EXISTS w; CREATE TABLE w(k TEXT PRIMARY KEY) WITHOUT ROWID");
        assertThat(statement.executeUpdate(
                        "INSERT INTO t(v) VALUES('a'), ('b') ON CONFLICT DO NOTHING", Statement.RETURN_GENERATED_KEYS))
                .isEqualTo(2);
        ResultSet keys = statement.getGeneratedKeys();
        assertThat(keys.next() && keys.getLong(1) == 1 && keys.next() && keys.getLong(1) == 2 && !keys.next())
                .isTrue();
        assertThat(statement.executeUpdate("INSERT INTO w VALUES('a'), ('b')", Statement.RETURN_GENERATED_KEYS))
                .as("a table that has none")
                .isEqualTo(2);
    }

    /** The key of the previously inserted row could be returned by mistake. */
    @Test
    void whatInsertsNothingHasNoKey() throws Exception {
        insert("a");
        assertThat(statement.executeUpdate(
                        "INSERT INTO t(v) VALUES('a') ON CONFLICT DO NOTHING", Statement.RETURN_GENERATED_KEYS))
                .isZero();
        assertThat(statement.getGeneratedKeys().next()).isFalse();
    }

    /** PostgreSQL's driver behaves this way, and so does xerial's for execute(). */
    @Test
    void anInsertThatReturnsSomethingHasAKeyAsWell() throws Exception {
        String insert = "INSERT INTO t(v) VALUES('%s') RETURNING v";
        assertThat(statement.execute(insert.formatted("a"), Statement.RETURN_GENERATED_KEYS))
                .isTrue();
        ResultSet keys = statement.getGeneratedKeys();
        assertThat(keys.next() && keys.getLong(1) == 1).isTrue();
        assertThat(statement.executeUpdate(insert.formatted("b"), Statement.RETURN_GENERATED_KEYS))
                .isOne();
        keys = statement.getGeneratedKeys();
        assertThat(keys.next() && keys.getLong(1) == 2).isTrue();
    }

    @Test
    void aTransactionThatIsTriedAgainWaitsForItsTurnToWrite() throws Exception {
        String usuallyAlone = "SELECT count(*) FROM t WHERE v IN ('other', 'tried again')";
        connection.setAutoCommit(false);
        rows(connection, usuallyAlone);
        connection.commit();

        try (Connection other = connect("");
                Statement others = other.createStatement()) {
            rows(connection, usuallyAlone);
            others.executeUpdate("INSERT INTO t(v) VALUES('other')");
            assertThatThrownBy(() -> insert("a")).isInstanceOf(SQLTransactionRollbackException.class);
            connection.rollback();

            rows(connection, usuallyAlone);
            others.setQueryTimeout(1);
            // On this thread it would be a nested write, for which the driver releases the lock.
            FutureTask<Integer> early =
                    new FutureTask<>(() -> others.executeUpdate("INSERT INTO t(v) VALUES('too early')"));
            new Thread(early).start();
            assertThatThrownBy(early::get).hasCauseInstanceOf(SQLException.class);
            insert("a");
            connection.commit();
        }
        assertThat(committed()).isEqualTo("other a");
    }

    @Test
    void errorsSayByTheirClassWhatToDo() throws Exception {
        insert("a");
        fails("INSERT INTO t(v) VALUES('a')", SQLIntegrityConstraintViolationException.class, "23505", 2067);
        fails("INSERT INTO t(id, v) VALUES(1, 'b')", SQLIntegrityConstraintViolationException.class, "23505", 1555);
        fails("INSERT INTO t(v) VALUES(NULL)", SQLIntegrityConstraintViolationException.class, "23502", 1299);
        fails("INSERT INTO t(id, v) VALUES('x', 'b')", SQLDataException.class, "22000", 20);
        fails("SELECT * FROM nix", SQLSyntaxErrorException.class, "42S02", 1);
        fails("SELEC 1", SQLSyntaxErrorException.class, "42000", 1);
        fails("ATTACH 'x' AS y", SQLSyntaxErrorException.class, "42000", 0);
        fails("SELECT 1, ?", SQLException.class, "07001", 0);
    }

    private void fails(String sql, Class<? extends SQLException> type, String state, int code) {
        assertThatThrownBy(() -> statement.execute(sql)).as(sql).isInstanceOfSatisfying(type, e -> {
            assertThat(e.getSQLState()).as(sql).isEqualTo(state);
            assertThat(e.getErrorCode()).as(sql).isEqualTo(code);
        });
    }

    @Test
    void whileRowsComeTheConnectionDoesOtherThings() throws Exception {
        String many = "SELECT value FROM json_each('[' || substr(replace(hex(zeroblob(5000)), '0', ',7'), 2) || ']')";
        for (boolean transaction : new boolean[] {false, true}) {
            connection.setAutoCommit(!transaction);
            try (Statement query = connection.createStatement()) {
                query.setFetchSize(10);
                ResultSet rows = query.executeQuery(many);
                int count = 0;
                while (rows.next()) {
                    if (count++ % 3000 == 0) {
                        insert(transaction + " " + count);
                    }
                }
                assertThat(count).isEqualTo(10_000);
            }
        }
        connection.commit();
        assertThat(rows(connection, "SELECT count(*) FROM t")).isEqualTo("8");
    }

    @Test
    void aStatementEndsWhenItsTimeIsOverOrWhenItIsCancelled() throws Exception {
        String endless = "WITH RECURSIVE c(x) AS (VALUES(1) UNION ALL SELECT x + 1 FROM c) SELECT max(x) FROM c";
        statement.setQueryTimeout(1);
        assertThatThrownBy(() -> statement.executeQuery(endless)).isInstanceOf(SQLTimeoutException.class);
        statement.setQueryTimeout(0);
        CompletableFuture<Throwable> failure = CompletableFuture.supplyAsync(() -> {
            try {
                statement.executeQuery(endless);
                return new AssertionError("it ended");
            } catch (SQLException e) {
                return e;
            }
        });
        while (!failure.isDone()) {
            statement.cancel(); // does nothing until the statement runs
            Thread.onSpinWait();
        }
        assertThat(failure.get()).isInstanceOf(SQLTimeoutException.class);
        assertThat(rows(connection, "SELECT 1")).isEqualTo("1");
    }

    /** The failure comes after row 150,000, and the other statement needs the stream that carries the rows. */
    @Test
    void aQueriesFailureComesOutOfItAndNotOfAnotherStatement() throws Exception {
        connection.setReadOnly(true);
        connection.setAutoCommit(false);
        ResultSet result = statement.executeQuery(
                "WITH RECURSIVE c(x) AS (VALUES(1) UNION ALL SELECT x + 1 FROM c WHERE x < 200000)"
                        + " SELECT CASE WHEN x > 150000 THEN abs(-9223372036854775807 - 1) ELSE x END FROM c");
        assertThat(result.next()).isTrue();
        assertThat(rows(connection, "SELECT 1")).isEqualTo("1");
        assertThatThrownBy(() -> {
                    while (result.next()) {
                        // read to the end
                    }
                })
                .hasMessageContaining("overflow");
        connection.rollback();
        connection.setReadOnly(false);
    }

    @Test
    @Timeout(30)
    void anAbortedConnectionEndsItsStatementForGood() throws Exception {
        Thread query = new Thread(() -> {
            try {
                statement.executeQuery(
                        "WITH RECURSIVE c(x) AS (VALUES(1) UNION ALL SELECT x + 1 FROM c) SELECT max(x) FROM c");
            } catch (SQLException e) {
                // expected
            }
        });
        query.start();
        while (!Arrays.toString(query.getStackTrace()).contains("Sender.send")) {
            Thread.onSpinWait(); // until the request is under way
        }
        connection.abort(Runnable::run);
        query.join();
        assertThat(connection.isClosed()).isTrue();
    }

    /** Such a statement is not the first request of its call, because the settings are sent before it. */
    @Test
    @Timeout(60)
    void theFirstStatementOnAStreamWithSettingsCanBeCancelledAndAborted() throws Exception {
        for (boolean aborts : new boolean[] {false, true}) {
            try (Connection other = connect("?foreign_keys=off");
                    Statement endless = other.createStatement()) {
                endless.setQueryTimeout(15);
                FutureTask<ResultSet> query = new FutureTask<>(() -> endless.executeQuery(
                        "WITH RECURSIVE c(x) AS (VALUES(1) UNION ALL SELECT x + 1 FROM c) SELECT max(x) FROM c"));
                Thread thread = new Thread(query);
                thread.start();
                await().until(
                                () -> Arrays.toString(thread.getStackTrace()),
                                stack -> stack.contains("Sender.send") && !stack.contains("Sender.connect"));
                if (aborts) {
                    other.abort(Runnable::run);
                } else {
                    endless.cancel();
                }
                assertThatThrownBy(query::get).cause().hasMessage("The statement was cancelled.");
            }
        }
    }

    /** A pool aborts its connections when it closes. The node could keep the write lock for a while. */
    @Test
    void nobodyWaitsForTheTransactionOfAnAbortedConnection() throws Exception {
        connection.setAutoCommit(false);
        insert("a");
        connection.abort(Runnable::run);
        try (Connection other = connect("");
                Statement others = other.createStatement()) {
            others.setQueryTimeout(3);
            others.executeUpdate("INSERT INTO t(v) VALUES('b')");
        }
        assertThat(committed()).isEqualTo("b");
    }

    /** Tools do this when they list the tables next to an SQL editor. */
    @Test
    void oneThreadMayAskForTablesWhileAnotherCommits() throws Exception {
        connection.setAutoCommit(false);
        CompletableFuture<Void> tables = CompletableFuture.runAsync(() -> {
            try {
                for (int i = 0; i < 50; i++) {
                    connection.getMetaData().getTables(null, null, "%", null).close();
                }
            } catch (SQLException e) {
                throw new IllegalStateException(e);
            }
        });
        while (!tables.isDone()) {
            connection.commit();
        }
        tables.join();
    }

    @Test
    void severalStatementsWorkWithOnceToo() throws Exception {
        try (Connection once = connect("?once=true");
                Statement several = once.createStatement()) {
            several.execute("INSERT INTO t(v) VALUES('a'); INSERT INTO t(v) VALUES('b')");
        }
        assertThat(committed()).isEqualTo("a b");
    }

    @Test
    void settingsOutliveTheirStream() throws Exception {
        statement.execute("PRAGMA foreign_keys = OFF");
        statement.setFetchSize(1);
        ResultSet rows = statement.executeQuery("SELECT value FROM json_each('[1,2,3]')");
        rows.next();
        rows.close(); // hangs up, and the stream is gone
        assertThat(rows(connection, "PRAGMA foreign_keys")).isEqualTo("0");
        try (Connection other = connect("?foreign_keys=off")) {
            assertThat(rows(other, "PRAGMA foreign_keys")).isEqualTo("0");
        }
    }

    @Test
    void aWriteWithAKeyIsDoneOnce() throws Exception {
        try (Connection once = connect("?once=true");
                Statement write = once.createStatement()) {
            write.execute("INSERT INTO t(v) VALUES('a')");
            assertThat(write.executeUpdate("WITH x(a) AS (VALUES('b')) INSERT INTO t(v) SELECT a FROM x"))
                    .isOne();
            write.addBatch("INSERT INTO t(v) VALUES('c')");
            write.addBatch("INSERT INTO t(v) VALUES('d')");
            assertThat(write.executeBatch()).containsExactly(1, 1);
        }
        assertThat(committed()).isEqualTo("a b c d");
    }

    @Test
    void aWrongUrlIsToldInWords() {
        assertThatThrownBy(() -> node.connect("?tiemout=5"))
                .hasMessageContaining("'tiemout'")
                .hasMessageContaining("socketTimeout");
        assertThatThrownBy(() -> node.connect("shop")).hasMessageContaining("'shop'");
        assertThatThrownBy(() -> node.connect("?begin=late")).hasMessageContaining("auto or concurrent or immediate");
        assertThatThrownBy(() -> DriverManager.getConnection("jdbc:lightraft://127.0.0.1:1/"))
                .isInstanceOf(SQLTransientConnectionException.class)
                .hasMessageContaining("127.0.0.1:1");
    }
}
