package io.lightraft.sql.transaction;

import io.lightraft.sql.connection.WorkMeter;
import java.util.ArrayList;
import java.util.List;

/** Adds up what a {@link WorkMeter} reports. */
final class CountedWork implements WorkMeter.Listener {

    record Totals(long statements, long steps, long schemaLoads, long spilledBytes) {}

    private final List<String> statements = new ArrayList<>();
    private long steps;
    private long schemaLoads;
    private long spilledBytes;

    CountedWork(WorkMeter... meters) {
        for (WorkMeter meter : meters) {
            meter.listen(this);
        }
    }

    /** Counts the work of a leader's transactions and of its applier together. */
    static CountedWork on(ScriptedLeader leader) {
        return new CountedWork(leader.server.meter(), leader.machine.meter());
    }

    synchronized Totals totals() {
        return new Totals(statements.size(), steps, schemaLoads, spilledBytes);
    }

    synchronized List<String> statements() {
        return List.copyOf(statements);
    }

    @Override
    public synchronized void statement(String sql) {
        statements.add(sql);
    }

    @Override
    public synchronized void steps(int count) {
        steps += count;
    }

    @Override
    public synchronized void schemaLoad() {
        schemaLoads++;
    }

    @Override
    public synchronized void spilled(long bytes) {
        spilledBytes += bytes;
    }
}
