package io.lightraft.sql.command;

/**
 * The version of the rules by which entries are applied. It takes effect on all nodes at the same entry. Code that
 * behaves differently from the previous release checks it first: during a rolling upgrade the old behavior still
 * applies.
 *
 * @param version counted from 1; {@code docs/formats.md} lists what each version added
 */
public record Rules(int version) {

    /**
     * The newest rules. Their version is also the newest format of commands and of Lightraft's own tables. They may be
     * extended until a release ships them.
     */
    public static final Rules NEWEST = new Rules(11);

    /** The oldest rules under which a node serves clients. Only the code that applies entries knows older ones. */
    public static final Rules FLOOR = new Rules(10);

    /** The rules of the commands that earlier releases have logged before a cluster's first {@link Command.RaiseRules}. */
    public static final Rules UNTIL_NAMED = new Rules(5);

    private boolean areAtLeast(int wanted) {
        return version >= wanted;
    }

    /** Whether definitions with LIKE are refused, unless {@link #checksSchemaChanges} takes over. */
    public boolean refusesLikeInSchema() {
        return areAtLeast(2);
    }

    /** Whether definitions are checked before and after they run, for example for names of shadow tables. */
    public boolean checksSchemaChanges() {
        return areAtLeast(4);
    }

    public boolean watchesLargestRowid() {
        return areAtLeast(4);
    }

    public boolean failsOnlyTheStatementOfAnExhaustedSequence() {
        return areAtLeast(4);
    }

    public boolean blamesStatementsForFullTextErrors() {
        return areAtLeast(4);
    }

    public boolean emulatesForeignKeysOff() {
        return areAtLeast(4);
    }

    public boolean treatsLongPatternsAsHeavy() {
        return areAtLeast(4);
    }

    public boolean limitsReturnedBytesPerStatement() {
        return areAtLeast(4);
    }

    public boolean ignoresMissingSequenceTable() {
        return areAtLeast(4);
    }

    public boolean countsChangesInTriggers() {
        return areAtLeast(4);
    }

    public boolean namesValueLimitInErrors() {
        return areAtLeast(4);
    }

    public boolean limitsDateFormats() {
        return areAtLeast(4);
    }

    /** Whether there are vector functions, and others answer as in SQLite 3.55 rather than the release before. */
    public boolean usesFunctionsOfSqlite355() {
        return areAtLeast(4);
    }

    public boolean separatesRandomNumbers() {
        return areAtLeast(4);
    }

    public boolean convertsRandomBlobLength() {
        return areAtLeast(4);
    }

    public boolean refusesReleaseFunctionsInWrites() {
        return areAtLeast(4);
    }

    public boolean storesShortLivedKeys() {
        return areAtLeast(4);
    }

    /**
     * Whether transactions may be committed in groups, each based on the entry before it. That needs a transaction that
     * did not commit to leave {@code last_sql_index} alone, so that the later ones of its group fail too.
     */
    public boolean allowsGroupCommit() {
        return areAtLeast(5);
    }

    /**
     * Whether an entry's budget of steps depends on the size of its statements, and its JSON patches must be short. A
     * write that amplifies its input then runs on the leader first, where it can be stopped.
     */
    public boolean limitsAmplification() {
        return areAtLeast(5);
    }

    /** Whether writes keep the usual length limit in a database with FTS3 or FTS4, which ignore a lowered one's errors. */
    public boolean protectsFullTextBlocks() {
        return areAtLeast(5);
    }

    /** Whether a load that replaces the database also discards the idempotency keys that clients chose. */
    public boolean discardsKeysOnReplace() {
        return areAtLeast(5);
    }

    /** Whether DROP TABLE removes a virtual table that can't be opened, for example because its module is missing. */
    public boolean dropsUnusableVirtualTables() {
        return areAtLeast(5);
    }

    /** Whether writes have regular expressions, UUIDs, {@code sha256}, and case functions and a collation for Unicode. */
    public boolean hasAddedFunctions() {
        return areAtLeast(5);
    }

    /** Whether tables can be watched, and their changes are recorded. */
    public boolean hasChangeFeed() {
        return areAtLeast(5);
    }

    /** Whether very large rowids are refused in SQLite's own tables, to which it adds rows that nobody can watch. */
    public boolean limitsSystemRowids() {
        return areAtLeast(5);
    }

    /** Whether patterns may have Unicode escapes, and replacements may name a group in braces. */
    public boolean extendsRegexpSyntax() {
        return areAtLeast(6);
    }

    /** Whether {@code vector_extract} writes a negative zero as 0, as libSQL does. */
    public boolean dropsSignOfZeroInVectors() {
        return areAtLeast(6);
    }

    /** Whether a definition is refused if it leaves a foreign key that refers to a shadow table. */
    public boolean refusesKeysToShadowTables() {
        return areAtLeast(6);
    }

