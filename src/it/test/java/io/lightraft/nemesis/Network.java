package io.lightraft.nemesis;

import java.io.IOException;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A network namespace for each node, all on one bridge to which this process is connected too. This class controls the
 * nodes' neighbour tables. If a node has a wrong hardware address for another, its packets to that node are silently
 * lost, as on a bad wire, while the other direction still works.
 *
 * <p>All names contain this process's id. {@link #close} removes everything. If the process is killed first, the next
 * network removes the leftovers.
 */
public final class Network implements AutoCloseable {

    /** The lock that a test must hold while it has a network, as a process can have only one. */
    public static final String LOCK = "network namespaces";

    private static final String PREFIX = "lightraft-";
    private static final Pattern NAMESPACE = Pattern.compile(PREFIX + "(\\d+)-\\d+\\b.*");
    private static final Pattern LINK = Pattern.compile("lr(\\d+)[bn]\\d*(@.*)?");
    /** A hardware address that nobody has. Packets sent to it are lost. */
    public static final String NOBODY = "02:00:00:00:ff:fe";

    /** The address range that RFC 2544 reserves for network tests. */
    private static final String SUBNETS = "198.18.";

    private static final int ME = 254;

    private final long pid = ProcessHandle.current().pid();
    private final int nodes;
    private final String subnet;
    private final int[][] cuts;

    /**
     * Creates the namespaces and the bridge.
     *
     * @throws IOException with the reason, if namespaces can't be created here
     */
    public Network(int nodes) throws IOException {
        this.nodes = nodes;
        cuts = new int[nodes][nodes];
        removeLeftovers();
        subnet = freeSubnet();
        try {
            create();
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    private void create() throws IOException {
        Shell.run("ip", "link", "add", bridge(), "type", "bridge");
        Shell.run("ip", "address", "add", subnet + ME + "/24", "dev", bridge());
        Shell.run("ip", "link", "set", bridge(), "up");
        for (int node = 0; node < nodes; node++) {
            String name = namespace(node);
            Shell.run("ip", "netns", "add", name);
            Shell.run("ip", "link", "add", link(node), "type", "veth", "peer", "name", "e0", "netns", name);
            Shell.run("ip", "link", "set", link(node), "master", bridge(), "up");
            Shell.run("ip", "-n", name, "link", "set", "e0", "address", hardware(node));
            Shell.run("ip", "-n", name, "address", "add", address(node) + "/24", "dev", "e0");
            Shell.run("ip", "-n", name, "link", "set", "lo", "up");
            Shell.run("ip", "-n", name, "link", "set", "e0", "up");
        }
        for (int from = 0; from < nodes; from++) {
            for (int to = 0; to < nodes; to++) {
                if (from != to) {
                    neighbour(from, to, hardware(to));
                }
            }
        }
    }

    public String address(int node) {
        return subnet + (node + 1);
    }

    public String namespace(int node) {
        return PREFIX + pid + "-" + node;
    }

    /** Drops the packets from one node to the other, until {@link #mend} has been called as often as this method. */
    void cut(int from, int to) throws IOException {
        if (cuts[from][to]++ == 0) {
            neighbour(from, to, NOBODY);
        }
    }

    void mend(int from, int to) throws IOException {
        if (--cuts[from][to] == 0) {
            neighbour(from, to, hardware(to));
        }
    }

    /** Disconnects the node, so that neither other nodes nor clients reach it. */
    void unplug(int node) throws IOException {
        Shell.run("ip", "link", "set", link(node), "down");
    }

    void plug(int node) throws IOException {
        Shell.run("ip", "link", "set", link(node), "up");
    }

    /** Limits the node's bandwidth in both directions. Packets that wait too long are dropped. */
    void slow(int node, String rate, String latency) throws IOException {
        String[] filter = {"root", "tbf", "rate", rate, "burst", "4kb", "latency", latency};
        Shell.run(concat(new String[] {"tc", "qdisc", "replace", "dev", link(node)}, filter));
        Shell.run(concat(new String[] {"tc", "-n", namespace(node), "qdisc", "replace", "dev", "e0"}, filter));
    }

    void fast(int node) throws IOException {
        Shell.run("tc", "qdisc", "delete", "dev", link(node), "root");
        Shell.run("tc", "-n", namespace(node), "qdisc", "delete", "dev", "e0", "root");
    }

    /** Removes the network, and ends any process still running in its namespaces. */
    @Override
    public void close() {
        for (int node = 0; node < nodes; node++) {
            removeNamespace(namespace(node));
            Shell.attempt("ip", "link", "delete", link(node));
        }
        Shell.attempt("ip", "link", "delete", bridge());
    }

    private void neighbour(int from, int to, String hardware) throws IOException {
        Shell.run(
                "ip",
                "-n",
                namespace(from),
                "neighbour",
                "replace",
                address(to),
                "lladdr",
                hardware,
                "dev",
                "e0",
                "nud",
                "permanent");
    }

    public String bridge() {
        return "lr" + pid + "b";
    }

    private String link(int node) {
        return "lr" + pid + "n" + node;
    }

    public static String hardware(int node) {
        return "02:00:00:00:00:0" + (node + 1);
    }

    private static String freeSubnet() throws SocketException {
        List<String> taken = NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .map(address -> address.getHostAddress())
                .toList();
        for (int third = (int) (ProcessHandle.current().pid() % 250); ; third++) {
            String subnet = SUBNETS + third % 250 + ".";
            if (taken.stream().noneMatch(address -> address.startsWith(subnet))) {
                return subnet;
            }
        }
    }

    private static void removeLeftovers() throws IOException {
        for (String line : Shell.lines("ip", "netns", "list")) {
            if (isLeftover(NAMESPACE.matcher(line))) {
                removeNamespace(line.split(" ")[0]);
            }
        }
        for (String line : Shell.lines("ip", "-brief", "link", "show")) {
            if (isLeftover(LINK.matcher(line.split(" ")[0]))) {
                Shell.attempt("ip", "link", "delete", line.split("[@ ]")[0]);
            }
        }
    }

    private static boolean isLeftover(Matcher name) {
        return name.matches() && ProcessHandle.of(Long.parseLong(name.group(1))).isEmpty();
    }

    private static void removeNamespace(String name) {
        List<ProcessHandle> processes = new ArrayList<>();
        try {
            for (String process : Shell.lines("ip", "netns", "pids", name)) {
                Optional<ProcessHandle> handle = ProcessHandle.of(Long.parseLong(process.strip()));
                handle.ifPresent(processes::add);
            }
        } catch (IOException noSuchNamespace) {
            return;
        }
        processes.forEach(ProcessHandle::destroyForcibly);
        Shell.attempt("ip", "netns", "delete", name);
    }

    private static String[] concat(String[] first, String[] second) {
        List<String> all = new ArrayList<>(List.of(first));
        all.addAll(List.of(second));
        return all.toArray(String[]::new);
    }
}
