package io.lightraft.app.config;

import io.lightraft.cluster.Ports;
import java.util.Iterator;
import java.util.List;

/** A lightraft.toml whose ports are free at this moment. */
public final class TestCluster {

    private TestCluster() {}

    public static ClusterConfig of(int nodes) {
        return ConfigFile.parse("lightraft.toml", toml(nodes));
    }

    public static String toml(int nodes) {
        Iterator<Integer> ports = Ports.free(3 * nodes).iterator();
        StringBuilder toml = new StringBuilder("[cluster]\nname = \"test\"\n");
        for (int i = 0; i < nodes; i++) {
            toml.append("[[nodes]]\n");
            for (String kind : List.of("client", "rpc", "http")) {
                toml.append(kind + "BindPort = " + ports.next() + "\n");
            }
        }
        return toml.append("[driver]\nname = \"sqlite\"\npathPrefix = \"data/test\"\n")
                .toString();
    }
}
