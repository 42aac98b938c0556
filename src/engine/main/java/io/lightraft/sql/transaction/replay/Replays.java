package io.lightraft.sql.transaction.replay;

/**
 * What limits the replays of a transaction.
 *
 * @param changedDefinitions whether it has run DDL, which no other transaction's connection may see. It then locks the
 *     tables of its later writes
 * @param checksAllReads whether it has row locks, and has run a statement that they don't keep the same in a replay, such
 *     as one that makes a TEMP table. All its later answers are then compared
 */
record Replays(boolean arePossible, boolean changedDefinitions, boolean checksAllReads) {
    static final Replays ANYWHERE = new Replays(true, false, false);
    static final Replays NOWHERE = new Replays(false, false, false);

    Replays afterDefinition() {
        return arePossible ? new Replays(true, true, checksAllReads) : this;
    }

    Replays checkingAllReads() {
        return arePossible ? new Replays(true, changedDefinitions, true) : this;
    }

    boolean needWriteLock() {
        return changedDefinitions || checksAllReads;
    }
}
