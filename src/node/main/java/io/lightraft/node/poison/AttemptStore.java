package io.lightraft.node.poison;

/** Stores what a node remembers of entries that it could not apply. Used by the apply worker. */
public interface AttemptStore {

    /** How often the node has started to apply an entry on its own. The outcome is not recorded. */
    record Attempt(long index, int count) {

        static final Attempt NONE = new Attempt(0, 0);
    }

    /** The store of a node that remembers nothing, and so gives nothing up. */
    AttemptStore NONE = new AttemptStore() {
        @Override
        public Attempt last() {
            return Attempt.NONE;
        }

        @Override
        public void save(Attempt attempt) {}

        @Override
        public long givenUp() {
            return 0;
        }

        @Override
        public void giveUp(long index) {}

        @Override
        public long doubtfulUpTo() {
            return Long.MAX_VALUE;
        }
    };

    Attempt last();

    /** Saves an attempt. It survives the end of the process, but not a power loss. */
    void save(Attempt attempt);

    /** The last entry that this node has given up; 0 for none. */
    long givenUp();

    /** Promises never to apply an entry. The promise is on disk when it returns. */
    void giveUp(long index);

    /**
     * Returns the index up to which entries may have been applied even if the state lacks them, as a power loss may
     * have undone them.
     */
    long doubtfulUpTo();
}
