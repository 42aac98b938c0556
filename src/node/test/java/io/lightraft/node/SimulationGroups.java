package io.lightraft.node;

import io.lightraft.node.api.WriteLock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;

/**
 * Appends the commit of a concurrent transaction in a group. The other members write another key, and have no
 * session that asks for their fate.
 */
final class SimulationGroups {

    private static final int MAX_MEMBERS = 6;
    private static final String OTHER_KEY = "beside";

    private final Simulation world;

    SimulationGroups(Simulation world) {
        this.world = world;
    }

    /** Returns the result of the given transaction's entry, which may be anywhere in the group. */
    CompletableFuture<String> append(SimulationNode leader, WriteLock<String> lock, String id, String key, int value) {
        int size = 1 + world.random.nextInt(MAX_MEMBERS);
        int own = world.random.nextInt(size);
        long base = leader.state.lastCommand();
        List<String> ids = new ArrayList<>();
        List<LongFunction<byte[]>> commands = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            String member = i == own ? id : id + "-beside-" + i;
            String written = i == own ? key : OTHER_KEY;
            boolean isFirst = i == 0;
            ids.add(member);
            commands.add(
                    previous -> SimulationState.commit(member, written, value, isFirst ? base : previous, lock.term()));
        }
        List<CompletableFuture<String>> results = lock.appendAll(commands);
        for (int i = 0; i < size; i++) {
            String member = ids.get(i);
            results.get(i).thenRun(() -> checkApplied(leader, member));
        }
        results.get(size - 1).thenRun(() -> world.tally.count(SimulationTally.Kind.GROUPS, size > 1 ? 1 : 0));
        return results.get(own);
    }

    /** Appends a group from which the given transaction was left out. */
    void appendOthers(SimulationNode leader, WriteLock<String> lock, String id) {
        append(leader, lock, id + "-instead", OTHER_KEY, 0).whenComplete((result, failure) -> lock.release());
    }

    private void checkApplied(SimulationNode leader, String member) {
        boolean applied = leader.state.local(member).equals(SimulationState.DONE);
        // Checked later, because the future would swallow an exception thrown here.
        world.later(0, () -> SimulationInvariants.check(applied, "a member was answered, but not applied", member));
    }
}
