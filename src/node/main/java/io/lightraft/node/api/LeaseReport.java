package io.lightraft.node.api;

/**
 * What operators see of one node's read lease.
 *
 * @param held whether the node has a valid lease now
 * @param reads how many linearizable reads it has been asked for since it started
 * @param remoteReads how many of those had to ask another node
 */
public record LeaseReport(boolean held, long reads, long remoteReads) {

    public static final LeaseReport NONE = new LeaseReport(false, 0, 0);
}
