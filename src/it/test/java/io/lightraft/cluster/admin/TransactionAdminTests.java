package io.lightraft.cluster.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.lightraft.cluster.fixture.ClusterFiles;
import io.lightraft.cluster.fixture.HttpSql;
import io.lightraft.cluster.fixture.LocalCluster;
import io.lightraft.cluster.fixture.NcClient;
import io.lightraft.jdbc.Driver;
import io.lightraft.server.OpenApiDocument;
import io.lightraft.sql.transaction.report.ConflictCounts;
import io.lightraft.sql.transaction.report.LockReason;
import io.lightraft.sql.transaction.report.TransactionReport;
import io.lightraft.sql.transaction.report.TransactionReport.Mode;
import io.lightraft.sql.transaction.report.TransactionReport.State;
import io.lightraft.sql.transaction.report.TransactionReport.StatementConflicts;
import io.lightraft.sql.transaction.report.TransactionReport.Transaction;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLTransactionRollbackException;
import java.sql.Statement;
import java.util.List;
import java.util.Properties;
import java.util.UUID;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** Tests {@code /admin/transactions}, always asked at a follower, and the leader's metrics of transactions. */
@Tag("thorough")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TransactionAdminTests {

    private static final String ENDED = "the transaction was rolled back: an operator ended it";

    @TempDir
    static Path directory;

    private static LocalCluster cluster;
    private static int leader;
    private static int follower;

    @BeforeAll
    static void start() throws IOException {
        cluster = new LocalCluster(new ClusterFiles(directory, 30_000, "transactionIdleContendedMs = 60000\n"));
        cluster.startAll();
        leader = cluster.awaitLeader();
        follower = (leader + 1) % 3;
        cluster.http(leader).run("CREATE TABLE account(id INTEGER PRIMARY KEY, balance)");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void reset() throws IOException {
        awaitReport(report -> report.open().isEmpty());
        cluster.http(leader).run("REPLACE INTO account VALUES(1, 100), (2, 100)");
    }

    private static TransactionReport report() throws IOException {
        HttpSql.Reply reply = cluster.http(follower).get("/admin/transactions");
        assertThat(reply.status()).as(reply.text()).isEqualTo(200);
        return new JsonMapper().readValue(reply.text(), TransactionReport.class);
    }

    private static TransactionReport awaitReport(Predicate<TransactionReport> condition) {
        return await().atMost(LocalCluster.TIMEOUT).until(TransactionAdminTests::report, condition);
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto", "http"})
    void theApplicationsNameInTheUrlAppearsBesideItsTransactionOnOneLine(String protocol) throws Exception {
        String url = "jdbc:lightraft://127.0.0.1:" + cluster.files.http(follower) + "/?protocol=" + protocol
                + "&applicationName=caf%C3%A9+shop%0D%0A1";
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.executeUpdate("UPDATE account SET balance = 0 WHERE id = 1");

            assertThat(report().open())
                    .extracting(TransactionReport.Transaction::client)
                    .containsExactly("anybody from 127.0.0.1 (café+shop??1)");
        }
    }

    private static HttpSql.Reply end(Object id) throws IOException {
        return cluster.http(follower).delete("/admin/transactions/" + id, "");
    }

    private static List<String> metrics(String prefix) throws IOException {
        return cluster.http(leader)
                .get("/actuator/prometheus")
                .text()
                .lines()
                .filter(line -> line.startsWith("lightraft_sql_" + prefix))
                .toList();
    }

    private static double metric(String name) throws IOException {
        return Double.parseDouble(metrics(name + " ").get(0).replaceFirst(".* ", ""));
    }

    private static NcClient begin(String mode, String statement) throws IOException {
        NcClient client = cluster.nc(follower);
        client.ask("BEGIN " + mode);
        client.ask(statement);
        return client;
    }

    private static void loseAnUpdate(String mode, String read) throws IOException {
        try (NcClient loser = begin(mode, read)) {
            cluster.http(leader).run("UPDATE account SET balance = balance + 1");
            assertThat(loser.ask("UPDATE account SET balance = 0")).contains("different result");
        }
    }

    @Test
    void showsAndCountsWhyTheWriteLockWasTaken() throws IOException {
        String taken = "lock_taken_total{reason=\"generated_rowids\"}";
        double before = metric(taken);
        TransactionReport.LockCause cause =
                TransactionReport.LockCause.of(LockReason.GENERATED_ROWIDS, "INSERT INTO account(balance) VALUES(?)");
        try (NcClient holder = begin("CONCURRENT", "INSERT INTO account(balance) VALUES(1), (2)")) {
            assertThat(report().holder().lockCause()).isEqualTo(cause);
            holder.ask("ROLLBACK");
        }
        assertThat(report().lockCauses()).anyMatch(locks -> locks.cause().equals(cause));
        assertThat(metric(taken)).isEqualTo(before + 1);
    }

    @Test
    void showsWhoWaitsForWhichRowAndCountsADeadlock() throws IOException {
        String mode = "ISOLATION LEVEL READ COMMITTED";
        try (NcClient first = begin(mode, "UPDATE account SET balance = 'secret' WHERE id = 1");
                NcClient second = begin(mode, "DELETE FROM account WHERE id = 2")) {
            second.type("SELECT * FROM account WHERE id = 1 FOR UPDATE");
            Predicate<Transaction> waitsForRow =
                    one -> one.waitsFor() != null && one.waitsFor().lock() != null;
            List<Transaction> open = awaitReport(
                            report -> report.open().stream().anyMatch(waitsForRow))
                    .open();
            Transaction waiter = open.stream().filter(waitsForRow).findAny().orElseThrow();
            Transaction blocker =
                    open.stream().filter(waitsForRow.negate()).findAny().orElseThrow();

            assertThat(waiter.statement()).isEqualTo("SELECT * FROM account WHERE id = ? FOR UPDATE");
            assertThat(waiter.waitsFor().lock()).isEqualTo("row 1 of table account");
            assertThat(waiter.waitsFor().blockers()).containsExactly(blocker.id());
            assertThat(blocker.lockingStatement()).isEqualTo("UPDATE account SET balance = ? WHERE id = ?");
            assertThat(metric("row_lock_waiting")).isOne();

            assertThat(first.ask("DELETE FROM account WHERE id = 2"))
                    .contains("deadlock", waiter.id().toString(), blocker.id().toString());
            awaitReport(report -> report.rowLocks().waits().count() == 1);
            assertThat(metric("deadlocks_total")).isOne();
            assertThat(metric("row_lock_wait_seconds_count")).isOne();
            assertThat(metric("row_lock_escalations_total")).isZero();
        }
    }

    @Test
    void showsWhoHoldsTheLockWithoutTheValuesOfItsStatement() throws IOException {
        try (NcClient holder = begin("", "UPDATE account SET balance = 'secret' WHERE id = 1")) {
            TransactionReport report = awaitReport(now -> now.open().get(0).idleMillis() > 0);

            assertThat(report.leaderId()).isEqualTo(leader);
            assertThat(report.open()).containsExactly(report.holder());
            assertThat(report.holder())
                    .returns("anybody from 127.0.0.1", Transaction::client)
                    .returns(follower, Transaction::nodeId)
                    .returns(Mode.DEFAULT, Transaction::mode)
                    .returns(State.IDLE, Transaction::state)
                    .returns("UPDATE account SET balance = ? WHERE id = ?", Transaction::firstStatement);
            assertThat(metric("lock_held_seconds")).isPositive();

            holder.ask("COMMIT");
            assertThat(report().holder()).isNull();
            assertThat(metric("lock_held_seconds")).isZero();
        }
    }

    @Test
    void countsEveryKindOfWriterThatWaitsForTheHolder() throws IOException {
        String write = "UPDATE account SET balance = balance + 1";
        try (NcClient committing = begin("CONCURRENT", write);
                NcClient alsoCommitting = begin("CONCURRENT", write);
                NcClient concurrent = begin("CONCURRENT", write);
                NcClient holder = begin("IMMEDIATE", write);
                NcClient immediate = cluster.nc(leader);
                NcClient plain = cluster.nc(leader)) {
            long waitsBefore = report().lockWaits().count();
            committing.type("COMMIT");
            alsoCommitting.type("COMMIT");
            concurrent.type(write + "; COMMIT");
            immediate.type("BEGIN IMMEDIATE; COMMIT");
            plain.type(write);

            List<State> states = List.of(State.COMMITTING, State.COMMITTING, State.WAITING, State.IDLE, State.WAITING);
            awaitReport(now -> now.waiting() == 5
                    && now.open().stream().map(Transaction::state).toList().equals(states));
            assertThat(metric("lock_waiting")).isEqualTo(5);

            holder.ask("COMMIT");
            TransactionReport after = awaitReport(now -> now.open().isEmpty() && now.waiting() == 0);
            assertThat(after.lockWaits().count()).isEqualTo(waitsBefore + 2);
            assertThat(after.groups().largest()).isGreaterThanOrEqualTo(2);
            assertThat(metric("lock_wait_max_seconds")).isPositive();
            assertThat(metric("commit_group_members_total")).isGreaterThan(metric("commit_groups_total"));
        }
    }

    @Test
    void endingTheHolderLetsOthersWriteAndGivesItsClientARetryableError() throws Exception {
        String url = "jdbc:lightraft://127.0.0.1:" + cluster.files.http(follower) + "/";
        try (Connection holder = new Driver().connect(url, new Properties());
                Statement statement = holder.createStatement();
                NcClient waiting = cluster.nc(leader)) {
            holder.setAutoCommit(false);
            statement.executeUpdate("UPDATE account SET balance = 0");
            waiting.type("UPDATE account SET balance = balance + 1");
            UUID id = awaitReport(now -> now.waiting() == 1).open().get(0).id();

            assertThat(end(id).status()).isEqualTo(200);

            assertThat(waiting.answer()).contains("2 rows affected");
            assertThatExceptionOfType(SQLTransactionRollbackException.class)
                    .isThrownBy(holder::commit)
                    .withMessageContaining(ENDED);
            assertThat(cluster.http(leader).rows("SELECT balance FROM account")).containsExactly("101", "101");
            assertThat(end(id).status()).isEqualTo(404);
        }
    }

    @Test
    void endsAConcurrentTransaction() throws IOException {
        try (NcClient client = begin("CONCURRENT", "UPDATE account SET balance = 0")) {
            assertThat(report().holder()).isNull();
            Transaction open = report().open().get(0);
            assertThat(open.mode()).isEqualTo(Mode.CONCURRENT);

            end(open.id());

            assertThat(client.ask("COMMIT")).contains(ENDED);
            assertThat(cluster.http(leader).rows("SELECT balance FROM account")).containsExactly("100", "100");
        }
    }

    @Test
    void endingATransactionInterruptsItsStatement() throws IOException {
        try (NcClient client = begin("IMMEDIATE", "SELECT 1")) {
            client.type("WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT count(*) FROM n");

            end(awaitReport(now -> now.open().get(0).state() == State.RUNNING)
                    .open()
                    .get(0)
                    .id());

            assertThat(client.answer()).contains(ENDED);
        }
    }

    @Test
    void aTransactionThatIsCommittingCannotBeEnded() throws IOException {
        try (NcClient committing = begin("CONCURRENT", "UPDATE account SET balance = 7");
                NcClient holder = begin("IMMEDIATE", "SELECT 1")) {
            committing.type("COMMIT");
            TransactionReport report = awaitReport(now -> now.open().get(0).state() == State.COMMITTING);

            HttpSql.Reply refusal = end(report.open().get(0).id());

            assertThat(refusal.status()).isEqualTo(409);
            assertThat(refusal.text()).contains("already committing");
            holder.ask("ROLLBACK");
            committing.answer();
            assertThat(cluster.http(leader).rows("SELECT balance FROM account")).containsExactly("7", "7");
        }
    }

    @Test
    void unknownAndMalformedIdsAreRefused() throws IOException {
        assertThat(end(UUID.randomUUID()).text()).contains("404", "is not open");
        assertThat(end("1-2-3-4-5").text()).contains("400", "invalid transaction id");
    }

    @Test
    void countsConflictsOfBothModesByStatement() throws IOException {
        loseAnUpdate("CONCURRENT", "SELECT balance FROM account WHERE id = 1");
        loseAnUpdate("DEFERRED", "SELECT balance FROM account WHERE id = 2");

        StatementConflicts first = report().conflicts().statements().get(0);
        assertThat(first.sql()).isEqualTo("SELECT balance FROM account WHERE id = ?");
        assertThat(first.count()).isEqualTo(2);
        assertThat(metric("statement_conflicts_total{statement=\"" + first.id() + "\"}"))
                .isEqualTo(2);
        assertThat(metric("conflicts_total"))
                .isEqualTo((double) report().conflicts().count());
    }

    /** Runs last, as it uses up the metric's labels. */
    @Test
    @Order(Integer.MAX_VALUE)
    void theMetricOfConflictsHasABoundedNumberOfSeries() throws IOException {
        for (int i = 0; i <= ConflictCounts.MAX_STATEMENTS; i++) {
            loseAnUpdate("CONCURRENT", "SELECT balance AS b" + i + " FROM account");
        }

        assertThat(metrics("statement_conflicts_total")).hasSize(ConflictCounts.MAX_STATEMENTS + 1);
        assertThat(metric("statement_conflicts_total{statement=\"other\"}")).isPositive();
    }

    @Test
    void theOpenApiDocumentDescribesEachField() throws IOException {
        loseAnUpdate("CONCURRENT", "SELECT sum(balance) FROM account");
        try (NcClient holder = begin("IMMEDIATE", "SELECT 1")) {
            HttpSql http = cluster.http(follower);
            new OpenApiDocument(http.get("/openapi.yaml").text())
                    .operations("/admin/transactions")
                    .get(0)
                    .assertTells(
                            200,
                            "application/json",
                            http.get("/admin/transactions").text());
            holder.ask("ROLLBACK");
        }
    }
}
