package io.lightraft.jdbc;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An error that a timeout causes names its setting and its length. */
@Tag("timing")
class TimeoutNamesTests {

    private static final String OPTION = "?compatibility=postgresql-15";
    private static final String WAITING = "UPDATE t SET n = 2";
    private static final String ENDLESS =
            "WITH RECURSIVE c(n) AS (SELECT 1 UNION ALL SELECT n FROM c) SELECT count(*) FROM c";

    @ParameterizedTest
    @ValueSource(strings = {WAITING, ENDLESS})
    void aStatementNamesTheLimitThatEndedIt(String sql) throws SQLException {
        try (OneNode node = OneNode.shared();
                Connection holder = node.connect(OPTION);
                Connection connection = node.connect(OPTION);
                Statement held = holder.createStatement();
                Statement statement = connection.createStatement()) {
            held.execute("CREATE TABLE t(n int); INSERT INTO t VALUES (0)");
            holder.setAutoCommit(false);
            held.execute("UPDATE t SET n = 1");

            connection.setNetworkTimeout(Runnable::run, 1500);
            assertThatThrownBy(() -> statement.execute(sql)).hasMessageContaining("socketTimeout of 1500 ms");
            statement.setQueryTimeout(1);
            assertThatThrownBy(() -> statement.execute(sql)).hasMessageContaining("the query timeout of 1000 ms");
            statement.execute("SET statement_timeout = 500");
            assertThatThrownBy(() -> statement.execute(sql)).hasMessageContaining("statement_timeout of 500 ms");
        }
    }

    @Test
    void aConnectionToASilentServerNamesTheShorterLimit() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            String url = "jdbc:lightraft://127.0.0.1:" + silent.getLocalPort() + "/?";

            assertThatThrownBy(() -> DriverManager.getConnection(url + "connectTimeout=200"))
                    .hasMessageContaining("connectTimeout of 200 ms");
            assertThatThrownBy(() -> DriverManager.getConnection(url + "socketTimeout=200"))
                    .hasMessageContaining("socketTimeout of 200 ms");
        }
    }
}
