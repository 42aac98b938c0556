package io.lightraft.sql.transaction.replay;

/**
 * What limits the replays of a transaction.
 *
 * @param definitions what its DDL has done, which no other transaction's connection may see
 * @param hasTemporaryObjects whether it has row locks, and has created a TEMP object, which no other may see either
 * @param checksAllReads whether it has row locks, and has run a statement that they don't keep the same in a replay, such
 *     as one that makes a TEMP trigger. All its later answers are then compared
 */
record Replays(boolean arePossible, Definitions definitions, boolean hasTemporaryObjects, boolean checksAllReads) {
    static final Replays ANYWHERE = new Replays(true, Definitions.NONE, false, false);
    static final Replays NOWHERE = new Replays(false, Definitions.NONE, false, false);

    enum Definitions {
        NONE,
        /** It has only changed TEMP objects, or had nothing to do. */
        SAME_SCHEMA,
        OTHER_SCHEMA
    }

    Replays afterDefinition(boolean changedSchema) {
        Definitions now = changedSchema || definitions == Definitions.OTHER_SCHEMA
                ? Definitions.OTHER_SCHEMA
                : Definitions.SAME_SCHEMA;
        return arePossible ? new Replays(true, now, hasTemporaryObjects, checksAllReads) : this;
    }

    Replays withTemporaryObjects() {
        return arePossible ? new Replays(true, definitions, true, checksAllReads) : this;
    }

    Replays checkingAllReads() {
        return arePossible ? new Replays(true, definitions, hasTemporaryObjects, true) : this;
    }

    /** Whether it is a migration, whose replay relies on locks of whole tables. A job that drops its TEMP table is not. */
    boolean changedDefinitions() {
        return definitions == Definitions.OTHER_SCHEMA
                || (definitions == Definitions.SAME_SCHEMA && !hasTemporaryObjects && !checksAllReads);
    }

    boolean needWriteLock() {
        return definitions != Definitions.NONE || hasTemporaryObjects || checksAllReads;
    }
}
