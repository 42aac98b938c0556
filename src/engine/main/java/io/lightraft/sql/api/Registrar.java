package io.lightraft.sql.api;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Writes to the cluster's registry: short texts by name, such as users and tokens, which all nodes have. Thread-safe.
 */
public interface Registrar {

    /**
     * Stores a text under a name. Returns once this node has the change.
     *
     * @param value null removes the text
     * @throws io.lightraft.node.api.ReplicaException if the change was not made, or may not have been
     */
    void register(String name, @Nullable String value, Duration timeout);
}