    /** Whether the result of an import counts all the rows that it has inserted, not those of its last statement. */
    public boolean countsImportedRows() {
        return areAtLeast(6);
    }

    /**
     * Whether the feed evaluates the expressions of unique indexes as SQLite does, with the affinity and collation of
     * their columns, to find the rows that REPLACE deletes.
     */
    public boolean findsAllReplacedRows() {
        return areAtLeast(6);
    }

    /** Whether the feed notes how far each table's changes were trimmed, so that readers of other tables can continue. */
    public boolean tracksTrimmedTables() {
        return areAtLeast(6);
    }

    /**
     * Whether a write that ran on the leader first fails like any other: a statement that rolls back the SQLite
     * transaction fails alone, and {@link Command.FailedWrite} stores a failure under its idempotency key.
     */
    public boolean treatsHeavyFailuresAlike() {
        return areAtLeast(6);
    }

    /** Whether a write that may call snippet() or a similar function of full-text search runs on the leader first. */
    public boolean treatsFullTextCallsAsHeavy() {
        return areAtLeast(6);
    }

    /** Whether changes() is 0 after a statement that failed with OR ROLLBACK or RAISE(ROLLBACK), as in SQLite. */
    public boolean resetsChangesAfterRollback() {
        return areAtLeast(6);
    }

    /** Whether a failed {@code PRAGMA consumed} has an {@link ErrorCode} for its cause. */
    public boolean codesConsumerFailures() {
        return areAtLeast(6);
    }

    /** Whether the checks of a statement find its table behind {@code WITH replace AS}, and one named {@code if}. */
    public boolean tellsNamesFromKeywords() {
        return areAtLeast(6);
    }

    /** Whether <code>${name}</code> in a replacement is plain text, not an error, if the pattern has no such group. */
    public boolean keepsPlaceholdersInReplacements() {
        return areAtLeast(7);
    }

    /** Whether the entry that puts these rules in force also rebuilds the indexes that older functions have built. */
    public boolean rebuildsIndexesAtOnce() {
        return areAtLeast(8);
    }

    /** Whether a statement fails that the driver has rewritten for other definitions of its tables. */
    public boolean checksAssumedSchema() {
        return areAtLeast(8);
    }

    /** Whether a DROP COLUMN is not checked after it has run, as an earlier release may have committed it by then. */
    public boolean dropsColumnsInAutoCommitMode() {
        return areAtLeast(8);
    }

    /** Whether every node knows read leases, and the cluster has a setting for them. */
    public boolean hasReadLeases() {
        return areAtLeast(8);
    }

    /** Whether a client's savepoint keeps last_insert_rowid() and changes(), even if a full-text index writes then. */
    public boolean keepsCountsAtSavepoints() {
        return areAtLeast(8);
    }

    /** Whether ALTER COLUMN can set a default or a type. */
    public boolean changesColumnsInPlace() {
        return areAtLeast(9);
    }

    /** Whether a recorded statement may have {@link RowChanges}, and a transaction {@link Command.Transaction#ANY_BASE}. */
    public boolean hasWriteSets() {
        return areAtLeast(9);
    }

    /**
     * Whether a transaction's base says what can have changed since it ran; see {@link Command.Transaction#premise}. Before,
     * each node took any difference in its file for a conflict.
     */
    public boolean decidesConflictsByLog() {
        return areAtLeast(10);
    }

    /** Whether the state has a summary of the writes that had no effect, by which nodes are compared. */
    public boolean recordsDroppedWrites() {
        return areAtLeast(10);
    }

    /** Whether ALTER TABLE adds and drops constraints as in SQLite 3.55, whichever releases the members run. */
    public boolean fixesAlterDialect() {
        return areAtLeast(10);
    }

    /** Whether {@link Command.ChangeSettings} can change {@code autoAnalyze}. Before, a {@link Command.Register} did. */
    public boolean changesAutoAnalyzeAsSetting() {
        return areAtLeast(10);
    }

    /** Whether a write set breaks a foreign key only if it adds an orphan. Before, some old orphans refused it too. */
    public boolean ignoresOldOrphans() {
        return areAtLeast(10);
    }

    /** Whether commands and recorded statements get a {@link Seed.Strong}. */
    public boolean hasStrongSeeds() {
        return areAtLeast(11);
    }

    /** Whether a statement's zone and the start of its transaction count, and there is {@code session_offset}. */
    public boolean hasSessionTimes() {
        return areAtLeast(11);
    }

    /** Whether a watched table gets a reset if REPLACE stores other values than BEFORE triggers were shown. */
    public boolean confirmsStoredRows() {
        return areAtLeast(11);
    }

    /** Whether an UPDATE may not replace rows whose deletion can change its table through a foreign key. */
    public boolean checksReplacingUpdates() {
        return areAtLeast(11);
    }
}
