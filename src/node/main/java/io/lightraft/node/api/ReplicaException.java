package io.lightraft.node.api;

/** A replica could not complete a request. The message first says what happened, then what to do. */
public abstract sealed class ReplicaException extends RuntimeException {

    private ReplicaException(String message) {
        super(message, null, false, false);
    }

    /** Not done: there was no leader, or no majority, within the deadline. */
    public static final class NoLeader extends ReplicaException {
        public NoLeader(String message) {
            super(message);
        }
    }

    /** Not done: queues are full, or leadership is being transferred. */
    public static sealed class Busy extends ReplicaException {
        public Busy(String message) {
            super(message);
        }
    }

    /** Not done: the leader can't store it. Unlike the other reasons for being busy, that rarely passes by itself. */
    public static final class DiskFull extends Busy {
        public DiskFull(String message) {
            super(message);
        }
    }

    /** The command may or may not be applied: the deadline passed, or a snapshot has hidden the result from this node. */
    public static final class OutcomeUnknown extends ReplicaException {
        private final String reason;

        public OutcomeUnknown(String message) {
            this(message, message);
        }

        private OutcomeUnknown(String message, String reason) {
            super(message);
            this.reason = reason;
        }

        public static OutcomeUnknown ofCommit(String reason) {
            return new OutcomeUnknown(
                    "outcome unknown: " + reason
                            + " while the transaction was being committed. Check whether it was applied before retrying.",
                    reason);
        }

        /** Returns what to give {@link #ofCommit} in order to pass it on. */
        public String reason() {
            return reason;
        }

        /** Creates the exception for a write with an idempotency key, which the client can safely send again. */
        public static OutcomeUnknown withKey() {
            return new OutcomeUnknown("outcome unknown: the write may or may not have been applied. Send it again with"
                    + " the same key: it is applied at most once, and returns its result.");
        }
    }

    /** Not done, as the request is wrong. The message says what is wrong with it. */
    public static sealed class Rejected extends ReplicaException {
        public Rejected(String message) {
            super(message);
        }
    }

    /** Not done: the request needs more memory than the node ever gives to one. */
    public static final class TooLarge extends Rejected {
        public TooLarge(String message) {
            super(message);
        }
    }

    /** Not read: the node has not heard from the leader as recently as the client demands. */
    public static final class StaleRead extends Rejected {

        public StaleRead() {
            super("stale read"); // the whole text, as rqlite's clients know it
        }
    }

    /** This node can't go on, or is shutting down. */
    public static final class Stopped extends ReplicaException {
        public Stopped(String message) {
            super(message);
        }

        /**
         * Creates the exception for a node in quarantine.
         *
         * @param reason as returned by {@link Replicator#quarantine}
         */
        public static Stopped inQuarantine(String reason) {
            return new Stopped("this node is in quarantine: " + reason
                    + " Nothing was done; use another node until this one has recovered.");
        }
    }
}
