package io.lightraft.app.start;

import io.lightraft.app.config.ClusterConfig;
import io.lightraft.app.config.DriverConfig;
import io.lightraft.app.config.FileErrors;
import io.lightraft.app.config.NodeConfig;
import io.lightraft.app.config.SecurityConfig;
import io.lightraft.app.config.StartupException;
import io.lightraft.common.HostPort;
import io.lightraft.common.PrivateFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.nio.file.AccessMode;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Checks directories and ports before anything is started, so that usual mistakes are reported at once, in one line. */
public final class Preflight {

    private Preflight() {}

    /**
     * Runs all checks.
     *
     * @param nodes the nodes that this process is about to run
     * @throws StartupException if a directory or file is not writable, a port can't be bound, or the network settings
     *     are unsafe or unusable
     */
    public static void check(ClusterConfig cluster, List<NodeConfig> nodes) {
        checkWritable("data", cluster.driver().directory(), "[driver] pathPrefix");
        // The web server needs a temporary directory, and some containers have none.
        checkWritable("temporary", Path.of(System.getProperty("java.io.tmpdir")), "-Djava.io.tmpdir=DIR");
        checkPeersAreKnown(cluster.security(), nodes);
        checkClientsLogIn(cluster.security(), nodes);
        checkPeersCanConnect(cluster, nodes);
        try {
            checkPorts(nodes);
        } catch (StartupException unusable) {
            nodes.forEach(node -> NodeOrder.checkFile(cluster, node)); // the ports may be another node's
            throw unusable;
        }
        nodes.forEach(node -> checkOwnFiles(cluster.driver(), node.index()));
    }

    private static void checkPeersAreKnown(SecurityConfig security, List<NodeConfig> nodes) {
        if (security.peerTls() != null || security.secretFile() != null || security.insecurePeers()) {
            return;
        }
        for (NodeConfig node : nodes) {
            if (!node.rpc().isLoopback()) {
                throw new StartupException("other machines can reach the rpc port of node " + node.index() + " ("
                        + node.rpc()
                        + ") without authentication, and could change all data. Put a file with a long"
                        + " secret on each node and set it in lightraft.toml: [cluster] secretFile = \"cluster.secret\". Or give"
                        + " the nodes certificates in [peerTls], or set [cluster] insecurePeers = true if"
                        + " the whole network is trusted");
            }
        }
    }

    private static void checkClientsLogIn(SecurityConfig security, List<NodeConfig> nodes) {
        if (security.adminPasswordFile() != null || security.insecureClients()) {
            return;
        }
        for (NodeConfig node : nodes) {
            if (!node.client().isLoopback() || !node.http().isLoopback()) {
                throw new StartupException(
                        "other machines can reach node " + node.index() + " (nc " + node.client()
                                + ", http " + node.http()
                                + ") without logging in. Put a password in a file and set it in lightraft.toml:"
                                + " [cluster] adminPasswordFile = \"admin.password\". Or set [cluster] insecureClients = true if everyone on the network may read and change all data");
            }
        }
    }

    /**
     * Refuses an rpc host name that resolves to a loopback address here, where peers couldn't reach it. Debian's
     * installer puts such a line for the machine's own name into /etc/hosts.
     */
    private static void checkPeersCanConnect(ClusterConfig cluster, List<NodeConfig> nodes) {
        for (NodeConfig node : nodes) {
            HostPort rpc = node.rpc();
            InetAddress address = resolve(rpc);
            if (!rpc.isLoopback()
                    && address != null
                    && isLoopback(address)
                    && !cluster.nodes().stream().allMatch(other -> isLoopback(resolve(other.advertisedRpc())))) {
                throw new StartupException(
                        rpc.host() + " (rpc of node " + node.index() + ") resolves to " + address.getHostAddress()
                                + ", a loopback address that other machines cannot reach. Map the name to this"
                                + " machine's real address in /etc/hosts, or use that address in lightraft.toml");
            }
        }
    }

