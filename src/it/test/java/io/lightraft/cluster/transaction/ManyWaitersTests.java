package io.lightraft.cluster.transaction;

import static io.lightraft.cluster.fixture.LocalCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.cluster.fixture.HttpSql;
import io.lightraft.jdbc.OneNode;
import io.lightraft.server.ClientWatch;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** However many clients wait for a row, its holder can commit. */
@Tag("thorough")
@Timeout(180)
@Isolated("its thousand threads miss their deadlines beside tests that start other JVMs")
class ManyWaitersTests {

    private static final String INCREMENT = "UPDATE t SET n = n + 1 WHERE id = 1";
    private static final int ADMITTED_WRITES = ClientWatch.MAX_REQUESTS;
    private static final int WRITES_WITH_A_SLOT = 256 + 512;
    private static final int TRANSACTIONS = 200;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private HttpSql http;
    private OneNode node;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        node = new OneNode(directory);
        http = new HttpSql(URI.create(node.url.substring("jdbc:".length())).getPort());
    }

    @AfterEach
    void stop() {
        threads.shutdownNow();
        node.close();
    }

    @Test
    void theHolderCommitsAlthoughOpenTransactionsBeganToWaitOnAFullNode() throws Exception {
        List<Future<?>> waiters = new ArrayList<>();
        try (Connection holder = connect()) {
            run(holder, "CREATE TABLE t(id INTEGER PRIMARY KEY, n); INSERT INTO t VALUES(1, 0)");
            holder.setAutoCommit(false);
            run(holder, INCREMENT);
            List<Connection> transactions = new ArrayList<>();
            for (int i = 0; i < TRANSACTIONS; i++) {
                Connection transaction = connect();
                transaction.setAutoCommit(false);
                run(transaction, "INSERT INTO t(n) VALUES(0)");
                transactions.add(transaction);
            }
            for (int i = 0; i < ADMITTED_WRITES; i++) {
                waiters.add(incrementAndClose(connect()));
            }
            soon().until(() -> waitingForRows() == WRITES_WITH_A_SLOT);
            transactions.forEach(transaction -> waiters.add(incrementAndClose(transaction)));
            soon().until(() -> waitingForRows() == WRITES_WITH_A_SLOT + TRANSACTIONS);

            holder.commit();
        }

        for (Future<?> waiter : waiters) {
            waiter.get();
        }
        assertThat(http.get("/db/query?q=SELECT+sum(n)+FROM+t").text()).contains("[[" + (waiters.size() + 1) + "]]");
    }

    private Future<?> incrementAndClose(Connection connection) {
        return threads.submit(() -> {
            try (connection) {
                run(connection, INCREMENT);
                connection.setAutoCommit(true); // commits
                return null;
            }
        });
    }

    private int waitingForRows() throws Exception {
        return http.get("/admin/transactions").json().at("/rowLocks/waiting").asInt();
    }

    private Connection connect() throws SQLException {
        return node.connect("?isolation=read-committed&socketTimeout=150s");
    }

    private static void run(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
