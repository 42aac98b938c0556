package io.lightraft.node;

/** One rule of read leases removed, as a change to one place in a source file, and the script that notices. */
enum PlantedLeaseBug {
    THE_LEADERS_LEASE_RUNS_FROM_THE_ANSWER(
            "aLateAnswerToAStampExtendsNothing", "node/lease/LeaderLease.java", "start = sent;", "start = lastStamp;"),
    A_LEADER_READS_BEFORE_AN_ENTRY_OF_ITS_TERM_IS_COMMITTED(
            "aNewLeaderDoesNotReadBeforeItKnowsWhatIsCommitted",
            "node/lease/LeaderLease.java",
            "raft.hasCommittedInTerm()",
            "true"),
    A_FOLLOWERS_LEASE_RUNS_FROM_THE_ANSWER(
            "aLateGrantExtendsNothing",
            "node/lease/FollowerLease.java",
            "asked.plus(answer.millis())",
            "lastRequest.plus(answer.millis())"),
    A_GRANT_OUTLASTS_THE_LEADERS_LEASE(
            "aFollowersLeaseEndsWithTheLeaders",
            "node/lease/Grantor.java",
            "isGranted ? leftMillis : 0",
            "isGranted ? settings.leaseMillis() : 0"),
    A_GRANT_COUNTS_IN_ANY_RUN_OF_THE_PROCESS(
            "aGrantToAnEarlierRunOfTheProcessGivesNoLease",
            "node/lease/ReadLeases.java",
            "incarnation + \"/lease/\"",
            "\"/lease/\""),
    A_GRANT_CARRIES_THE_COMMIT_INDEX(
            "aHolderThatRestartsLearnsOfTheEntriesThatItSentReceiptsFor",
            "node/lease/Grantor.java",
            "raft.lastIndex()",
            "raft.commitIndex()"),
    A_COMMIT_DOES_NOT_WAIT_FOR_HOLDERS(
            "aCommitWaitsForAHolderThatGetsNoAppends",
            "node/lease/LeaseHolders.java",
            "limit = Math.min(limit, applicant.receivedIndex);",
            ""),
    A_REMOVED_HOLDER_IS_FORGOTTEN(
            "aCommitWaitsForAHolderThatWasRemoved",
            "node/lease/LeaseHolders.java",
            "if (nowMillis < applicant.heldUntilMillis)",
            "if (nowMillis < applicant.heldUntilMillis && raft.matchIndex(entry.getKey()) > 0)"),
    A_HOLDERS_READ_POINT_IS_ITS_COMMIT_INDEX(
            "aHolderKnowsOfAWriteBeforeItIsCommitted",
            "node/lease/ReadLeases.java",
            "grantor != null ? raft.commitIndex() : following.readPoint()",
            "raft.commitIndex()"),
    THE_RECEIPT_IS_SENT_BEFORE_READERS_SEE_THE_ENTRY(
            "aHolderThatIsPausedRightAfterItsReceiptShowsTheEntry",
            "node/lease/ReadLeases.java",
            "publishLease();",
            "if (hasNewEntries && sendsReceipts()) { hasNewEntries = false;"
                    + " sender.send(raft.leaderId(), new Frame.Receipt(term, following.readPoint())); } publishLease();"),
    A_READER_GETS_THE_INDEX_AND_THE_END_SEPARATELY(
            "aReaderThatIsPausedDoesNotUseANewLeaseWithAnOldReadPoint",
            "node/read/LeasedReads.java",
            "return lease.isValidAt(clock.get()) &&",
            "return holdsLease() &&"),
    A_READER_LEAVES_THE_CLOCK_TO_THE_LOOP(
            "aNewLeaderWaitsForTheLeaseOfAPausedOne",
            "node/lease/ReadLease.java",
            "now.millisUntil(end) > 0",
            "this != NONE"),
    AN_UNCOMMITTED_ENTRY_IS_KNOWN_BY_ITS_INDEX_ALONE(
            "aHolderExaminesAnEntryThatReplacesAnUncommittedOne",
            "node/api/PendingCache.java",
            ".thenComparingLong(EntryId::term)",
            ""),
    THE_LOOP_READS_THE_CLOCK_BEFORE_IT_TAKES_ITS_EVENTS(
            "aLeaderThatIsPausedInATurnAnswersNoLaterReadFromItsLease",
            "node/EventLoop.java",
            "long nowMillis = clock.getAsLong();",
            "long nowMillis = clock.getAsLong(); takeQueued();"),
    A_START_DOES_NOT_SET_THE_TIMER(
            "aVoterThatHasRestartedAssumesALease", "node/lease/ReadLeases.java", "timer.raise(startWaitMillis);", ""),
    SENDING_A_STAMP_DOES_NOT_SET_THE_TIMER(
            "aLeaderThatVotesReportsTheLeasesThatItGranted",
            "node/lease/Grantor.java",
            "timer.raise(settings.waitMillis());",
            ""),
    ANSWERING_A_STAMP_DOES_NOT_SET_THE_TIMER(
            "aCandidateCountsItsOwnTimer", "node/lease/ReadLeases.java", "timer.raise(settings.waitMillis());", ""),
    APPENDS_DO_NOT_CARRY_THE_TIMER(
            "theRemainingVotersKnowOfALeaseThatOnlyFormerVotersHaveConfirmed",
            "node/lease/ReadLeases.java",
            " || message instanceof Message.AppendEntries;",
            ";"),
    VOTES_DO_NOT_CARRY_THE_TIMER(
            "aVoteTellsACandidateOfALeaseThatItNeverHeardOf",
            "node/lease/ReadLeases.java",
            "message instanceof Message.RequestVoteResponse || ",
            ""),
    PRE_VOTES_CARRY_THE_TIMER_INSTEAD(
            "aLeaseThatBeginsAfterAPreVoteCounts",
            "node/lease/ReadLeases.java",
            "Message.RequestVoteResponse",
            "Message.RequestPreVoteResponse"),
    A_NEW_LEADER_DOES_NOT_WAIT(
            "aNewLeaderWaitsForTheLeaseOfAPausedOne",
            "node/lease/Grantor.java",
            "now.monotonicMillis() + timer.remainingMillis()",
            "now.monotonicMillis()"),
    A_NEW_LEADER_WAITS_ONLY_IF_LEASES_ARE_ON(
            "leasesThatWereJustTurnedOffStillCount",
            "node/lease/Grantor.java",
            "nowMillis < firstCommitMillis",
            "nowMillis < firstCommitMillis && settings.mode().get() != LeaseMode.NONE"),
    THE_WAIT_IS_NO_LONGER_THAN_THE_LEASE(
            "theWaitCoversASlowClockAtTheHolderAndFastOnesElsewhere",
            "node/api/state/LeaseSettings.java",
            "WAIT_MILLIS = 500",
            "WAIT_MILLIS = 400"),
    A_LEASE_IGNORES_THE_WALL_CLOCK(
            "aLeaseEndsWhileItsMachineSleeps",
            "node/lease/ClockReading.java",
            "later.wallMillis - wallMillis",
            "Long.MAX_VALUE");

    /** The method of {@link LeaseSafetyTests} that must find a stale read. */
    final String script;

    final String source;
    final String original;
    final String replacement;

    PlantedLeaseBug(String script, String source, String original, String replacement) {
        this.script = script;
        this.source = source;
        this.original = original;
        this.replacement = replacement;
    }
}
