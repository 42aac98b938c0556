package io.lightraft.node.transport.peer;

import io.lightraft.common.NodeId;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the history that this node's data belongs to. Logs of different lineages may have different entries at the
 * same index, so their nodes refuse each other. The first half of a lineage is derived from the cluster's first voters,
 * the second half from its first command. A cluster that lost its majority, and goes on with one node's data, gets a
 * new lineage. A node without data gets its lineage with its first snapshot. Thread-safe.
 */
public final class Lineage {

    /** The lineage of a cluster that an older release started. Also assumed for a sender that names no lineage. */
    public static final String ORIGINAL = "original";

    /** The lineage of a node without data. */
    public static final String NONE = "none";

    public static final String HEADER = "Lightraft-Lineage";

    private static final String NO_COMMAND = "-0000-000000000000";

    private static final Pattern KNOWN = Pattern.compile(ORIGINAL + "|" + NONE + "|[0-9a-f-]{36}");

    private final Supplier<String> own;

    /**
     * Creates the lineage of this node.
     *
     * @param own supplies the current lineage, which changes when a snapshot is installed; called on any thread
     */
    public Lineage(Supplier<String> own) {
        this.own = own;
    }

    static Lineage original() {
        return new Lineage(() -> ORIGINAL);
    }

    public String own() {
        return own.get();
    }

    /** Returns the lineage in a request's header, or {@link #ORIGINAL} if the header is null. */
    public static String of(@Nullable String header) throws PeerRefusedException {
        if (header != null && !KNOWN.matcher(header).matches()) {
            throw PeerHeaders.malformed(HEADER);
        }
        return header == null ? ORIGINAL : header;
    }

    boolean fits(String theirs) {
        String ours = own.get();
        return theirs.equals(ours)
                || theirs.equals(NONE)
                || ours.equals(NONE)
                || isBeginningOf(ours, theirs)
                || isBeginningOf(theirs, ours);
    }

    /** Whether {@code half} has no first command yet, and the same first half as {@code whole}. */
    private static boolean isBeginningOf(String half, String whole) {
        return half.endsWith(NO_COMMAND) && whole.startsWith(half.substring(0, half.length() - NO_COMMAND.length()));
    }

    /**
     * Refuses a sender whose lineage doesn't fit this node's.
     *
     * @param from the sender's raft id
     */
    public void check(String theirs, long from) throws PeerRefusedException {
        if (!fits(theirs)) {
            throw new PeerRefusedException(
                    409,
                    "this node and node " + NodeId.ofRaftId(from) + " have data from different clusters (lineages "
                            + own.get()
                            + " and "
                            + theirs
                            + "): one cluster was created without the other node, or was recovered from a single"
                            + " node. Decide which data to keep. Then stop the other node, delete its data, restart"
                            + " it and add it as a member");
        }
    }
}
