package io.lightraft.node;

import java.util.SplittableRandom;

/**
 * Which faults an episode has, and how often. Each seed draws its own plan: an episode with few kinds of fault explores
 * their effects more deeply than one with all kinds at once. Rates are per node and millisecond.
 *
 * @param nodes the number of processes; the first {@code voters} of them are the initial members
 * @param lossRate how often a frame is lost
 * @param duplicateRate how often a frame is duplicated
 * @param maxDelayMillis the longest delay of a frame
 * @param ordered whether frames of one stream stay in order
 * @param crashRate how often a process dies
 * @param powerLoss whether a crash loses what was not synced
 * @param fsyncFailureRate how often a disk fails an fsync
 * @param stallRate how often a disk hangs for a while
 * @param diskSpeed the probability, per millisecond, that the disk works on queued writes
 * @param pauseRate how often a process is stopped for a while
 * @param cutRate how often a node is cut off, one way or both
 * @param transferRate how often a leadership transfer is requested
 * @param membershipRate how often a membership change is requested
 * @param replacing whether memberships are replaced as a whole, with the network partitioned meanwhile
 * @param skewed whether clocks run at different speeds and jump
 * @param smallCache whether the log keeps little in memory
 * @param learners whether the processes that are not voters at the start are learners
 * @param scene the faults that are staged on purpose; no other node is cut off then
 * @param shortAppends whether each entry is sent in an append of its own
 * @param overlapping whether entries that the follower already has are sent again
 * @param retainedEntries how many entries the log keeps for lagging followers; 0 if it is never compacted
 * @param transferMillis the longest time that a snapshot transfer takes
 * @param blankStart whether all disks are empty at first, and the nodes start one after another
 * @param emptied whether nodes that crash may lose their disks, a minority at a time
 * @param installDeathRate how often a process dies while it installs a snapshot, per installation
 * @param transactions whether clients run transactions, for which others have to wait
 * @param millisBetweenCalls the average time between calls by clients
 */
record SimulationPlan(
        int nodes,
        int voters,
        double lossRate,
        double duplicateRate,
        int maxDelayMillis,
        boolean ordered,
        double crashRate,
        boolean powerLoss,
        double fsyncFailureRate,
        double stallRate,
        double diskSpeed,
        double pauseRate,
        double cutRate,
        double transferRate,
        double membershipRate,
        boolean replacing,
        boolean skewed,
        boolean smallCache,
        boolean learners,
        Scene scene,
        boolean shortAppends,
        boolean overlapping,
        int retainedEntries,
        int transferMillis,
        boolean blankStart,
        boolean emptied,
        double installDeathRate,
        boolean transactions,
        int millisBetweenCalls) {

    /** The theme of an episode: faults that are timed for the moment when they are most likely to do harm. */
    enum Scene {
        /** Random faults only. */
        NONE,
        /** New leaders soon die or are cut off, with entries that few others have, or don't learn they are deposed. */
        SHORT_OFFICES,
        /** New leaders send a few appends and then fall silent, while the previous one returns (Raft, figure 8). */
        FEW_APPENDS,
        /** Leaving nodes are partitioned from joining nodes as soon as a joint configuration is committed. */
        HALVES,
        /** A node that has committed entries loses its disk, and then meets the nodes that lack those entries. */
        EMPTIED_DISKS
    }

    static SimulationPlan draw(SplittableRandom random) {
        Scene scene = switch (random.nextInt(16)) {
            case 0, 1, 2, 3 -> Scene.SHORT_OFFICES;
            case 4, 5 -> Scene.FEW_APPENDS;
            case 6, 7 -> Scene.HALVES;
            case 8 -> Scene.EMPTIED_DISKS;
            default -> Scene.NONE;
        };
        // A scene that needs a certain order of events seldom gets it if much else goes wrong.
        boolean strict = scene != Scene.NONE && scene != Scene.SHORT_OFFICES;
        boolean membership = scene == Scene.HALVES || (!strict && random.nextInt(3) == 0);
        int voters = random.nextInt(4) == 0 ? 5 : 3;
        boolean emptied = scene == Scene.EMPTIED_DISKS || (!membership && !strict && random.nextInt(3) == 0);
        double mostLost = strict ? 0.1 : scene == Scene.NONE ? 0.2 : 0.5;
        double mostCrashes = strict ? 0.0005 : scene == Scene.NONE ? 0.004 : 0.001;
        return new SimulationPlan(
                membership ? 5 : voters,
                membership ? 3 : voters,
                sometimes(random, mostLost),
                scene == Scene.SHORT_OFFICES && random.nextBoolean() ? mostLost : sometimes(random, mostLost),
                random.nextInt(2) == 0 ? 2 : 1 + random.nextInt(strict ? 5 : 15),
                random.nextBoolean(),
                (emptied && !strict ? 0.002 : 0) + sometimes(random, mostCrashes),
                random.nextInt(4) != 0,
                random.nextInt(4) == 0 ? 0.0005 : 0,
                random.nextInt(3) == 0 ? 0.002 : 0,
                random.nextBoolean() ? 0.8 : 0.1 + 0.5 * random.nextDouble(),
                !strict && random.nextInt(3) == 0 ? 0.002 : 0,
                scene == Scene.NONE ? sometimes(random, 0.006) : 0,
                !strict && random.nextInt(3) == 0 ? 0.003 : 0,
                membership ? 0.004 : 0,
                scene != Scene.HALVES && membership && random.nextBoolean(),
                random.nextInt(3) == 0,
                random.nextInt(3) == 0,
                membership && random.nextBoolean(),
                scene,
                scene == Scene.FEW_APPENDS || random.nextBoolean(),
                random.nextInt(scene == Scene.FEW_APPENDS ? 2 : 4) == 0,
                random.nextInt(3) > 0 ? 3 + random.nextInt(random.nextBoolean() ? 5 : 30) : 0,
                random.nextBoolean() ? 10 : 150,
                !membership && !strict && random.nextInt(3) == 0,
                emptied,
                random.nextInt(3) == 0 ? 0.3 : 0,
                scene == Scene.NONE && random.nextBoolean(),
                random.nextBoolean() ? 5 : 12);
    }

    /** Draws a plan without random faults. */
    static SimulationPlan calm(SplittableRandom random) {
        int voters = random.nextInt(4) == 0 ? 5 : 3;
        return new SimulationPlan(
                voters,
                voters,
                /* lossRate= */ 0,
                /* duplicateRate= */ 0,
                /* maxDelayMillis= */ 1,
                /* ordered= */ true,
                /* crashRate= */ 0,
                /* powerLoss= */ false,
                /* fsyncFailureRate= */ 0,
                /* stallRate= */ 0,
                /* diskSpeed= */ 1,
                /* pauseRate= */ 0,
                /* cutRate= */ 0,
                /* transferRate= */ 0,
                /* membershipRate= */ 0,
                /* replacing= */ false,
                /* skewed= */ false,
                /* smallCache= */ random.nextBoolean(),
                /* learners= */ false,
                /* scene= */ Scene.NONE,
                /* shortAppends= */ false,
                /* overlapping= */ false,
                /* retainedEntries= */ 0,
                /* transferMillis= */ 10,
                /* blankStart= */ false,
                /* emptied= */ false,
                /* installDeathRate= */ 0,
                /* transactions= */ false,
                /* millisBetweenCalls= */ 1);
    }

    private static double sometimes(SplittableRandom random, double max) {
        return random.nextBoolean() ? random.nextDouble() * max : 0;
    }
}
