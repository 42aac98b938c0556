package io.lightraft.embedded;

import io.lightraft.app.NodeOptions.Port;
import io.lightraft.app.config.BackupConfig;
import io.lightraft.app.config.ClusterConfig;
import io.lightraft.app.config.DriverConfig;
import io.lightraft.app.config.HttpConfig;
import io.lightraft.app.config.LiteralPaths;
import io.lightraft.app.config.NodeConfig;
import io.lightraft.app.config.RaftTimings;
import io.lightraft.app.config.SecurityConfig;
import io.lightraft.app.config.StartupException;
import io.lightraft.app.start.ThisMachine;
import io.lightraft.backup.store.Places;
import io.lightraft.common.HostPort;
import io.lightraft.common.HowTo;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * Turns an application's properties into the configuration of its node. Every mistake in them is a {@link
 * StartupException}.
 */
record EmbeddedCluster(ClusterConfig config, NodeConfig own, Set<Port> ports) {

    /** What messages tell an application's operator to do. An actuator takes no lists, so they go into a string. */
    static final HowTo HOW_TO = new HowTo(
            "lightraft.nodes",
            "lightraft.secret-file",
            "lightraft.admin-password-file",
            "lightraft.http.allowed-hosts",
            "lightraft.http.allowed-origins",
            "GET /actuator/raft",
            "POST /actuator/lightraft/add",
            "POST /actuator/lightraft/leader",
            "POST /actuator/lightraft/verify",
            "POST /actuator/lightraft/trust",
            "POST /actuator/lightraft/skip",
            "docs/embedded.md#without-a-majority",
            /* automaticJoin= */ "",
            /* lowerCount= */ "",
            /* listFormat= */ "\"%s\"");

    private static final String LOOPBACK = "127.0.0.1";
    private static final String ALL_ADDRESSES = "0.0.0.0";
    private static final int ANY_PORT = 0;

    /** Short timings for a single node. It has no peers to wait for, and should not delay the application's start. */
    private static final RaftTimings ALONE = new RaftTimings(50, 200, RaftTimings.DEFAULT.logEntries(), 0);

    static EmbeddedCluster of(LightraftProperties properties) {
        LiteralPaths.check("lightraft.directory", properties.directory());
        LiteralPaths.check("lightraft.secret-file", properties.secretFile());
        LiteralPaths.check("lightraft.admin-password-file", properties.adminPasswordFile());
        List<HostPort> addresses = addresses(properties.nodes());
        boolean alone = addresses.isEmpty();
        int own = ownIndex(properties, addresses);
        checkSecret(properties, addresses);
        List<HostPort> members = alone ? List.of(new HostPort(LOOPBACK, ANY_PORT)) : addresses;
        List<NodeConfig> nodes = new ArrayList<>();
        for (int i = 0; i < members.size(); i++) {
            nodes.add(node(i, members.get(i), properties));
        }

        ClusterConfig config = new ClusterConfig(
                "lightraft.nodes",
                ClusterConfig.EMBEDDED_NAME,
                nodes,
                null,
                DriverConfig.embeddedIn(properties.directory()),
                alone ? ALONE : RaftTimings.DEFAULT,
                EmbeddedLimits.of(properties.limits()),
                http(properties.http()),
                security(properties),
                backup(properties.backup()));
        return new EmbeddedCluster(config, nodes.get(own), ports(properties, alone));
    }

    private static int ownIndex(LightraftProperties properties, List<HostPort> addresses) {
        String node = nullIfBlank(properties.node());
        if (!addresses.isEmpty()) {
            return index(node, addresses, ThisMachine.find());
        }
        if (node != null && !node.equals("0")) {
            throw new StartupException(
                    "lightraft.node is set to " + node + ", but lightraft.nodes is not set. Set both or neither");
        }
        return 0;
    }

    /** An embedded node has no TLS, and no way to open its ports without a secret or password. */
    private static SecurityConfig security(LightraftProperties properties) {
        return new SecurityConfig(
                /* peerTls= */ null,
                text(properties.secretFile()),
                /* insecurePeers= */ false,
                /* clientTls= */ null,
                text(properties.adminPasswordFile()),
                /* insecureClients= */ false);
    }

    private static HttpConfig http(LightraftProperties.@Nullable Http given) {
        if (given == null) {
            return HttpConfig.DEFAULT;
        }
        for (String host : given.allowedHosts()) {
            if (!HostPort.isHost(host)) {
                throw new StartupException(
                        HOW_TO.hostsSetting() + " has \"" + host + "\"; expected a host name without scheme or port");
            }
        }
        for (String origin : given.allowedOrigins()) {
            if (!HttpConfig.isOrigin(origin)) {
                throw new StartupException(HOW_TO.originsSetting() + " has \"" + origin
                        + "\"; an origin must be in lower case and have no path, such as https://app.example");
            }
        }
        return new HttpConfig(given.allowedOrigins(), given.allowedHosts());
    }

