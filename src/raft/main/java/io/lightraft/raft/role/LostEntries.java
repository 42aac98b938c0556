package io.lightraft.raft.role;

import io.lightraft.raft.api.Message.RequestPreVote;
import io.lightraft.raft.log.LogEnd;
import io.lightraft.raft.log.LogStorage;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps a node whose log was damaged from electing a leader that lacks what the node had acknowledged (Alagappan et
 * al., "Protocol-Aware Recovery for Consensus-Based Storage", FAST 2018). It votes as if it still had those entries,
 * also in its own campaigns.
 *
 * <p>Perhaps no node has them. So it also votes for a log that is as up to date as those of all other voters: if an
 * entry was committed and any copy is left, that log has it. Voters tell where their logs end whenever they campaign.
 * Their votes for this node count too, as some never campaign: they may not know that they are voters.
 *
 * <p>The lost entries may have changed the members, so this node's own configuration doesn't say who those voters are. The
 * candidate's log does. Take the first committed entry that it lacks: all earlier changes of members are in that log, so
 * one of its configurations has committed the entry. A candidate therefore names the voters of them all. A voter
 * whose removal it has applied is not among them: that one no longer campaigns, and may be gone for good.
 */
final class LostEntries {
    /** What another node has said about its log in a campaign. */
    private record OtherLog(LogEnd end, List<Long> voters) {}

    private final long self;
    private final Optional<LogEnd> endBeforeDamage;
    private final long initialTerm;
    private final Map<Long, OtherLog> otherLogs = new HashMap<>();

    LostEntries(long self, LogStorage storage) {
        this.self = self;
        this.endBeforeDamage = storage.endBeforeDamage();
        this.initialTerm = storage.initialHardState().term();
    }

    void heard(RequestPreVote request) {
        // A node in an earlier term could still get the entries from their leader, and so commit them.
        long termOfSender = request.term() - 1;
        if (endBeforeDamage.isPresent() && termOfSender >= initialTerm) {
            LogEnd end = new LogEnd(request.lastLogIndex(), request.lastLogTerm());
            otherLogs.put(request.from(), new OtherLog(end, request.voters()));
        }
    }

    boolean areMissingFrom(LogEnd log) {
        return endBeforeDamage.filter(end -> !log.isAtLeast(end)).isPresent();
    }

    boolean allowVoteFor(long candidate, LogEnd log) {
        OtherLog told = otherLogs.get(candidate);
        return !areMissingFrom(log) || (told != null && told.end.equals(log) && allowLeaderWith(log, told.voters));
    }

    /** Whether a log has the lost entries, or else is known to be as up to date as those of these voters. */
    boolean allowLeaderWith(LogEnd log, Collection<Long> voters) {
        return !areMissingFrom(log)
                || voters.stream()
                        .filter(voter -> voter != self)
                        .map(otherLogs::get)
                        .allMatch(other -> other != null && log.isAtLeast(other.end));
    }
}
