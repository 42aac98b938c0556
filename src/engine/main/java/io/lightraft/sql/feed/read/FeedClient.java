package io.lightraft.sql.feed.read;

import java.util.HashSet;
import java.util.Set;
import java.util.UUID;

/** A session or HTTP request that reads the feed. It holds the claims that name no holder, until it is closed. */
public final class FeedClient implements AutoCloseable {

    private final Claims claims;
    private final String holder = UUID.randomUUID().toString();
    private final Set<String> claimed = new HashSet<>();

    FeedClient(Claims claims) {
        this.claims = claims;
    }

    /** Returns the holder under which this client claims a name. */
    synchronized String holderOf(String consumer) {
        claimed.add(consumer);
        return holder;
    }

    @Override
    public synchronized void close() {
        claimed.forEach(consumer -> claims.release(consumer, holder));
        claimed.clear();
    }
}