    private static @Nullable BackupConfig backup(LightraftProperties.@Nullable Backup backup) {
        if (backup == null) {
            return null;
        }
        if (backup.to() == null) {
            throw new StartupException(
                    "lightraft.backup.to is not set, but other lightraft.backup properties are. Set it"
                            + " to a folder or s3://BUCKET/PREFIX, or to an empty value for no backup");
        }
        if (backup.to().isBlank()) {
            return null;
        }
        LiteralPaths.check("lightraft.backup.to", backup.to());
        LiteralPaths.check("lightraft.backup.key-file", backup.keyFile());
        checkRange("lightraft.backup.interval-seconds", backup.intervalSeconds(), 1, BackupConfig.MAX_INTERVAL_SECONDS);
        checkRange("lightraft.backup.keep-days", backup.keepDays(), 0, BackupConfig.MAX_KEEP_DAYS);
        BackupConfig config = new BackupConfig(
                backup.to(),
                nullIfBlank(backup.endpoint()),
                nullIfBlank(backup.region()),
                backup.intervalSeconds(),
                backup.keepDays(),
                text(backup.keyFile()),
                backup.instanceRole(),
                backup.virtualHosted());
        try {
            Places.openLate(config.place()).close(); // checks the settings, and that S3 has its libraries
        } catch (IOException e) {
            throw new StartupException("lightraft.backup can't be used: " + e.getMessage());
        }
        return config;
    }

    static void checkRange(String name, long value, int min, int max) {
        if (value < min || value > max) {
            throw new StartupException(name + " is " + value + ", but must be between " + min + " and " + max);
        }
    }

    private static Set<Port> ports(LightraftProperties properties, boolean alone) {
        Set<Port> ports = EnumSet.noneOf(Port.class);
        if (!alone) {
            ports.add(Port.RPC);
        }
        if (properties.httpPort() != null) {
            ports.add(Port.HTTP);
        } else if (properties.console()) {
            throw new StartupException(
                    "lightraft.console is true, but the console has no port. Set one, such as lightraft.http-port=4001");
        }
        if (properties.ncPort() != null) {
            ports.add(Port.NC);
        }
        return ports;
    }

    private static @Nullable String nullIfBlank(@Nullable String value) {
        return StringUtils.hasText(value) ? value : null;
    }

    private static @Nullable String text(@Nullable Path file) {
        return file == null ? null : file.toString();
    }

    private static List<HostPort> addresses(List<String> nodes) {
        List<HostPort> addresses = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        for (String node : nodes) {
            try {
                addresses.add(HostPort.parse(node.strip()));
            } catch (IllegalArgumentException e) {
                throw new StartupException("lightraft.nodes: \"" + node + "\" " + e.getMessage());
            }
            if (!seen.add(HostPort.canonical(node.strip()))) {
                throw new StartupException(
                        "lightraft.nodes lists " + node + " twice. Each instance needs its own address");
            }
        }
        return addresses;
    }

    static int index(@Nullable String node, List<HostPort> addresses, ThisMachine machine) {
        String known = "lightraft.nodes has " + addresses;
        if (node != null && node.matches("\\d{1,9}")) {
            int index = Integer.parseInt(node);
            if (index >= addresses.size()) {
                throw new StartupException(
                        "lightraft.node is " + index + ", which is out of range (it counts from 0): " + known);
            }
            return index;
        }
        ThisMachine wanted = node == null ? machine : new ThisMachine(node, machine.addresses());
        List<HostPort> named = addresses.stream()
                .filter(address -> wanted.isCalled(address.host()))
                .toList();
        if (named.size() != 1) {
            throw new StartupException("can't determine which entry of lightraft.nodes is this instance. "
                    + (named.isEmpty() ? "None" : "More than one") + " is named " + wanted.name() + ", and " + known
                    + ". Set lightraft.node to this instance's index in the list, starting at 0");
        }
        return addresses.indexOf(named.get(0));
    }

    private static void checkSecret(LightraftProperties properties, List<HostPort> addresses) {
        if (properties.secretFile() == null && !addresses.stream().allMatch(HostPort::isLoopback)) {
            throw new StartupException(
                    "a secret is required: other machines can reach the ports of lightraft.nodes, and could"
                            + " change all data. Put the same long secret into a file on every instance, and set"
                            + " lightraft.secret-file=/path/to/secret");
        }
    }

    private static NodeConfig node(int index, HostPort address, LightraftProperties properties) {
        // Listen on all addresses: the machine may not be able to resolve its own name yet, as in a new pod.
        HostPort rpc = new HostPort(address.isLoopback() ? address.host() : ALL_ADDRESSES, address.port());
        HostPort http = listenAddress(properties, properties.httpPort(), "lightraft.http-port");
        HostPort advertisedHttp = new HostPort(http.isWildcard() ? address.host() : http.host(), http.port());
        return new NodeConfig(
                index,
                listenAddress(properties, properties.ncPort(), "lightraft.nc-port"),
                rpc,
                http,
                address,
                advertisedHttp);
    }

    private static HostPort listenAddress(LightraftProperties properties, @Nullable Integer port, String name) {
        if (port == null) {
            return new HostPort(LOOPBACK, ANY_PORT);
        }
        if (port < ANY_PORT || port > HostPort.MAX_PORT) {
            throw new StartupException(
                    name + " is " + port + ", but a port must be between 1 and " + HostPort.MAX_PORT);
        }
        boolean hasPassword = properties.adminPasswordFile() != null;
        return new HostPort(hasPassword ? ALL_ADDRESSES : LOOPBACK, port);
    }
}
