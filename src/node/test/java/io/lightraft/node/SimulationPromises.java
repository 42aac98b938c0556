package io.lightraft.node;

import io.lightraft.node.storage.DurableLog;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.HardState;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.Message.AppendEntries;
import io.lightraft.raft.api.Message.AppendEntriesResponse;
import io.lightraft.raft.api.Message.InstallSnapshot;
import io.lightraft.raft.api.Message.RequestPreVote;
import io.lightraft.raft.api.Message.RequestPreVoteResponse;
import io.lightraft.raft.api.Message.RequestVote;
import io.lightraft.raft.api.Message.RequestVoteResponse;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Records what one process has promised other nodes, and checks that it keeps its word, also after a restart. */
final class SimulationPromises {

    private record AcknowledgedWrite(long index, long term) {}

    private final long id;
    private final SimulationInvariants invariants;
    private final SimulationLogView log;
    private long commit;
    private long newOfficeTerm;

    /** The last acknowledged entry, unless a write that may replace it is in progress. */
    private @Nullable AcknowledgedWrite acknowledged;

    private long promisedTerm;
    private long promisedVote;

    private final List<Message> requests = new ArrayList<>();
    private boolean logMayHaveChanged;

    /**
     * Starts the record for a new process.
     *
     * @param before the promises of the previous process; the disk must reflect all of them
     */
    SimulationPromises(long id, SimulationInvariants invariants, DurableLog disk, @Nullable SimulationPromises before) {
        this.id = id;
        this.invariants = invariants;
        long base = disk.firstIndex() - 1;
        this.log = new SimulationLogView(base, disk.term(base));
        for (long index = base + 1; index <= disk.lastIndex(); index++) {
            log.append(Entry.empty(disk.term(index), index));
        }
        HardState hard = disk.initialHardState();
        commit = hard.commit();
        if (before != null) {
            SimulationInvariants.check(
                    hard.term() >= before.promisedTerm, "forgot a term", id, hard, before.promisedTerm);
            SimulationInvariants.check(
                    hard.term() > before.promisedTerm || before.promisedVote == 0 || hard.vote() == before.promisedVote,
                    "forgot a vote",
                    id,
                    hard,
                    before.promisedVote);
            AcknowledgedWrite last = before.acknowledged;
            if (last != null && disk.hasLost(last.index, last.term)) {
                last = null; // The node knows of the loss. Every new leader is still checked for all committed entries.
            }
            SimulationInvariants.check(
                    last == null || last.index < log.firstIndex() || log.term(last.index) == last.term,
                    "lost an entry that it had acknowledged",
                    id,
                    last,
                    log.lastIndex());
            acknowledged = last;
            promisedTerm = before.promisedTerm;
            promisedVote = before.promisedVote;
        }
    }

    void beginTurn() {
        requests.clear();
        logMayHaveChanged = false;
    }

    void received(Frame frame) {
        if (frame instanceof Frame.Raft raft) {
            Message message = raft.message();
            if (message instanceof RequestVote || message instanceof RequestPreVote) {
                requests.add(message);
            }
            logMayHaveChanged |= message instanceof AppendEntries || message instanceof InstallSnapshot;
        }
    }

    void leads(long term) {
        newOfficeTerm = term;
    }

    void handedOut(Message.StorageAppend append) {
        if (!logMayHaveChanged) {
            append.responses().forEach(this::checkGrant);
        }
        if (!append.snapshot().isEmpty()) {
            acknowledged = null;
            log.restart(
                    append.snapshot().metadata().index(),
                    append.snapshot().metadata().term());
        }
        for (Entry entry : append.entries()) {
            if (acknowledged != null && entry.index() <= acknowledged.index) {
                acknowledged = null;
            }
            log.append(entry);
            invariants.holds(entry, log.term(entry.index() - 1));
        }
        HardState hard = append.hardState();
        if (!hard.isEmpty()) {
            invariants.commits(id, hard, log, commit);
            commit = hard.commit();
        }
    }

    /** Checks that a granted vote is right for at least one request of this turn. Others may be old duplicates. */
    private void checkGrant(Message response) {
        List<Message> granted = requests.stream()
                .filter(request -> isGrantOf(request, response))
                .toList();
        SimulationInvariants.check(
                granted.isEmpty() || granted.stream().anyMatch(this::isUpToDate),
                "a vote for a worse log",
                granted,
                log.lastTerm(),
                log.lastIndex());
    }

    private static boolean isGrantOf(Message request, Message response) {
        boolean vote =
                request instanceof RequestVote && response instanceof RequestVoteResponse answer && !answer.reject();
        boolean preVote = request instanceof RequestPreVote
                && response instanceof RequestPreVoteResponse asked
                && !asked.reject();
        return (vote || preVote) && request.from() == response.to() && request.term() == response.term();
    }

    /** Whether the candidate's log is at least as up to date as the voter's. Applies to votes and pre-votes. */
    private boolean isUpToDate(Message request) {
        if (request instanceof RequestVote vote) {
            return isUpToDate(vote.lastLogTerm(), vote.lastLogIndex());
        }
        return request instanceof RequestPreVote vote && isUpToDate(vote.lastLogTerm(), vote.lastLogIndex());
    }

    private boolean isUpToDate(long lastLogTerm, long lastLogIndex) {
        return lastLogTerm > log.lastTerm() || (lastLogTerm == log.lastTerm() && lastLogIndex >= log.lastIndex());
    }

    void released(Message response) {
        if (response instanceof AppendEntriesResponse answer) {
            promise(answer.term());
            long term = log.term(answer.index());
            // An entry of a later term has replaced the one that the response refers to.
            boolean replaced = term > answer.term();
            boolean further = acknowledged == null || answer.index() > acknowledged.index;
            if (!answer.reject() && answer.index() >= log.firstIndex() - 1 && term > 0 && !replaced && further) {
                acknowledged = new AcknowledgedWrite(answer.index(), term);
            }
        } else if (response instanceof RequestVoteResponse answer) {
            promise(answer.term());
            if (!answer.reject()) {
                invariants.voted(id, answer.term(), answer.to());
                if (answer.term() == promisedTerm) {
                    promisedVote = answer.to();
                }
            }
        }
    }

    private void promise(long term) {
        if (term > promisedTerm) {
            promisedTerm = term;
            promisedVote = 0;
        }
    }

    void endTurn() {
        if (newOfficeTerm != 0) {
            invariants.hasAllCommitted(id, newOfficeTerm, log);
            newOfficeTerm = 0;
        }
    }
}
