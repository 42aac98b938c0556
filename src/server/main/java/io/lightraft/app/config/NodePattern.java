package io.lightraft.app.config;

import io.lightraft.common.HostPort;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Describes many nodes at once whose host names differ only by a number, as in a StatefulSet. It also covers nodes that
 * are added to the cluster later.
 *
 * @param host the host name of each node, with {@value #NUMBER} in place of the node's index
 * @param client the bind address for nc on every node; {@code rpc} and {@code http} likewise
 * @param voters nodes from this index on join as read replicas
 */
public record NodePattern(String host, HostPort client, HostPort rpc, HostPort http, int voters) {

    static final String NUMBER = "%d";

    /** The highest number of nodes, so that each index has one or two digits. */
    static final int MAX_NODES = 100;

    static String host(String pattern, int index) {
        return pattern.replace(NUMBER, Integer.toString(index));
    }

    public boolean isReadReplica(int index) {
        return index >= voters;
    }

    NodeConfig node(int index) {
        String name = host(host, index);
        return new NodeConfig(
                index, client, rpc, http, new HostPort(name, rpc.port()), new HostPort(name, http.port()));
    }

    /**
     * Returns the node that runs on a machine, or null if the machine's name doesn't match the pattern.
     *
     * @param machine the full host name, or the part before the first dot
     */
    public @Nullable NodeConfig ofMachine(String machine) {
        String name = machine.toLowerCase(Locale.ROOT);
        String digits = digits(name, host.toLowerCase(Locale.ROOT));
        if (digits == null) {
            digits = digits(firstLabel(name), firstLabel(host.toLowerCase(Locale.ROOT)));
        }
        return digits == null ? null : node(Integer.parseInt(digits));
    }

    /** Returns the digits that a name has in place of the pattern's number, or null if the name doesn't match. */
    private static @Nullable String digits(String name, String pattern) {
        int at = pattern.indexOf(NUMBER);
        String end = at < 0 ? "" : pattern.substring(at + NUMBER.length());
        if (at < 0 || !name.startsWith(pattern.substring(0, at)) || !name.endsWith(end)) {
            return null;
        }
        String digits = name.substring(at, Math.max(at, name.length() - end.length()));
        return digits.matches("[0-9]|[1-9][0-9]") ? digits : null;
    }

    /** Returns a host name up to its first dot. */
    public static String firstLabel(String name) {
        int dot = name.indexOf('.');
        return dot < 0 ? name : name.substring(0, dot);
    }
}
