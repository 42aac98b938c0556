package io.lightraft.node.health;

import io.lightraft.common.HowTo;
import io.lightraft.node.api.ReplicaConfig;
import io.lightraft.node.api.state.WriteBlocker;
import io.lightraft.raft.Raft;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.PeerStatus;
import io.lightraft.raft.api.Role;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether this node may lead. It may not while its disk hangs or its state is wrong. With a full disk, or an
 * entry that it can't apply, it may lead but takes no writes. Owned by the raft loop.
 *
 * <p>A disk hangs when writes were handed to the storage worker, and it has not answered for an election timeout. For a
 * leader that counts only while the others commit without it: if all disks are slow, the next leader's would be as
 * well. Time is counted in ticks, so that a pause of the whole process does not look like a hanging disk.
 */
public final class NodeHealth {

    /** The election timeouts between two attempts of a leader with a full disk to transfer its leadership. */
    private static final int TRANSFER_ELECTION_TIMEOUTS = 2;

    /** How long clients wait on a node that can't apply entries. Another node may be able to answer at once. */
    private static final int STANDSTILL_TIMEOUT_MILLIS = 3_000;

    private final Raft raft;
    private final HowTo howTo;
    private final ReplicaConfig config;
    private final Supplier<@Nullable String> quarantine;
    private final FullDisk fullDisk;

    /**
     * How many responses the storage worker still owes this node. Responses to peers go out directly, and are not
     * counted.
     */
    private long missingAnswers;

    private long silentTicks;
    private long dispensableTicks;
    private boolean stalled;
    private boolean mustNotLead;
    private @Nullable String diskShortage;
    private boolean waitsForDisk;

    /** Describes the entry that can't be applied here; null if there is none. */
    private @Nullable String stuckReason;

    private @Nullable WriteBlocker blocker;

    private long standstillTicks;

    /**
     * Creates the health check of one node.
     *
     * @param quarantine why this node is in quarantine; null when it is not
     */
    public NodeHealth(Raft raft, ReplicaConfig config, Supplier<@Nullable String> quarantine) {
        this.howTo = config.howTo();
        this.raft = raft;
        this.config = config;
        this.quarantine = quarantine;
        fullDisk = new FullDisk(raft, TRANSFER_ELECTION_TIMEOUTS * config.electionTimeoutTicks());
    }

    public HowTo howTo() {
        return howTo;
    }

    /** Records that a write was handed to the storage worker. */
    public void handedOut(Message.StorageAppend append) {
        silentTicks = missingAnswers == 0 ? 0 : silentTicks;
        missingAnswers += append.responses().stream()
                .filter(response -> response.to() == config.raftId())
                .count();
    }

    /** Records a response from the storage worker. */
    public void answered() {
        missingAnswers--;
        silentTicks = 0;
    }

    /**
     * Records a shortage of disk space.
     *
     * @param shortage describes the shortage; null when there is enough space again
     * @param workerWaits whether this node can't go on until there is space
     */
    public void shortage(@Nullable String shortage, boolean workerWaits) {
        diskShortage = shortage;
        waitsForDisk = workerWaits;
        fullDisk.shortage(whatIsMissing());
    }

    /**
     * Records whether this node is stuck at an entry.
     *
     * @param why why it can't apply the next entry; null when it can
     */
    public void setStuckReason(@Nullable String why) {
        boolean begins = stuckReason == null && why != null;
        boolean ends = stuckReason != null && why == null;
        stuckReason = why;
        if (begins || ends) {
            fullDisk.shortage(whatIsMissing());
        }
    }

    /** Records what has been holding up writes for seconds; null if nothing has. A stuck leader hands over. */
    public void setBlocker(@Nullable WriteBlocker newBlocker) {
        boolean wasStuck = stuckCall() != null;
        blocker = newBlocker;
        if (wasStuck != (stuckCall() != null)) {
            fullDisk.shortage(whatIsMissing());
        }
    }

    private @Nullable String stuckCall() {
        return blocker != null && blocker.stuck() ? blocker.description() : null;
    }

    private @Nullable String whatIsMissing() {
        return stuckReason != null ? stuckReason : diskShortage != null ? diskShortage : stuckCall();
    }

    private boolean isBlocked() {
        return waitsForDisk || stuckReason != null || stuckCall() != null;
    }

    /** Whether clients should use another node. */
    public boolean mustNotServe() {
        return mustNotLead || isBlocked();
    }

    /**
     * Returns why this node applies no entries, and so would not see the outcome of a write. Null if it does apply
     * them, and always on a leader, which refuses the write instead.
     */
    public @Nullable String standstill() {
        return isBlocked() && raft.role() != Role.LEADER ? whatIsMissing() : null;
    }

    /** Whether the {@link #standstill} has lasted so long that waiting requests should be refused. */
    public boolean isLongStandstill() {
        return standstillTicks * config.tickMillis() > STANDSTILL_TIMEOUT_MILLIS;
    }

    /** Whether the disk is full, or this node is stuck at an entry. In both cases it takes no writes as a leader. */
    public boolean refusesWrites() {
        return whatIsMissing() != null;
    }

    /** Whether this node must not lead, as of the last tick. */
    public boolean mustNotLead() {
        return mustNotLead;
    }

    public boolean ignores(Message message) {
        return fullDisk.ignores(message);
    }

    /**
     * Makes a leader step down if its disk hangs or it is in quarantine. It still sends heartbeats, so the others would
     * not notice.
     */
    public void tick() {
        silentTicks++;
        standstillTicks = standstill() == null ? 0 : standstillTicks + 1;
        dispensableTicks = isDispensable() ? dispensableTicks + 1 : 0;
        stalled = missingAnswers > 0 && silentTicks > config.electionTimeoutTicks();
        boolean inTheWay = stalled && dispensableTicks > config.electionTimeoutTicks();
        mustNotLead = inTheWay || quarantine.get() != null;
        if (mustNotLead) {
            raft.stepDown(inTheWay ? "disk-stall" : "quarantine");
        }
        fullDisk.tick();
    }

    /**
     * Whether the others have committed entries that this leader does not have on disk yet. True if this node does not
     * lead.
     */
    private boolean isDispensable() {
        PeerStatus self = raft.peers().get(raft.id());
        return self == null || self.matchIndex() < raft.commitIndex();
    }

    /** Describes what keeps this node from doing all of its work, or returns null if nothing does. */
    @Nullable
    public String impediment() {
        String quarantined = quarantine.get();
        String shortage = whatIsMissing();
        if (quarantined != null) {
            return "in quarantine: " + quarantined;
        }
        if (shortage != null) {
            return shortage;
        }
        if (stalled) {
            return "the disk has not responded for " + silentTicks * config.tickMillis() + " ms";
        }
        return blocker == null ? null : blocker.description();
    }
}
