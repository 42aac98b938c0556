package io.lightraft.sql.transaction;

/** A rule of concurrent transactions, broken at one place in a source file, and the test that must notice. */
enum PlantedTransactionBug {
    ANSWERS_ARE_NOT_COMPARED(
            "transaction/replay/Replayer.java",
            "!expected.matches(statement.run())",
            "statement.run() == null",
            "transaction.SerializabilityTests#everyAnswerAndAllContentAreThoseOfTheSerialOrder"),
    READS_ARE_NOT_REPEATED(
            "transaction/replay/Replayer.java",
            "isNeeded.test(read)",
            "false",
            "transaction.SerializabilityTests#everyAnswerAndAllContentAreThoseOfTheSerialOrder"),
    ANSWERS_ARE_COMPARED_BY_THE_RUNNING_HASH(
            "transaction/replay/ExpectedResult.java",
            "expected.equals(result)",
            "io.lightraft.sql.table.RunningHash.fold(0, 0, List.of(expected))"
                    + " == io.lightraft.sql.table.RunningHash.fold(0, 0, List.of(result))",
            "transaction.ResumeTests#valuesOfDifferentTypesAreDifferentAnswers"),
    READS_GO_INTO_THE_LOG(
            "transaction/statement/Attempt.java",
            "if (!logsEverything()) {",
            "if (!record.recordsReads()) {",
            "transaction.ResumeTests#readsStayOutOfTheLog"),
    A_READ_WITHOUT_REPLAY_IGNORES_APPLIED_ENTRIES(
            "transaction/replay/TableChanges.java",
            "changedAt.getOrDefault(table, 0L) > index",
            "false",
            "transaction.SerializabilityTests#everyAnswerAndAllContentAreThoseOfTheSerialOrder"),
    A_READ_WITHOUT_REPLAY_IGNORES_ENTRIES_JUST_BEFORE_ITS_SNAPSHOT(
            "transaction/statement/CommittedRead.java",
            "!record.areUnchanged(inputs)",
            "false",
            "transaction.CommittedReadTests#aChangeOfItsTableDiscardsTheRead"),
    A_READ_WITHOUT_REPLAY_IGNORES_OWN_WRITES(
            "transaction/statement/CommittedRead.java",
            "!record.steps().mayHaveWritten(inputs) && ",
            "",
            "transaction.SerializabilityTests#everyAnswerAndAllContentAreThoseOfTheSerialOrder"),
    A_READ_OF_THE_CONNECTION_NEEDS_NO_REPLAY(
            "transaction/replay/TransactionRecord.java",
            "return services.tables().analysis(settings(), text);",
            "var real = services.tables().analysis(settings(), text); return real.reads().isAll() ? new StatementAnalysis(TableSet.NONE, real.writes(), real.cost(), real.access()) : real;",
            "transaction.PartialReplayTests#aReadWhoseTablesAreUnknownSeesAllWrites"),
    WRITES_ARE_LEFT_OUT_ON_A_LATER_STATE(
            "transaction/statement/Workspace.java",
            "!replayer.isCurrent()",
            "record.steps().size() == 0",
            "transaction.PartialReplayTests#onALaterStateEveryWriteIsChecked"),
    A_NEEDED_WRITE_RUNS_WITHOUT_THOSE_THAT_IT_NEEDS(
            "transaction/replay/Steps.java",
            "needed = needed.union(lastAdded);",
            "",
            "transaction.PartialReplayTests#aWriteRunsAfterThoseThatItHasRead"),
    A_WRITE_THAT_IS_LEFT_OUT_LEAVES_NO_ROWID(
            "transaction/replay/TransactionRecord.java",
            "connection.continueFrom(before);",
            "",
            "transaction.GeneratedPartialReplayTests#everyAnswerIsThatOfPlainSqlite"),
    A_TRANSACTION_CONTINUES_WITHOUT_SOME_WRITES(
            "transaction/statement/Workspace.java",
            "new Contents(record, all)",
            "new Contents(record, record.steps().all())",
            "transaction.PartialReplayTests#theNextStatementSeesTheWritesThatWereLeftOut"),
    A_PARKED_TRANSACTION_TAKES_THE_LOCK_WITHOUT_ITS_WRITES(
            "transaction/leader/LeaderTransaction.java",
            "!holds(state, writer)",
            "state instanceof Reading && !holds(state, writer)",
            "transaction.SerializabilityTests#everyAnswerAndAllContentAreThoseOfTheSerialOrder"),
    A_DEPOSED_LEADER_SHOWS_DATA(
            "transaction/leader/Freshness.java",
            "level = Level.ASSUMED;",
            "level = Level.CONFIRMED;",
            "transaction.ScheduleTests#deposedLeader"),
    A_USER_WHO_MAY_ONLY_READ_TAKES_THE_WRITE_LOCK(
            "StatementRouter.java",
            " || status == TransactionStatus.FAILED",
            "",
            "transaction.ReadOnlyUserTests#noSequenceOfStatementsAsksForALock"),
    A_WAIT_OUTLIVES_ITS_TRANSACTION(
            "transaction/leader/LeaderTransaction.java",
            "current.wakeUp.complete(null)",
            "{}",
            "transaction.ScheduleTests#endsOfTransactions"),
    A_HEAVY_WRITE_KEEPS_THE_TIME_OF_ITS_TRIAL(
            "transaction/replay/Replayer.java",
            "record.updateClock();",
            "",
            "transaction.HeavyWriteTests#anUpdateThatIsCommittedLaterHasTheLaterTime"),
    A_NEW_GENERATION_IS_NO_CONFLICT(
            "transaction/replay/Replayer.java",
            "Optional.of(Conflict.SCHEMA)",
            "Optional.empty()",
            "transaction.ResumeTests#aNewSchemaOrNewStatisticsAreAConflict"),
    A_CHECK_IS_SKIPPED_BEHIND_ANOTHER_MEMBER(
            "transaction/commit/GroupCheck.java",
            "passed.isEmpty() && isLast && ",
            "isLast && ",
            "transaction.AnomalyTests#noWriteSkewWithinAGroup"),
    A_PARKED_TRANSACTION_OUTLIVES_ITS_TERM(
            "transaction/commit/GroupCheck.java",
            "member.transaction().term() != term",
            "false",
            "transaction.ResumeTests#aTransactionEndsWithTheTermOfItsFirstWriteAlthoughTheSameNodeLeadsAgain"),
    A_STALE_SNAPSHOT_IS_REFUSED(
            "transaction/leader/LeaderTransaction.java",
            "replay.run(new Replayer(record(), connection));",
            "if (state instanceof Reading) throw EndReason.CONFLICT.exception(); replay.run(new Replayer(record(), connection));",
            "transaction.ResumeTests#aStaleSnapshotIsCheckedInsteadOfRefused"),
    A_STALE_SNAPSHOT_IS_NOT_CHECKED(
            "transaction/leader/LeaderTransaction.java",
            "!holds(state, writer)",
            "state instanceof Optimistic",
            "transaction.AnomalyTests#noLostUpdate"),
    FOR_UPDATE_TAKES_NO_LOCK(
            "transaction/leader/ExecutionPolicy.java",
            "locking == Locking.WAIT",
            "false",
            "transaction.ResumeTests#forUpdateTakesTheWriteLock"),
    AN_OUTER_TRANSACTION_KEEPS_THE_LOCK(
            "transaction/leader/RequestRunner.java",
            "            }\n            transaction.releaseLock();",
            "            }",
            "transaction.ResumeTests#aHolderThatBecomesConcurrentLetsANestedTransactionCommit"),
    AN_EXPENSIVE_TRANSACTION_IS_STILL_REPEATED(
            "transaction/leader/ExecutionPolicy.java",
            "!record.budget().affords(statement)",
            "false",
            "transaction.ResumeTests#whatIsExpensiveToRepeatTakesTheWriteLock"),
    A_KEYED_WRITE_IS_ANSWERED_FROM_ITS_TRIAL(
            "TransactionWrites.java",
            "withUnlogged(logged, trial) : applied;",
            "withUnlogged(logged, trial) : new WriteOutcome.Answered(trial);",
            "transaction.EveryWayTests#everyWayGivesTheAnswersAndRowsOfPlainSqlite"),
    ROWS_ARE_LOCKED_IN_ANOTHER_ORDER(
            "transaction/rewrite/QueryPlan.java",
            "for (List<@Nullable Object> row : result.rows()) {",
            "for (List<@Nullable Object> row : result.rows().stream().sorted(java.util.Comparator.comparing(one -> String.valueOf(one.get(one.size() - 1)))).toList()) {",
            "transaction.RowLockTests#waitsAndLocks"),
    LOCKS_END_WHEN_THE_COMMIT_IS_APPENDED(
            "transaction/leader/LeaderTransaction.java",
            "slot.free();",
            "slot.free(); locker.close();",
            "transaction.RowLockTests#aCommitKeepsItsLocksUntilItIsApplied"),
    GENERATED_ROWIDS_ARE_LEFT_TO_SQLITE(
            "transaction/capture/TouchedRows.java",
            "highest > Long.MIN_VALUE",
            "false",
            "transaction.RowLockTests#replays"),
    UNLOADED_HOOKS_ARE_NOT_LOADED_AGAIN(
            "rows/PrivateSchema.java",
            "loaded.isEmpty() || !use",
            "!use",
            "transaction.DroppedHooksTests#aWriteIsCapturedAfterAStatementThatSqliteCannotCompile"),
    DROPPED_HOOKS_ARE_NOT_LOADED_AGAIN(
            "rows/PrivateSchema.java",
            "forgetIfDropped();\n        return loadMore",
            "return loadMore",
            "transaction.DroppedHooksTests#aWriteIsCapturedAfterSqliteHasReadTheSchemaAgain"),
    A_WRITE_WITHOUT_HOOKS_COUNTS_AS_CAPTURED(
            "transaction/capture/Capture.java",
            "assumesHooks && !wasCalled",
            "false",
            "transaction.DroppedHooksTests#aWriteIsCapturedAfterSqliteHasReadTheSchemaAgain"),
    A_ROW_IS_LOCKED_AFTER_A_STALE_READ(
            "transaction/leader/StatementLoop.java",
            "appliedIndex() == index",
            "appliedIndex() >= index",
            "transaction.LockByKeyTests#aCommitBetweenTheReadAndTheLockIsNotLost"),
    SKIP_LOCKED_WAITS_FOR_A_ROW_THAT_WAS_JUST_LOCKED(
            "transaction/statement/LockingQuery.java",
            "plan.skipsLocked() ?",
            "false ?",
            "transaction.LockByKeyTests#skipLockedNeverWaitsForARowThatWasLockedDuringItsQuery"),
    A_SERIALIZABLE_FOR_UPDATE_IGNORES_ROW_LOCKS(
            "transaction/leader/LockWaits.java",
            "acquire(tables,",
            "acquire(new LockSet(),",
            "transaction.RowLockTests#besideOtherModes"),
    FOR_UPDATE_IS_REPORTED_AS_A_HEAVY_WRITE(
            "transaction/leader/ExecutionPolicy.java",
            "return isForUpdate ?",
            "return !isForUpdate ?",
            "transaction.RowLockTests#aRequestWithForUpdateIsNoHeavyWrite"),
    LOCKS_ALONE_ARE_NOT_CONFIRMED(
            "transaction/replay/TransactionRecord.java",
            " && locker.count() == 0",
            "",
            "transaction.RowLockTests#besideOtherModes"),
    A_LATER_STATEMENT_MISSES_COMMITTED_ENTRIES(
            "transaction/leader/StatementLoop.java",
            "writer.freshness().awaitApplied(deadline.get());",
            "",
            "transaction.RowLockTests#aStatementSeesWhatAFollowerHasAcknowledged"),
    A_WAITER_KEEPS_THE_WRITE_LOCK(
            "transaction/leader/LockWaits.java",
            "giveBackWriteLock(queued.pending());",
            "",
            "transaction.RowLockTests#replays"),
    STATEMENTS_ARE_REPLAYED_ON_TABLES_THAT_OTHERS_HAVE_CHANGED(
            "transaction/replay/TransactionRecord.java",
            "|| lockedTables.sinceIndex().isEmpty()) {",
            "|| true) {",
            "transaction.RowLockTests#withTemporaryTables"),
    A_SOFT_LOCK_NEVER_GIVES_WAY(
            "transaction/lock/LockTable.java", "!passSoftLock(cycle)", "true", "transaction.RowLockTests#replays"),
    A_FAILED_MEMBER_MOVES_THE_BASE(
            "apply/EntryRunner.java",
            "? after.ran()",
            "? !after.results().isEmpty()",
            "apply.GroupApplyTests#aMemberThatIsNotAppliedTakesTheLaterOnesWithIt"),
    VERSION_4_CHANGES_ITS_MEANING(
            "command/Rules.java",
            "allowsGroupCommit() {\n        return areAtLeast(5);",
            "allowsGroupCommit() {\n        return areAtLeast(4);",
            "apply.GroupApplyTests#underVersion4AFailedTransactionStillMovesTheBase"),
    THE_CHECK_CONTINUES_WITHOUT_A_SQLITE_TRANSACTION(
            "transaction/commit/GroupCheck.java",
            "return false; // the member has ended the SQLite transaction",
            "return true;",
            "transaction.GroupCommitTests#aMemberThatEndsTheSqliteTransactionFailsAlone"),
    A_COMMIT_THAT_TIMES_OUT_STAYS_QUEUED(
            "transaction/leader/TransactionCommit.java",
            "!leader.groups().withdraw(transaction)",
            "true",
            "transaction.GroupCommitTests#aCommitThatTimesOutInTheQueueIsRolledBack"),
    A_LOST_RESERVATION_GOES_UNNOTICED(
            "transaction/rowid/RowidReservations.java",
            "owner.lostIn = table;",
            "",
            "transaction.ResumeTests#autoincrementNeverHandsOutAKeyTwice"),
    A_READ_OF_A_VIRTUAL_TABLE_MAY_WRITE(
            "apply/StatementFacts.java", "\"VOpen\"", "\"\"", "transaction.ResumeTests#aReadCannotWrite"),
    A_PLAN_THAT_DEPENDS_ON_THE_CLOCK_IS_KEPT(
            "apply/StatementRunner.java",
            "functions.clockReads() == clockReads",
            "true",
            "apply.CachedPlansTests#aPlanThatDependsOnTheClockIsNotKept");

    final String source;
    final String original;
    final String replacement;
    final String testClass;
    final String testMethod;

    /** The source and the test are named relative to the package {@code io.lightraft.sql}. */
    PlantedTransactionBug(String source, String original, String replacement, String test) {
        this.source = "sql/" + source;
        this.original = original;
        this.replacement = replacement;
        testClass = "io.lightraft.sql." + test.substring(0, test.indexOf('#'));
        testMethod = test.substring(test.indexOf('#') + 1);
    }
}
