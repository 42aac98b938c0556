package io.lightraft.sql.transaction;

/** A safety condition of READ COMMITTED, removed at one place, and the {@link Subject} whose scripts must notice. */
enum PlantedRowLockBug {
    // The private schema

    A_TABLE_OF_A_CASCADE_HAS_NO_HOOKS(
            "transaction/capture/Capture.java", ": tables.names()", ": List.of(text.table())", "foreign keys"),

    // Aliases
    APPLIED_ROWS_SET_OFF_TRIGGERS(
            "rows/StoredTable.java",
            "fullText.isPresent() ? Token.quoted(name) : TableAlias.nameOf(id)",
            "Token.quoted(name)",
            "triggers that count"),

    // Capture
    A_TABLE_IS_EMPTIED_UNNOTICED(
            "transaction/capture/HookSchema.java",
            "\"AFTER DELETE\"",
            "\"AFTER UPDATE\"",
            "triggers that empty a table"),
    AN_IDLE_UPSERT_LOCKS_NOTHING(
            "transaction/capture/Capture.java", "if (text.upsertConditions().isEmpty())", "if (true)", "upserts"),
    SELECTED_JSON_BECOMES_TEXT(
            "transaction/statement/RowWrite.java", "!analysis.access().mayPassJson()", "true", "values"),

    // The list of changes
    A_KEY_IS_TAKEN_BEFORE_IT_IS_FREE(
            "transaction/capture/Differences.java", "losesKey = true;", "", "unique keys that change places"),
    ROLLBACK_TO_KEEPS_LATER_CHANGES(
            "transaction/replay/TransactionRecord.java", "log.truncate(saved.end);", "", "accounts"),

    // Locks
    A_ROW_OF_A_TRIGGER_IS_NOT_LOCKED(
            "transaction/capture/Differences.java",
            "otherRows.add(lockOf(table, old), mode);",
            "",
            "triggers that count"),
    A_NEW_UNIQUE_KEY_IS_NOT_LOCKED(
            "transaction/capture/Differences.java",
            "uniqueKeys.add(LockKey.ofUniqueKey(nameOf(table), unique.index().name(), hash), LockMode.UPDATE);",
            "",
            "upserts"),
    A_PARENT_IS_NOT_LOCKED("transaction/capture/Differences.java", "context.locksParents()", "false", "foreign keys"),
    A_CHANGED_PARENT_KEY_ADMITS_CHILDREN(
            "transaction/capture/Differences.java", "|= canBeReferredTo(unique.index())", "|= false", "foreign keys"),
    A_PARTIAL_INDEX_IDENTIFIES_A_ROW(
            "transaction/rewrite/TableShape.java",
            "index -> index.where() == null",
            "index -> true",
            "partial indexes"),
    A_QUOTED_OUTER_COLUMN_IS_A_TEXT(
            "transaction/rewrite/QueryPlanner.java", "query.charAt(token.start()) == '\"'", "false", "quoted names"),

    // Generated keys
    A_GHOST_STAYS(
            "transaction/capture/TouchedRows.java", "\" WHERE rowid = ?\"", "\" WHERE rowid = -?\"", "generated keys"),

    // The applier's checks
    OLD_ROWS_ARE_NOT_COMPARED(
            "rows/RowApplier.java",
            " && StoredTable.hashOf(row, oldColumns) == change.oldHash()",
            "",
            "accounts",
            Participants.MIXED),
    FOREIGN_KEYS_ARE_NOT_CHECKED(
            "rows/RowApplier.java",
            "foreignKeys.get().holds()",
            "foreignKeys.get().holds() || true",
            "deferred foreign keys"),

    // Full text
    A_FULL_TEXT_ROW_IS_NOT_LOCKED(
            "transaction/capture/Differences.java", "boolean isUnchanged = !now.isEmpty() && changed.isEmpty();",
            "boolean isUnchanged = !now.isEmpty() && changed.isEmpty(); locksUnchanged &= table.fullText().isEmpty();",
                    "virtual tables"),

    // Taking turns
    WRITES_TO_THE_SAME_ROW_COMMUTE(
            "transaction/replay/Steps.java", "get(i).footprint().keys.conflicts().test(locks)", "false", "accounts"),
    A_SEARCH_MISSES_EARLIER_ROWS(
            "transaction/replay/Steps.java",
            "new HashSet<>(access.searched().names())",
            "new HashSet<>()",
            "triggers that search"),

    A_LOOKUP_MISSES_EARLIER_UPDATES(
            "analysis/WriteAccess.java", "probed.removeAll(examined);", "", "triggers that copy a price"),

    // The fallback
    A_LOGGED_STATEMENT_LOCKS_NO_TABLE(
            "transaction/statement/StatementWrite.java",
            "head().countsRows() || mayCopyRows",
            "false",
            "virtual tables"),

    // Waits
    A_DEADLOCK_ALSO_ENDS_THE_WAITER(
            "transaction/leader/LockWaits.java",
            "transaction.await(WaitReason.ROW_LOCK, transaction.locker().woken(), deadline.remaining());",
            """
            long before = leader.records().locks().deadlocks();
            transaction.await(WaitReason.ROW_LOCK, transaction.locker().woken(), deadline.remaining());
            if (leader.records().locks().deadlocks() > before) {
                throw deadlock("it waited for the victim");
            }
            """,
            "upserts");

    final String source;
    final String original;
    final String replacement;
    final String subject;
    final Participants participants;

    PlantedRowLockBug(String source, String original, String replacement, String subject) {
        this(source, original, replacement, subject, Participants.READ_COMMITTED);
    }

    PlantedRowLockBug(String source, String original, String replacement, String subject, Participants participants) {
        this.source = "sql/" + source;
        this.original = original;
        this.replacement = replacement;
        this.subject = subject;
        this.participants = participants;
    }
}
