package io.lightraft.sql.feed.read;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** What the feed's readers need of their node. All methods fail with a {@code ReplicaException}. Thread-safe. */
public interface FeedDatabase {

    interface Query<T> {
        T run(Connection connection) throws SQLException, IOException;
    }

    /** Waits until this node has applied everything that was committed before the call. */
    void awaitCurrent(Duration timeout);

    /** Stores a text in the cluster's registry, or removes it if it is null. */
    void register(String name, @Nullable String value, Duration timeout);

    /** Runs a short query in one snapshot. It runs again if the file is replaced meanwhile. */
    <T> T read(Duration timeout, Query<T> query);

    /** Runs a query in one snapshot, only once. It may take long, and may write to a client. */
    <T> T stream(Duration timeout, Query<T> query) throws IOException;
}
