package io.lightraft.jdbc.hrana;

/** A node whose streams this process provides, so that the driver doesn't connect by itself. */
public interface LocalNode {

    /** The reason that is given for whatever fails because the node is stopped. */
    String NOT_RUNNING = "the embedded Lightraft node is not running";

    /**
     * See {@link HranaStream#to}.
     *
     * @param application see {@link ClusterAddress#application}
     */
    HranaStream newStream(String level, String application);

    /**
     * Whether the program is changing its schema right now. Migration tools begin by reading and never retry, so their
     * transactions must take the write lock when they begin.
     */
    boolean changesSchema();

    /** Identifies the cluster. Connections to the same one share what they know of it. */
    default Object cluster() {
        return this;
    }
}
