package io.lightraft.node.health;

import io.lightraft.common.NodeId;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Knows each member's {@linkplain io.lightraft.node.api.state.StateHashes#engine engine}, which comes with its hashes,
 * and warns while members run different releases of SQLite. Owned by the raft loop.
 */
final class MemberEngines {

    /** An engine begins with the driver's version, whose first three numbers are SQLite's. */
    private static final Pattern RELEASE = Pattern.compile("\\d+(\\.\\d+){0,2}");

    private final long self;
    private final Quarantine alarms;

    /** The engine that each node reported last, by raft id. */
    private final Map<Long, String> engines = new HashMap<>();

    MemberEngines(long self, String own, Quarantine alarms) {
        this.self = self;
        this.alarms = alarms;
        engines.put(self, own);
    }

    void reported(long from, String engine, Collection<Long> members) {
        engines.put(from, engine);
        String own = release(self);
        List<String> others = members.stream()
                .filter(id -> engines.containsKey(id) && !release(id).equals(own))
                .sorted()
                .map(id -> "node " + NodeId.ofRaftId(id) + " has " + release(id))
                .toList();
        alarms.setEngineWarning(
                others.isEmpty()
                        ? null
                        : "the nodes run different releases of SQLite: this node has " + own + ", "
                                + String.join(", ", others)
                                + ". They may store different results for the same write. Use the same version"
                                + " of sqlite-jdbc on all nodes; their contents are then compared.");
    }

    private String release(long id) {
        Matcher release = RELEASE.matcher(engines.getOrDefault(id, ""));
        return release.lookingAt() ? release.group() : "an unknown release";
    }

    /** Lists the members' distinct engines. Returns null while a connected member has not reported its own. */
    @Nullable
    String list(Collection<Long> members, LongPredicate isConnected) {
        if (members.stream().anyMatch(id -> !engines.containsKey(id) && isConnected.test(id))) {
            return null;
        }
        return members.stream()
                .map(engines::get)
                .filter(Objects::nonNull)
                .distinct()
                .sorted()
                .collect(Collectors.joining(" and "));
    }
}
