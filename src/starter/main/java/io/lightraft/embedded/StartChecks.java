package io.lightraft.embedded;

import io.lightraft.app.NodeOptions.Port;
import io.lightraft.app.config.DriverConfig;
import io.lightraft.app.config.NodeConfig;
import io.lightraft.app.config.StartupException;
import io.lightraft.app.start.Preflight;
import io.lightraft.app.start.StartupFailure;
import java.nio.file.Path;

/**
 * Checks folders and ports before an embedded node starts, and explains a failure in one sentence that names the property.
 */
final class StartChecks {

    private StartChecks() {}

    /** Checks folders and ports before anything is started. */
    static void check(EmbeddedCluster cluster) {
        NodeConfig own = cluster.own();
        DriverConfig driver = cluster.config().driver();
        Preflight.checkWritable("data", driver.directory(), "lightraft.directory");
        Preflight.checkOwnFiles(driver, own.index());
        if (!cluster.ports().isEmpty()) { // the web server needs a temporary folder
            Preflight.checkWritable("temporary", Path.of(System.getProperty("java.io.tmpdir")), "-Djava.io.tmpdir=DIR");
        }
        for (Port port : cluster.ports()) {
            switch (port) {
                case RPC -> Preflight.checkPort(own.rpc(), "lightraft.nodes");
                case HTTP -> Preflight.checkPort(own.http(), "lightraft.http-port");
                case NC -> Preflight.checkPort(own.client(), "lightraft.nc-port");
            }
        }
    }

    /**
     * Turns a known failure into a {@link StartupException}. An unexpected one is returned as it is, for its stack
     * trace.
     */
    static RuntimeException inWords(RuntimeException failure, EmbeddedCluster cluster) {
        StartupFailure known = StartupFailure.of(
                failure, cluster.own(), cluster.config().driver().directory());
        return known.unexpected() ? failure : new StartupException(known.line());
    }
}
