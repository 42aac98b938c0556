package io.lightraft.node;

/** The speed of a simulated worker's disk. A slow one takes all that is queued, and finishes it some ticks later. */
final class SimulationWorker {

    static final int FOR_EVER = Integer.MAX_VALUE;

    private int ticksPerBatch;
    private int taken;
    private long takenAt;

    void slowDown(int ticks) {
        ticksPerBatch = ticks;
    }

    void heal() {
        ticksPerBatch = 0;
        taken = 0;
    }

    boolean isSlow() {
        return ticksPerBatch > 0;
    }

    /** Returns how many tasks are in the batch that is under way. */
    int taken() {
        return taken;
    }

    /** Returns how many of the queued tasks are finished in this tick. */
    int finished(long now, int queued) {
        if (taken == 0) {
            taken = queued;
            takenAt = now;
        }
        if (now - takenAt < ticksPerBatch) {
            return 0;
        }
        int finished = Math.min(taken, queued);
        taken = 0;
        return finished;
    }
}
