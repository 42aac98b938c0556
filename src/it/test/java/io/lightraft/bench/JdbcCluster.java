package io.lightraft.bench;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Three running database servers on this machine, used through JDBC. */
interface JdbcCluster extends AutoCloseable {

    Connection connect() throws SQLException;

    /** Returns the servers' processes, other than this one. */
    default Stream<ProcessHandle> processes() {
        return ProcessHandle.current().children();
    }

    @Override
    void close() throws IOException;

    /** Starts three Lightraft servers, for a driver with these options in its URL. */
    static JdbcCluster lightraft(String options) throws Exception {
        LightraftCluster nodes = LightraftCluster.byScript();
        nodes.start();
        new io.lightraft.jdbc.Driver(); // loading the class registers the driver
        String url = IntStream.range(0, MeasuredCluster.NODES)
                .mapToObj(nodes::address)
                .collect(Collectors.joining(",", "jdbc:lightraft://", "/?" + options));
        return new JdbcCluster() {
            @Override
            public Connection connect() throws SQLException {
                return DriverManager.getConnection(url);
            }

            @Override
            public void close() throws IOException {
                nodes.close();
            }
        };
    }
}
