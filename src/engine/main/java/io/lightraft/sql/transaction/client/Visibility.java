package io.lightraft.sql.transaction.client;

/** Which reads on the session's node must see a transaction once its COMMIT is answered. */
public enum Visibility {
    /** The COMMIT waits until the node has applied it. */
    TO_ALL_READS,
    /** The COMMIT waits for that only while the node keeps up with the leader. */
    TO_LINEARIZABLE_READS
}
