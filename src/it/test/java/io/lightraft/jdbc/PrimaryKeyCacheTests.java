package io.lightraft.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** The driver looks up a table's primary key once, and again after a schema change. */
@Isolated("a schema change on any cluster empties the cache")
class PrimaryKeyCacheTests extends StatementFixture {

    @Test
    void followsSchemaChangesOfOtherConnections() throws SQLException {
        statement.execute("CREATE TABLE t(id INTEGER PRIMARY KEY)");
        assertThat(keys("INSERT INTO t VALUES(5)")).isEqualTo("5");
        try (Connection other = node.connect()) {
            other.setAutoCommit(false);
            other.createStatement().execute("DROP TABLE t; CREATE TABLE t(id BIGINT PRIMARY KEY)");
            assertThat(firstRow("SELECT id FROM t").getMetaData().isAutoIncrement(1))
                    .isTrue();
            other.commit();
        }

        assertThat(keys("INSERT INTO t VALUES(70)")).isEqualTo("70");
    }

    @Test
    void concurrentInsertsKeepTheirReservedRowidsAndNeedNoFurtherLookup() throws Exception {
        statement.execute("CREATE TABLE t(id INTEGER PRIMARY KEY, v)");
        try (LossyProxy proxy = new LossyProxy(node.url);
                Connection first = DriverManager.getConnection(proxy.url() + "?types=sqlite&begin=concurrent");
                Connection second = DriverManager.getConnection(proxy.url() + "?types=sqlite&begin=concurrent")) {
            List<String> keys = new ArrayList<>();
            for (Connection writer : List.of(first, second, first)) {
                writer.setAutoCommit(false);
                Statement insert = writer.createStatement();
                insert.execute("SELECT 1");
                // On one thread the driver would release a write lock, and hide that one was taken.
                FutureTask<Integer> write = new FutureTask<>(
                        () -> insert.executeUpdate("INSERT INTO t(v) VALUES(0)", Statement.RETURN_GENERATED_KEYS));
                new Thread(write).start();
                assertThat(write.get()).isOne();
                keys.add(text(insert.getGeneratedKeys()));
                proxy.loses = "pragma_"; // another lookup would end its transaction
            }
            second.commit();
            first.commit();

            assertThat(keys).containsExactly("1", "2", "3");
        }
    }
}
