package io.lightraft.sql.transaction;

/** A rule of concurrent transactions, broken at one place in a source file, and the test that must notice. */
enum PlantedTransactionBug {
    ANSWERS_ARE_NOT_COMPARED(
            "transaction/replay/Validator.java",
            "!step.expected().matches(run(step))",
            "run(step) == null",
            "transaction.SerializabilityTests#everyAnswerAndAllContentAreThoseOfTheSerialOrder"),
    READS_ARE_NOT_REPEATED(
            "transaction/replay/Validator.java",
            "isNeeded.test(step)",
            "step instanceof Write && isNeeded.test(step)",
            "transaction.SerializabilityTests#everyAnswerAndAllContentAreThoseOfTheSerialOrder"),
    ANSWERS_ARE_COMPARED_BY_THE_RUNNING_HASH(
            "transaction/replay/ExpectedResult.java",
            "expected.equals(result)",
            "io.lightraft.sql.table.RunningHash.fold(0, 0, List.of(expected))"
                    + " == io.lightraft.sql.table.RunningHash.fold(0, 0, List.of(result))",
            "transaction.ResumeTests#valuesOfDifferentTypesAreDifferentAnswers"),
    READS_GO_INTO_THE_LOG(
            "transaction/leader/RequestStatements.java",
            "recorder.read(next(), text)",
            "recorder.write(next(), text)",
            "transaction.ResumeTests#readsStayOutOfTheLog"),
    A_READ_WITHOUT_REPLAY_IGNORES_APPLIED_ENTRIES(
            "transaction/replay/TableChanges.java",
            "changedAt.getOrDefault(table, 0L) > index",
            "false",
            "transaction.SerializabilityTests#everyAnswerAndAllContentAreThoseOfTheSerialOrder"),
    A_READ_WITHOUT_REPLAY_IGNORES_ENTRIES_JUST_BEFORE_ITS_SNAPSHOT(
            "transaction/replay/Recorder.java",
            "!transcript.areUnchanged(inputs)",
            "false",
            "transaction.TranscriptTests#aChangeOfItsTableDiscardsTheRead"),
    A_READ_WITHOUT_REPLAY_IGNORES_OWN_WRITES(
            "transaction/replay/Transcript.java",
            "inputs.intersects(writes.written(settings)) || ",
            "",
            "transaction.SerializabilityTests#everyAnswerAndAllContentAreThoseOfTheSerialOrder"),
    A_READ_OF_THE_CONNECTION_NEEDS_NO_REPLAY(
            "transaction/replay/Transcript.java",
            "TableSet inputs = changes.reads(settings, read);",
            "TableSet inputs = changes.reads(settings, read).isAll() ? TableSet.NONE : changes.reads(settings, read);",
            "transaction.SerializabilityTests#everyAnswerAndAllContentAreThoseOfTheSerialOrder"),
    WRITES_ARE_LEFT_OUT_ON_A_LATER_STATE(
            "transaction/replay/Validator.java",
            "isCurrent() ?",
            "true ?",
            "transaction.PartialReplayTests#onALaterStateEveryWriteIsChecked"),
    A_NEEDED_WRITE_RUNS_WITHOUT_THOSE_THAT_IT_NEEDS(
            "transaction/replay/WriteDependencies.java",
            "needed = needed.union(write.reads());",
            "",
            "transaction.GeneratedPartialReplayTests#everyAnswerIsThatOfPlainSqlite"),
    A_WRITE_THAT_IS_LEFT_OUT_LEAVES_NO_ROWID(
            "transaction/replay/Validator.java",
            "connection.continueFrom(Objects.requireNonNull(write.counts()));",
            "",
            "transaction.GeneratedPartialReplayTests#everyAnswerIsThatOfPlainSqlite"),
    A_TRANSACTION_CONTINUES_WITHOUT_SOME_WRITES(
            "transaction/replay/Validator.java",
            ": Replayed.SOME_WRITES",
            ": Replayed.ALL_WRITES",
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
    A_WAIT_OUTLIVES_ITS_TRANSACTION(
            "transaction/leader/LeaderTransaction.java",
            "current.wakeUp.complete(null)",
            "{}",
            "transaction.ScheduleTests#endsOfTransactions"),
    A_HEAVY_WRITE_KEEPS_THE_TIME_OF_ITS_TRIAL(
            "transaction/replay/Validator.java",
            "transcript.updateClock();",
            "",
            "transaction.HeavyWriteTests#anUpdateThatIsCommittedLaterHasTheLaterTime"),
    A_NEW_GENERATION_IS_NO_CONFLICT(
            "transaction/replay/Validator.java",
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
            "record().checkOn(connection).replayAll();",
            "if (state instanceof Reading) throw EndReason.CONFLICT.exception();record().checkOn(connection).replayAll();",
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
            "transaction.releaseLock();",
            "",
            "transaction.ResumeTests#aHolderThatBecomesConcurrentLetsANestedTransactionCommit"),
    AN_EXPENSIVE_TRANSACTION_IS_STILL_REPEATED(
            "transaction/leader/ExecutionPolicy.java",
            "!budget.affords(statement)",
            "false",
            "transaction.ResumeTests#whatIsExpensiveToRepeatTakesTheWriteLock"),
    A_KEYED_WRITE_IS_ANSWERED_FROM_ITS_TRIAL(
            "HeavyWrites.java",
            "withUnlogged(logged, trial) : applied;",
            "withUnlogged(logged, trial) : new WriteOutcome.Answered(trial);",
            "transaction.EveryWayTests#everyWayGivesTheAnswersAndRowsOfPlainSqlite"),
    A_SEARCH_IS_REPLAYED(
            "transaction/readcommitted/RowWrite.java",
            "searched.ofRows(rowids, values)",
            "statement",
            "transaction.RowLockTests#replays"),
    A_SUBQUERY_IN_SET_IS_REPLAYED(
            "transaction/rewrite/WritePlanner.java",
            "tokens.hasSubquery(set, where)",
            "false",
            "transaction.RowLockTests#replays"),
    A_TABLE_OF_TRIGGERS_IS_READ_WITHOUT_THE_LOCK(
            "transaction/readcommitted/Attempt.java",
            "namesTableOfTriggers(text.sql())",
            "false",
            "transaction.RowLockTests#replays"),
    A_REPLAYED_TRIGGER_LOCKS_NOTHING(
            "transaction/readcommitted/StepReplay.java",
            "runAndLock(step, write.plan());",
            "run(step);",
            "transaction.RowLockTests#replays"),
    A_WRITE_WITHOUT_EFFECT_IS_RECORDED(
            "transaction/readcommitted/RowWrite.java",
            "!trial.hasWritten &&",
            "false &&",
            "transaction.RowLockTests#replays"),
    ROWS_ARE_LOCKED_IN_ANOTHER_ORDER(
            "transaction/lock/LockSet.java",
            "new LinkedHashMap<>()",
            "new java.util.TreeMap<>(java.util.Comparator.comparing(LockKey::toString))",
            "transaction.RowLockTests#waitsAndLocks"),
    LOCKS_END_WHEN_THE_COMMIT_IS_APPENDED(
            "transaction/leader/LeaderTransaction.java",
            "slot.free();",
            "slot.free(); locker.close();",
            "transaction.RowLockTests#aCommitKeepsItsLocksUntilItIsApplied"),
    THE_OLD_ROWID_IS_NOT_LOCKED(
            "transaction/readcommitted/WriteLocks.java",
            "!touched.contains(target, rowid)",
            "false",
            "transaction.RowLockTests#waitsAndLocks"),
    GENERATED_ROWIDS_ARE_LEFT_TO_SQLITE(
            "transaction/readcommitted/RowWrite.java",
            "!own.contains(null)",
            "true",
            "transaction.RowLockTests#replays"),
    AN_UPSERT_THAT_UPDATES_RESERVES_NO_ROWID(
            "transaction/readcommitted/RowWrite.java",
            "name, trial.form.generated",
            "name, List.of()",
            "transaction.RowLockTests#replays"),
    LOCKED_ROWS_ARE_NOT_COMPARED(
            "transaction/readcommitted/StepReplay.java",
            "record.hashes().verify(connection);",
            "",
            "transaction.RowLockTests#lockedRowsAreComparedAfterTheEarlierMembersOfTheGroup"),
    A_COMMIT_IGNORES_WRITES_WITHOUT_LOCKS(
            "transaction/commit/LockCoverage.java",
            "transaction.beginIndex() >= current().start",
            "true",
            "transaction.CommitWithoutReplayTests#randomSchedulesEndAsWithReplays"),
    A_ROW_IS_LOCKED_AFTER_A_STALE_READ(
            "transaction/leader/ReadCommittedRequest.java",
            "appliedIndex() == index",
            "appliedIndex() >= index",
            "transaction.LockByKeyTests#aCommitBetweenTheReadAndTheLockIsNotLost"),
    SKIP_LOCKED_WAITS_FOR_A_ROW_THAT_WAS_JUST_LOCKED(
            "transaction/readcommitted/LockingQuery.java",
            "plan.skipsLocked()",
            "false",
            "transaction.LockByKeyTests#skipLockedNeverWaitsForARowThatWasLockedDuringItsQuery"),
    A_SERIALIZABLE_FOR_UPDATE_IGNORES_ROW_LOCKS(
            "transaction/leader/LockWaits.java",
            "acquire(tables,",
            "acquire(new LockSet(),",
            "transaction.RowLockTests#besideOtherModes"),
    LOCKS_ALONE_ARE_NOT_CONFIRMED(
            "transaction/readcommitted/WriteRecord.java",
            " && locker.count() == 0",
            "",
            "transaction.RowLockTests#besideOtherModes"),
    A_LATER_STATEMENT_MISSES_COMMITTED_ENTRIES(
            "transaction/leader/ReadCommittedRequest.java",
            "writer.freshness().awaitApplied(deadline);",
            "",
            "transaction.RowLockTests#aStatementSeesWhatAFollowerHasAcknowledged"),
    A_WAITER_KEEPS_THE_WRITE_LOCK(
            "transaction/leader/LockWaits.java",
            "giveBackWriteLock(queued.pending());",
            "",
            "transaction.RowLockTests#replays"),
    WRITES_TO_THE_SAME_ROW_COMMUTE(
            "transaction/readcommitted/Steps.java",
            "locks.excludes(write.locks().get())",
            "false",
            "transaction.ReadCommittedStatementsTests#randomTransactionsGiveTheAnswersAndRowsOfPlainSqlite"),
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
            "return undo(shared);",
            "return undo(shared) || true;",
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
    A_BEFORE_TRIGGER_SEES_THE_RESERVED_ROWID(
            "transaction/rowid/RowidTable.java",
            "RowidTable::runsBeforeInsert",
            "trigger -> false",
            "transaction.LoneTransactionTests#everyFormOfInsertAnswersAsInSqlite"),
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
