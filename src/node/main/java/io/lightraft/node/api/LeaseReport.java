package io.lightraft.node.api;

/**
 * What operators see of one node's read lease.
 *
 * @param isHeld whether the node has a valid lease now
 * @param reads how many linearizable reads it has been asked for since it started
 * @param remoteReads how many of those had to ask another node
 */
public record LeaseReport(boolean isHeld, long reads, long remoteReads) {

    public static final LeaseReport NONE = new LeaseReport(false, 0, 0);
}
