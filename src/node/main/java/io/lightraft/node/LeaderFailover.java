package io.lightraft.node;

import io.lightraft.node.health.PeerContacts;
import io.lightraft.raft.Raft;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.Role;

/**
 * Campaigns soon after the leader's process has died, instead of waiting for the election timeout. All followers see the
 * death at about the same moment, so they take turns, or they would split the vote. A follower tries again after a while:
 * its first attempt may have reached a voter that did not know of the death yet. Owned by the raft loop.
 */
final class LeaderFailover {

    /** How often a follower campaigns early. After that, the election timeout takes over. */
    private static final int MAX_ATTEMPTS = 3;

    /** The turns between two attempts of one node. The other nodes make their attempts in between. */
    private static final int SLOTS_BETWEEN_ATTEMPTS = 3;

    private final Raft raft;
    private final PeerContacts contacts;
    private final int turnTicks;
    private long deadLeadersTerm = -1;
    private int waitTicks;
    private int attemptsLeft;

    /**
     * Creates an instance that is idle until a leader dies.
     *
     * @param turnTicks the ticks between two nodes' turns; about the time that an election takes
     */
    LeaderFailover(Raft raft, PeerContacts contacts, int turnTicks) {
        this.raft = raft;
        this.contacts = contacts;
        this.turnTicks = turnTicks;
    }

    void died(long peer) {
        if (raft.role() == Role.FOLLOWER && raft.leaderId() == peer) {
            raft.forgetLeader();
            deadLeadersTerm = raft.term();
            attemptsLeft = MAX_ATTEMPTS;
            waitTicks = 1 + votersBefore() * turnTicks;
        }
    }

    /** Counts the voters whose turn comes first: the reachable ones with lower ids. */
    private int votersBefore() {
        return (int) raft.confState().voters().stream()
                .filter(id -> id < raft.id() && contacts.isConnected(id))
                .count();
    }

    /** Postpones this node's turn when another node asks for votes and its log is no shorter. */
    void otherCampaigns(Message.RequestPreVote request) {
        if (request.lastLogIndex() >= raft.lastIndex()) {
            waitTicks = SLOTS_BETWEEN_ATTEMPTS * turnTicks;
        }
    }

    /**
     * Campaigns when it is this node's turn. Does nothing once the term has changed, since another node has campaigned
     * then.
     */
    void tick() {
        if (raft.leaderId() == 0 && raft.term() == deadLeadersTerm && attemptsLeft > 0 && --waitTicks <= 0) {
            attemptsLeft--;
            waitTicks = SLOTS_BETWEEN_ATTEMPTS * turnTicks;
            raft.campaign();
        }
    }
}
