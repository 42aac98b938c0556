package io.lightraft.cli.remote;

import io.lightraft.common.HostPort;
import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.hrana.Deadline;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the node that a command talks to, and another one when that is lost. It prefers a node that is ready to one
 * that merely answers. All nodes are reached with the first one's scheme, whatever they say of themselves: a proxy may do
 * the encryption, and the login must not go without. Only {@link #current} may be called from other threads.
 */
public final class NodeFinder {

    /** The address in the URL, or those of {@code lightraft.toml}. */
    private final List<HostPort> seeds;

    private List<HostPort> members = List.of();
    private volatile NodeClient current;

    private NodeFinder(List<HostPort> seeds, NodeClient current) {
        this.seeds = seeds;
        this.current = current;
    }

    /**
     * Chooses among the addresses that the user has given. A single one isn't probed.
     *
     * @throws ConnectException if no node answers
     */
    static NodeFinder start(List<HostPort> seeds, Transport transport, @Nullable String authorization)
            throws IOException {
        NodeClient first = new NodeClient(seeds.get(0), transport, authorization);
        return new NodeFinder(seeds, seeds.size() == 1 ? first : choose(first, seeds, () -> false));
    }

    public NodeClient current() {
        return current;
    }

    /** Uses another login from now on, at every node. */
    public void logIn(String authorization) {
        current = current.as(authorization);
    }

    /** Asks the current node for the cluster's members, to have somewhere to go when it is lost. */
    public void learnMembers(Duration timeout) throws IOException {
        Call call = new Call(Deadline.in(timeout.toMillis()));
        List<HostPort> found = new ArrayList<>();
        if (current.getJson("/nodes?nonvoters&ver=2", call).get("nodes") instanceof List<?> nodes) {
            for (Object node : nodes) {
                if (node instanceof Map<?, ?> fields && fields.get("api_addr") instanceof String text) {
                    NodeUrl url = NodeUrl.parse(text, false);
                    if (url != null) {
                        found.add(seenFromHere(url.address()));
                    }
                }
            }
        }
        members = found;
    }

    /** An address that means "this machine" is that of the node's machine. */
    private HostPort seenFromHere(HostPort member) {
        boolean local = member.isWildcard() || member.host().matches("localhost|127\\.0\\.0\\.1|::1");
        return local ? new HostPort(current.address().host(), member.port()) : member;
    }

    /**
     * Moves to another node, if one answers.
     *
     * @param cancelled whether to give up the search
     * @return whether the node has changed
     */
    public boolean failOver(BooleanSupplier cancelled) {
        List<HostPort> others = new ArrayList<>();
        for (HostPort address : knownAddresses()) {
            if (!isSame(address, current.address()) && others.stream().noneMatch(other -> isSame(other, address))) {
                others.add(address);
            }
        }
        try {
            current = choose(current, others, cancelled);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * The members' addresses count only if the user has given one of them. Through a tunnel, a mapped port or a path,
     * they might lead to another cluster, which would get the login.
     */
    private List<HostPort> knownAddresses() {
        boolean direct = current.path().isEmpty()
                && members.stream().anyMatch(member -> seeds.stream().anyMatch(seed -> isSame(seed, member)));
        List<HostPort> known = new ArrayList<>(direct ? members : List.of());
        known.addAll(seeds);
        return known;
    }

    private static NodeClient choose(NodeClient template, List<HostPort> addresses, BooleanSupplier cancelled)
            throws IOException {
        NodeClient answering = null;
        IOException failure = new ConnectException();
        for (int i = 0; i < addresses.size() && !cancelled.getAsBoolean(); i++) {
            NodeClient node = template.at(addresses.get(i));
            try {
                if (node.probe() == NodeClient.State.READY) {
                    return node;
                }
                answering = answering == null ? node : answering;
            } catch (SSLException e) {
                failure = e; // tells the user more than that no node answers
            } catch (IOException e) {
                // Try the next node.
            }
        }
        if (answering == null) {
            throw failure;
        }
        return answering;
    }

    private static boolean isSame(HostPort one, HostPort other) {
        if (one.port() != other.port()) {
            return false;
        }
        try {
            return one.host().equals(other.host())
                    || !Collections.disjoint(
                            List.of(InetAddress.getAllByName(one.host())),
                            List.of(InetAddress.getAllByName(other.host())));
        } catch (UnknownHostException e) {
            return false;
        }
    }
}
