package io.lightraft.node;

/** A bug that other projects have shipped, expressed as a change to one place in a source file. */
enum PlantedBug {
    A_VOTE_IS_NOT_WRITTEN_TO_DISK(
            "node/StorageWorker.java",
            "log.append(hardState, append.entries())",
            "log.append(new HardState(hardState.term(), 0, hardState.commit()), append.entries())"),
    A_TERM_OR_VOTE_IS_NOT_SYNCED_BEFORE_THE_ANSWER(
            "node/StorageWorker.java",
            "!append.entries().isEmpty() || isPromise(hardState)",
            "!append.entries().isEmpty()"),
    ENTRIES_ARE_ACKNOWLEDGED_BEFORE_THEY_ARE_SYNCED(
            "node/StorageWorker.java",
            "boolean mustSync = false;",
            "boolean mustSync = false; for (Task early : tasks) { if (early instanceof Append append) {"
                    + " release.accept(append.message().responses()); } }"),
    THE_LEADER_COUNTS_ITSELF_BEFORE_ITS_DISK_HAS_THE_ENTRY(
            "raft/role/LeaderProposals.java",
            "state.log.append(entries);",
            "state.log.append(entries); state.tracker.progress(state.id()).maybeUpdate(state.log.lastIndex());"),
    A_STALE_APPEND_CUTS_THE_LOG(
            "raft/log/RaftLog.java",
            "append(entries.subList(known, entries.size()))",
            "append(entries.subList((int) Math.max(0, Math.min(entries.size(), committed - prevIndex)),"
                    + " entries.size()))"),
    A_HEARTBEAT_COMMITS_WHAT_WAS_NOT_CHECKED(
            "raft/role/LogReplication.java",
            "Math.min(peer.matchIndex(), state.log.committed())",
            "state.log.committed()"),
    A_VOTE_LOOKS_AT_THE_TERM_OF_THE_LOG_ONLY(
            "raft/log/RaftLog.java", "otherLastTerm == term && otherLastIndex >= lastIndex()", "otherLastTerm == term"),
    A_PRE_VOTE_HAS_A_WEAKER_LOG_CHECK_THAN_THE_VOTE(
            "raft/role/Elections.java",
            "request.term() > state.term())\n"
                    + "                && isUpToDate(request.from(), request.lastLogIndex(), request.lastLogTerm())",
            "request.term() > state.term())"),
    TWO_VOTES_ARE_GIVEN_IN_ONE_TERM(
            "raft/role/Elections.java", "(free || state.vote() == request.from())", "state.leaderId() == 0"),
    READ_INDEX_BEFORE_AN_ENTRY_OF_THE_OWN_TERM_IS_COMMITTED(
            "raft/role/ReadIndexRounds.java", "if (!state.log.matches(committed, state.term()))", "if (committed < 0)"),
    A_READ_JOINS_A_ROUND_THAT_IS_UNDER_WAY(
            "node/read/LinearizableReads.java",
            "waiting.add(new Waiter(future, deadline));",
            "(round == null ? waiting : round.readers).add(new Waiter(future, deadline));"),
    A_READ_DOES_NOT_WAIT_UNTIL_ITS_INDEX_IS_APPLIED(
            "node/read/LinearizableReads.java",
            "round.readers) {\n            waiter.index = index;",
            "round.readers) { waiter.index = 0;"),
    A_PROPOSAL_IS_APPENDED_EACH_TIME_IT_ARRIVES(
            "node/proposal/ProposalIntake.java",
            "long first = source.next;",
            "long first = frame.firstNumber(); source.next = first;"),
    A_PROPOSAL_IS_KNOWN_BY_ITS_NUMBER_ONLY(
            "node/proposal/ProposalOrigin.java",
            "!header.incarnation().equals(incarnation) ? null : windows.get(term)",
            "windows.isEmpty() ? null : windows.lastEntry().getValue()"),
    A_PROPOSAL_THAT_WAS_APPENDED_IS_CALLED_REFUSED(
            "node/proposal/CommandAppender.java",
            "case APPENDED -> ProposalReply.APPENDED;",
            "case APPENDED -> ProposalReply.TRANSFERRING;"),
    THE_FLAG_OF_A_TRANSFER_LEAKS(
            "raft/role/Leader.java",
            "            transferee = 0;\n            if (state.config.has(Feature.CHECK_QUORUM)",
            "            if (state.config.has(Feature.CHECK_QUORUM)"),
    AN_ENTRY_IS_APPLIED_BEFORE_THE_OWN_DISK_HAS_IT(
            "raft/role/ServerState.java", "config.has(Feature.APPLY_BEFORE_STORED)", "true"),
    A_LEARNER_IS_COUNTED(
            "raft/tracker/ProgressTracker.java",
            "return voters.committedIndex(matchIndex);",
            "return new io.lightraft.raft.quorum.MajorityConfig(java.util.List.copyOf(progress.keySet()))"
                    + ".committedIndex(matchIndex);"),
    TWO_MEMBERSHIP_CHANGES_OVERLAP(
            "raft/role/LeaderProposals.java",
            "return pendingConfIndex <= state.log.applied()\n                && state",
            "return state"),
    THE_BATCH_IS_NOT_SYNCED(
            "node/storage/segment/SegmentWriter.java",
            "        tail.file().sync();\n        position +=",
            "        position +="),
    AN_ENTRY_OF_AN_OLD_TERM_IS_COMMITTED_BY_COUNTING(
            "raft/log/RaftLog.java",
            "if (index <= committed || !matches(index, leaderTerm)) {",
            "if (index <= committed) {"),
    A_FOLLOWER_ACKNOWLEDGES_ITS_LAST_INDEX("raft/log/RaftLog.java", "return checked;", "return lastIndex();"),
    A_FOLLOWER_COMMITS_WHAT_WAS_NOT_CHECKED(
            "raft/log/RaftLog.java",
            "commitTo(Math.min(leaderCommit, checked))",
            "commitTo(Math.min(leaderCommit, lastIndex()))"),
    ONE_HALF_OF_A_JOINT_CONFIGURATION_COMMITS(
            "raft/quorum/JointConfig.java",
            "return Math.min(incoming.committedIndex(ackedIndex), outgoing.committedIndex(ackedIndex));",
            "return incoming.committedIndex(ackedIndex);"),
    ONE_HALF_OF_A_JOINT_CONFIGURATION_ELECTS(
            "raft/quorum/JointConfig.java", "VoteResult out = outgoing.voteResult(votes);", "VoteResult out = in;"),
    A_LEADER_ANSWERS_READS_ALONE("raft/role/ReadIndexRounds.java", "if (decidesAlone || ", "if (committed >= 0 || "),
    A_HEARTBEAT_OF_AN_EARLIER_ROUND_CONFIRMS_A_READ(
            "raft/role/ReadIndexRounds.java",
            "ackedRounds.merge(from, parse(context), Math::max)",
            "ackedRounds.put(from, newestRound())"),
    A_NAME_OF_A_READ_ROUND_IS_USED_AGAIN(
            "node/read/LinearizableReads.java", "incarnation + \"/\" + ++questionCount", "incarnation + \"/\""),
    A_SNAPSHOT_DOES_NOT_BRING_ITS_MEMBERSHIP(
            "raft/role/Membership.java",
            "        rebuild(metadata.confState());\n        return true;",
            "        return true;"),
    A_SNAPSHOT_IS_ACKNOWLEDGED_BEFORE_IT_IS_INSTALLED(
            "node/StorageWorker.java",
            "installer.install(append);",
            "release.accept(append.responses()); installer.install(append);"),
    THE_MARK_OF_AN_INSTALLATION_GOES_BEFORE_THE_LOG_RESTARTS(
            "node/snapshot/SnapshotInstaller.java",
            "restartLog(metadata);\n            files.deleteMarker();",
            "files.deleteMarker();\n            restartLog(metadata);"),
    AN_INTERRUPTED_INSTALLATION_IS_NOT_FINISHED(
            "node/snapshot/SnapshotInstaller.java",
            "if (marker.isPresent()) {",
            "if (marker.isPresent() && marker.get().index() < 0) {"),
    THE_LOG_RESTARTS_ONE_TOO_EARLY_BEHIND_A_SNAPSHOT(
            "node/snapshot/SnapshotInstaller.java",
            "            log.installSnapshot(metadata);",
            "log.installSnapshot(new SnapshotMetadata(metadata.confState(), metadata.index() - 1, metadata.term()));"),
    THE_LOG_IS_SHORTENED_BEFORE_THE_STATE_IS_ON_DISK(
            "node/snapshot/LogCompaction.java", "target > compactedIndex && !state.makeDurable()", "false"),
    AN_ENTRY_IS_APPLIED_TWICE_AFTER_A_CRASH(
            "node/CoreSettings.java", "applied.index(),", "Math.max(0, applied.index() - 1),"),
    OTHERS_WRITE_UNDER_THE_WRITE_LOCK_OF_A_TRANSACTION(
            "node/proposal/WriteQueue.java",
            "if (lock == null && queue.isEmpty() || frame.term() != currentTerm) {",
            "if (currentTerm > 0) {"),
    THE_WRITE_LOCK_IS_GRANTED_BEFORE_ALL_BEFORE_IT_IS_APPLIED(
            "node/proposal/WriteQueue.java", "&& lockBarrierIndex <= index", ""),
    A_TRANSACTION_APPENDS_AFTER_IT_HAS_LOST_THE_WRITE_LOCK(
            "node/proposal/WriteQueue.java",
            "return asked == lock && !asked.isOver() && leads.test(asked.term());",
            "return leads.test(asked.term());"),
    A_WRITE_LOCK_OUTLIVES_ITS_TERM(
            "node/proposal/WriteQueue.java",
            "return asked == lock && !asked.isOver() && leads.test(asked.term());",
            "return asked == lock || lock == null && !leads.test(asked.term());"),
    A_COMMIT_IS_CALLED_LOST_WHILE_IT_MAY_STILL_BE_APPLIED(
            "node/proposal/LockedAppends.java", "open.peek().term < entry.term()", "open.peek().term <= entry.term()"),
    A_COMMIT_IS_KNOWN_BY_ITS_INDEX_ONLY(
            "node/proposal/LockedAppends.java",
            "first.index == entry.index() && first.term == entry.term()",
            "first.index == entry.index()"),
    ALL_MEMBERS_OF_A_GROUP_HAVE_THE_SAME_BASE(
            "node/proposal/LockedAppends.java", ".apply(previous + i)", ".apply(previous)"),
    A_GROUP_IS_ANSWERED_WITH_ITS_FIRST_MEMBER("node/proposal/LockedAppends.java", "previous + 1 + i,", "previous + 1,"),
    A_MEMBER_OF_A_GROUP_IS_TAKEN_FOR_A_PROPOSAL(
            "node/proposal/LockedAppends.java", "LAST_NUMBER - commands.size() + 1", "LAST_NUMBER"),
    AN_EMPTIED_NODE_IS_TAKEN_IN_WITHOUT_A_CHANGE(
            "node/membership/BlankNodeAdmission.java",
            "asked.put(from, new Applicant(join.incarnation(), raft.term(), 0, false));",
            "asked.put(from, new Applicant(join.incarnation(), raft.term(), 0, false)); answer(from, asked.get(from));"),
    AN_EMPTIED_NODE_VOTES_AS_IF_IT_HAD_NEVER_VOTED(
            "node/membership/ClusterBootstrap.java",
            "        if (phase != Phase.JOINED) {\n            return true;",
            "        if (phase == Phase.BEGINNING) {\n            return true;");

    final String source;
    final String original;
    final String replacement;

    PlantedBug(String source, String original, String replacement) {
        this.source = source;
        this.original = original;
        this.replacement = replacement;
    }
}
