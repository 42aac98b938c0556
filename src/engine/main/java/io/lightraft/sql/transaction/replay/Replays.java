package io.lightraft.sql.transaction.replay;

/**
 * What limits the replays of a transaction.
 *
 * @param logsStatements whether it has row locks, and has run a write that can't be logged as rows. All later ones are then
 *     logged as statements too. It may have TEMP objects, which no other transaction's connection may see
 * @param changedDefinitions whether it is a migration, whose replay relies on the locks of {@code SchemaLocks}
 */
record Replays(boolean arePossible, boolean logsStatements, boolean changedDefinitions) {

    static final Replays ANYWHERE = new Replays(true, false, false);

    Replays nowhere() {
        return new Replays(false, logsStatements, false);
    }

    Replays afterDefinition() {
        return new Replays(arePossible, logsStatements, arePossible);
    }

    Replays withStatements() {
        return new Replays(arePossible, true, changedDefinitions);
    }

    boolean needWriteLock() {
        return arePossible && (logsStatements || changedDefinitions);
    }
}
