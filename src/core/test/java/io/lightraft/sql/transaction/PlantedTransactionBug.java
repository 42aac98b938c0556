package io.lightraft.sql.transaction;

/** A rule of concurrent transactions, broken at one place in a source file, and the test that must notice. */
enum PlantedTransactionBug {
    ANSWERS_ARE_NOT_COMPARED(
            "transaction/Transcript.java",
            "? null : Conflict.ofAnswer(step.text.sql())",
            "? null : null",
            "transaction.SerializabilityTests#everyAnswerAndAllContentAreThoseOfTheSerialOrder"),
    READS_ARE_NOT_REPEATED(
            "transaction/Transcript.java",
            "isUnchangedRead(step, lastSqlIndex) ?",
            "step.isRead() ?",
            "transaction.SerializabilityTests#everyAnswerAndAllContentAreThoseOfTheSerialOrder"),
    ANSWERS_ARE_COMPARED_BY_THE_RUNNING_HASH(
            "transaction/ExpectedResult.java",
            "expected.equals(result)",
            "io.lightraft.sql.table.RunningHash.fold(0, 0, List.of(expected))"
                    + " == io.lightraft.sql.table.RunningHash.fold(0, 0, List.of(result))",
            "transaction.ResumeTests#valuesOfDifferentTypesAreDifferentAnswers"),
    READS_GO_INTO_THE_LOG(
            "transaction/RequestStatements.java",
            "transcript.read(connection, statement, text)",
            "transcript.write(connection, statement, text, false)",
            "transaction.ResumeTests#readsStayOutOfTheLog"),
    A_READ_WITHOUT_REPLAY_IGNORES_APPLIED_ENTRIES(
            "transaction/TableChanges.java",
            "changedAt.getOrDefault(table, 0L) > index",
            "false",
            "transaction.SerializabilityTests#everyAnswerAndAllContentAreThoseOfTheSerialOrder"),
    A_READ_WITHOUT_REPLAY_IGNORES_ENTRIES_JUST_BEFORE_ITS_SNAPSHOT(
            "transaction/Transcript.java",
            "!isSameSchema || changes.changedSince(validAt, inputs)",
            "!isSameSchema",
            "transaction.TranscriptTests#aChangeOfItsTableDiscardsTheRead"),
    A_READ_WITHOUT_REPLAY_IGNORES_OWN_WRITES(
            "transaction/Transcript.java",
            "inputs.intersects(writes.written(settings)) || ",
            "",
            "transaction.SerializabilityTests#everyAnswerAndAllContentAreThoseOfTheSerialOrder"),
    A_READ_OF_THE_CONNECTION_NEEDS_NO_REPLAY(
            "transaction/Transcript.java",
            "TableSet inputs = changes.reads(settings, read);",
            "TableSet inputs = changes.reads(settings, read).isAll() ? TableSet.NONE : changes.reads(settings, read);",
            "transaction.SerializabilityTests#everyAnswerAndAllContentAreThoseOfTheSerialOrder"),
    WRITES_ARE_LEFT_OUT_ON_A_LATER_STATE(
            "transaction/Transcript.java",
            "return isValidAt(connection, lastSqlIndex)",
            "return true",
            "transaction.PartialReplayTests#onALaterStateEveryWriteIsChecked"),
    A_NEEDED_WRITE_RUNS_WITHOUT_THOSE_THAT_IT_NEEDS(
            "transaction/WriteDependencies.java",
            "needed = needed.union(write.reads());",
            "",
            "transaction.GeneratedPartialReplayTests#everyAnswerIsThatOfPlainSqlite"),
    A_WRITE_THAT_IS_LEFT_OUT_LEAVES_NO_ROWID(
            "transaction/Transcript.java",
            "connection.skip(step.rowid);",
            "",
            "transaction.GeneratedPartialReplayTests#everyAnswerIsThatOfPlainSqlite"),
    A_TRANSACTION_CONTINUES_WITHOUT_SOME_WRITES(
            "transaction/SharedWriter.java",
            "leftOut.isEmpty() ? transcript : null",
            "transcript",
            "transaction.PartialReplayTests#theNextStatementSeesTheWritesThatWereLeftOut"),
    READS_WITHOUT_A_READ_POINT_ARE_NEVER_CONFIRMED(
            "transaction/TransactionClient.java",
            "replicator.leadership().term() == term;",
            "true;",
            "transaction.LikelyWritersTests#oneThatOnlyReadsFailsIfAnotherNodeMayHaveLedMeanwhile"),
    A_PARKED_TRANSACTION_TAKES_THE_LOCK_WITHOUT_ITS_WRITES(
            "transaction/LiveTransaction.java",
            "current.replay(fresh, Transcript.UNKNOWN_STATE)",
            "term != 0 ? null : current.replay(fresh, Transcript.UNKNOWN_STATE)",
            "transaction.SerializabilityTests#everyAnswerAndAllContentAreThoseOfTheSerialOrder"),
    A_NEW_GENERATION_IS_NO_CONFLICT(
            "transaction/Transcript.java",
            "return Conflict.SCHEMA;",
            "return null;",
            "transaction.ResumeTests#aNewSchemaOrNewStatisticsAreAConflict"),
    A_CHECK_IS_SKIPPED_BEHIND_ANOTHER_MEMBER(
            "transaction/GroupCheck.java",
            "passed.isEmpty() && isLast && ",
            "isLast && ",
            "transaction.AnomalyTests#noWriteSkewWithinAGroup"),
    A_PARKED_TRANSACTION_OUTLIVES_ITS_TERM(
            "transaction/GroupCheck.java",
            "member.live().term() != term",
            "false",
            "transaction.ResumeTests#aTransactionEndsWithTheTermOfItsFirstWriteAlthoughTheSameNodeLeadsAgain"),
    A_STALE_SNAPSHOT_IS_REFUSED(
            "transaction/LiveTransaction.java",
            "? null : moveToPresent(current)",
            "? null : own != null ? Conflict.SCHEMA : moveToPresent(current)",
            "transaction.ResumeTests#aStaleSnapshotIsCheckedInsteadOfRefused"),
    A_STALE_SNAPSHOT_IS_NOT_CHECKED(
            "transaction/LiveTransaction.java",
            "current.replay(fresh, Transcript.UNKNOWN_STATE)",
            "term == 0 ? null : current.replay(fresh, Transcript.UNKNOWN_STATE)",
            "transaction.AnomalyTests#noLostUpdate"),
    FOR_UPDATE_TAKES_NO_LOCK(
            "transaction/RequestRunner.java",
            "locking != Locking.AS_NEEDED",
            "false",
            "transaction.ResumeTests#forUpdateTakesTheWriteLock"),
    AN_OUTER_TRANSACTION_KEEPS_THE_LOCK(
            "transaction/RequestRunner.java",
            "live.park(live.term());",
            "",
            "transaction.ResumeTests#aHolderThatBecomesConcurrentLetsANestedTransactionCommit"),
    AN_EXPENSIVE_TRANSACTION_IS_STILL_REPEATED(
            "transaction/RequestStatements.java",
            "&& !transcript.isExpensive()",
            "",
            "transaction.ResumeTests#whatIsExpensiveToRepeatTakesTheWriteLock"),
    A_KEYED_WRITE_IS_ANSWERED_FROM_ITS_TRIAL(
            "HeavyWrites.java",
            "withUnlogged(logged, trial) : applied;",
            "withUnlogged(logged, trial) : new WriteOutcome.Answered(trial);",
            "transaction.EveryWayTests#everyWayGivesTheAnswersAndRowsOfPlainSqlite"),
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
            "transaction/GroupCheck.java",
            "return undo(shared);",
            "return undo(shared) || true;",
            "transaction.GroupCommitTests#aMemberThatEndsTheSqliteTransactionFailsAlone"),
    A_COMMIT_THAT_TIMES_OUT_STAYS_QUEUED(
            "transaction/ServedTransaction.java",
            "!leader.groups().withdraw(member)",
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
