package io.lightraft.server.hrana;

import io.lightraft.common.NodeId;
import io.lightraft.sql.SqlEngine;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a node's streams between requests, by their batons. A baton works once, so a request that is sent twice runs once.
 * Streams end after an hour without a request, and the oldest ones sooner when memory is short. Thread-safe.
 */
final class ClientStreams implements AutoCloseable {

    /**
     * After a baton, this first ends the stream's transaction, which has only read. So the driver needs no round trip
     * for such a COMMIT. It is part of the baton, which every proxy passes on.
     */
    static final String AFTER_COMMIT = ".committed";

    private static final long LIFETIME_NANOS = Duration.ofHours(1).toNanos();
    private static final long MAX_BYTES = 32 << 20;
    private static final long LARGE_BYTES = 1 << 20;
    private static final int SECRET_BYTES = 16;
    private static final Pattern BATON = Pattern.compile("([0-9]{1,9})\\..*");

    private record IdleStream(ClientStream stream, long bytes, long sinceNanos) {}

    private final SqlEngine engine;
    private final NodeId node;
    private final String ownPrefix;
    private final SecureRandom random = new SecureRandom();
    /** The idle streams by baton, oldest first. */
    private final Map<String, IdleStream> kept = new LinkedHashMap<>();

    private long bytes;

    /**
     * @param node the index of this node
     */
    ClientStreams(SqlEngine engine, NodeId node) {
        this.engine = engine;
        this.node = node;
        ownPrefix = node + ".";
    }

    /** Returns the index of the node that issued a baton; null for this node, and for a missing or malformed baton. */
    @Nullable
    NodeId otherNode(@Nullable String baton) {
        if (baton == null || baton.startsWith(ownPrefix)) {
            return null;
        }
        Matcher parts = BATON.matcher(baton);
        NodeId named = parts.matches() ? NodeId.of(Integer.parseInt(parts.group(1))) : null;
        return node.equals(named) ? null : named;
    }

    String newBaton() {
        byte[] secret = new byte[SECRET_BYTES];
        random.nextBytes(secret);
        return ownPrefix + Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
    }

    /** Keeps a stream until a request comes with that baton. */
    void keep(String baton, ClientStream stream) {
        List<ClientStream> ended = new ArrayList<>();
        synchronized (this) {
            IdleStream one = new IdleStream(stream, stream.bytes(), System.nanoTime());
            kept.put(baton, one);
            bytes += one.bytes;
            if (one.bytes > LARGE_BYTES) {
                evictLarge(ended);
            }
            Iterator<IdleStream> oldest = kept.values().iterator();
            while (oldest.hasNext() && isOver(one = oldest.next())) {
                oldest.remove();
                bytes -= one.bytes;
                ended.add(one.stream);
            }
        }
        ended.forEach(ClientStream::end);
    }

    /** Makes space among the large streams, oldest first. Otherwise one client could end the streams of all others. */
    private void evictLarge(List<ClientStream> ended) {
        for (Iterator<IdleStream> all = kept.values().iterator(); bytes > MAX_BYTES && all.hasNext(); ) {
            IdleStream one = all.next();
            if (one.bytes > LARGE_BYTES) {
                all.remove();
                bytes -= one.bytes;
                ended.add(one.stream);
            }
        }
    }

    private boolean isOver(IdleStream one) {
        return bytes > MAX_BYTES || System.nanoTime() - one.sinceNanos > LIFETIME_NANOS;
    }

    /**
     * Takes the stream of a baton. Returns a new stream if the baton is null or portable.
     *
     * @throws HranaException if the baton has no stream, or another request has taken it
     */
    ClientStream take(@Nullable String baton) {
        if (baton == null) {
            return new ClientStream(engine);
        } else if (PortableBaton.isPortable(baton)) {
            return new ClientStream(engine, PortableBaton.state(baton));
        }
        IdleStream one = remove(withoutSuffix(baton));
        if (one != null) {
            if (baton.endsWith(AFTER_COMMIT)) {
                one.stream.endTransaction();
            }
            return one.stream;
        }
        throw expired();
    }

    static String withoutSuffix(String baton) {
        return baton.endsWith(AFTER_COMMIT) ? baton.substring(0, baton.length() - AFTER_COMMIT.length()) : baton;
    }

    /** Returns a stand-in for a stream that is over. Every statement on it fails with the given error. */
    ClientStream expiredStream(HranaException why) {
        return new ClientStream(engine, why);
    }

    static HranaException expired() {
        return new HranaException(
                "this connection's stream has expired: its node was restarted, it was idle for an hour,"
                        + " or its baton was already used. Nothing was done; try again, and restart any open"
                        + " transaction.",
                "STREAM_EXPIRED");
    }

    /** Ends a stream whose baton never reached the client. */
    void end(String baton) {
        IdleStream one = remove(baton);
        if (one != null) {
            one.stream.end();
        }
    }

    private synchronized @Nullable IdleStream remove(String baton) {
        IdleStream one = kept.remove(baton);
        bytes -= one == null ? 0 : one.bytes;
        return one;
    }

    synchronized int count() {
        return kept.size();
    }

    @Override
    public void close() {
        List<IdleStream> all;
        synchronized (this) {
            all = List.copyOf(kept.values());
            kept.clear();
        }
        all.forEach(one -> one.stream.end());
    }
}