    private static @Nullable InetAddress resolve(HostPort endpoint) {
        return new InetSocketAddress(endpoint.host(), endpoint.port()).getAddress();
    }

    private static boolean isLoopback(@Nullable InetAddress address) {
        return address != null && address.isLoopbackAddress();
    }

    /** Checks that all ports are free. Holds each one until all are checked, so that two nodes can't share a port. */
    static void checkPorts(List<NodeConfig> nodes) {
        List<ServerSocket> held = new ArrayList<>();
        try {
            for (NodeConfig node : nodes) {
                held.add(listen(node.client(), "nc of node " + node.index()));
                held.add(listen(node.rpc(), "rpc of node " + node.index()));
                held.add(listen(node.http(), "http of node " + node.index()));
            }
        } finally {
            held.forEach(Preflight::release);
        }
    }

    /**
     * Checks that a port is free.
     *
     * @param user what the port is for, for the error message
     */
    public static void checkPort(HostPort endpoint, String user) {
        release(listen(endpoint, user));
    }

    private static ServerSocket listen(HostPort endpoint, String user) {
        ServerSocket socket = null;
        try {
            InetAddress address = InetAddress.getByName(endpoint.host());
            socket = new ServerSocket();
            // Like the real servers: connections of an earlier run may still be in TIME_WAIT.
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(address, endpoint.port()));
            return socket;
        } catch (UnknownHostException e) {
            throw new StartupException("the address " + endpoint.host() + " (" + user + ") can't be resolved");
        } catch (IOException e) {
            if (socket != null) {
                release(socket);
            }
            throw new StartupException(reason(endpoint, user, String.valueOf(e.getMessage())));
        }
    }

    private static String reason(HostPort endpoint, String user, String message) {
        String lower = message.toLowerCase(Locale.ROOT);
        String port = "port " + endpoint.port() + " on " + endpoint.host();
        if (lower.contains("in use")) {
            return port + " is in use (" + user + "); stop the process that uses it, or give the node another port";
        }
        if (lower.contains("cannot assign") || lower.contains("can't assign")) {
            return endpoint.host() + " (" + user + ") is not an address of this machine";
        }
        return "cannot listen on " + port + " (" + user + "): " + message;
    }

    private static void release(ServerSocket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new StartupException("cannot release a port after checking that it is free: " + e.getMessage());
        }
    }

    /**
     * Checks that the node can write to all its files. SQLite opens a read-only file without complaint, so the node
     * would otherwise fail in the middle of its first write.
     */
    public static void checkOwnFiles(DriverConfig driver, int node) {
        try {
            for (Path file : driver.existing(node)) {
                checkWritableIfExists(file);
            }
        } catch (IOException e) {
            throw new StartupException("node " + node + " can't write to its data: " + FileErrors.reason(e)
                    + ". The user who runs the node must own all of its files: chown -R USER " + driver.directory());
        }
    }

    private static void checkWritableIfExists(Path file) throws IOException {
        try {
            file.getFileSystem().provider().checkAccess(file, AccessMode.WRITE);
        } catch (NoSuchFileException deleted) {
            // Another process runs this node. The log's lock reports that.
        }
    }

    /**
     * Creates a directory if needed, and checks that it is writable.
     *
     * @param setting the setting that selects another directory, for the error message
     */
    public static void checkWritable(String use, Path directory, String setting) {
        try {
            PrivateFiles.createDirectories(directory);
            Files.delete(Files.createTempFile(directory, "lightraft-", ".probe"));
        } catch (IOException e) {
            String reason = e instanceof FileAlreadyExistsException exists
                    ? exists.getFile() + " is not a directory"
                    : FileErrors.reason(e);
            throw new StartupException("the " + use + " directory " + directory + " is not writable: " + reason
                    + "; to use another directory, change " + setting);
        }
    }
}
