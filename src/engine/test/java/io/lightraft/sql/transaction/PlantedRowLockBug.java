package io.lightraft.sql.transaction;

/** A safety condition of READ COMMITTED, removed at one place, and the {@link Subject} whose scripts must notice. */
enum PlantedRowLockBug {
    OR_IS_READ_AS_AND("rewrite/SourceText.java", "\"OR\", \"BETWEEN\"", "\"BETWEEN\"", "conditions with OR"),
    A_PARTIAL_INDEX_IDENTIFIES_A_ROW(
            "rewrite/TableShape.java", "index -> index.where() == null", "index -> true", "partial indexes"),
    A_CHANGED_PARENT_KEY_ADMITS_CHILDREN(
            "rows/WriteLocks.java", "!before.isEmpty() && canBeReferredTo(index)", "false", "foreign keys"),
    DEFERRED_KEYS_NEED_NO_CHECK(
            "replay/TransactionRecord.java", "!own.has(Setting.DEFER_FOREIGN_KEYS)", "true", "deferred foreign keys"),
    A_TRIGGER_EMPTIES_A_TABLE_WITHOUT_LOCKS(
            "rewrite/WriteEffects.java", "write.where() == write.returning", "false", "triggers that empty a table"),
    A_QUOTED_OUTER_COLUMN_IS_A_TEXT(
            "rewrite/QueryPlanner.java", "query.charAt(token.start()) == '\"'", "false", "quoted names"),
    SELECTED_JSON_BECOMES_TEXT(
            "rewrite/InsertPlanner.java", "schema.mayMakeJson(tokens, 0, upsert)", "false", "values"),
    A_COMPOUND_IS_READ_AS_A_SUBQUERY(
            "rewrite/InsertPlanner.java",
            "with.then(query).then(limit)",
            "with.then(\"SELECT * FROM (\").then(query).then(\") \" + limit)",
            "values"),
    AN_UPSERT_MOVES_A_LOCKED_ROW(
            "rewrite/InsertPlanner.java", "table.isKeyAmong(write.assigned())", "false", "upserts"),
    AN_IDLE_UPSERT_LOCKS_NOTHING("rewrite/InsertPlanner.java", "= write.mayLeaveMetRow()", "= false", "upserts"),
    ROWS_OF_VIRTUAL_TABLES_ARE_NOT_LOCKED(
            "rows/WriteLocks.java",
            "!table.reportsRows() || !touched.contains(",
            "!table.isVirtual() && !touched.contains(",
            "virtual tables"),
    A_CASCADE_LOCKS_NO_ROWS_WITHOUT_ROWID(
            "rows/CascadedRows.java",
            "if (children.isEmpty()) {",
            "if (isComplete) {",
            "cascades into tables without rowid"),
    A_KEY_OF_A_TRIGGER_CHANGES_AFTER_IT_WAS_READ(
            "statement/Attempt.java", "record.unstable().isEmpty()", "true", "triggers that generate keys"),
    PINNED_ROWIDS_LEAVE_NO_ROOM_FOR_FLOATING_ONES(
            "statement/TriggerRowids.java", "? last + 1 - first : 0", "? 0 : 0", "triggers that generate keys"),
    A_TRIGGER_DOES_NOT_LOCK_ITS_NEW_KEY(
            "rows/WriteLocks.java", "!isOwn || !locksNewRowsLast", "isOwn && !locksNewRowsLast", "triggers that count"),
    A_TRIGGER_REACHES_LATER_ROWS(
            "replay/TriggerReach.java", "writes.put(position, reached);", "", "triggers that search"),
    LISTED_ROWS_ARE_NOT_COMPARED(
            "replay/RowListing.java", "unstable.ran(position, run.left)", "true", "triggers that see skipped rows"),
    TRIGGERS_THAT_WERE_SEEN_RUN_AGAIN(
            "replay/RowListing.java",
            "record.replaceInLog(replacement.position, replacement.candidate.statement);",
            "",
            "triggers with queries"),
    A_DEADLOCK_ALSO_ENDS_THE_WAITER(
            "leader/LockWaits.java",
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

    PlantedRowLockBug(String source, String original, String replacement, String subject) {
        this.source = "sql/transaction/" + source;
        this.original = original;
        this.replacement = replacement;
        this.subject = subject;
    }
}
