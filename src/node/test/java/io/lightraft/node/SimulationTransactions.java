package io.lightraft.node;

import io.lightraft.linearizability.History;
import io.lightraft.linearizability.PerKeyModel.KeyedInput;
import io.lightraft.linearizability.RegisterModel.CompareAndSet;
import io.lightraft.linearizability.RegisterModel.Done;
import io.lightraft.linearizability.RegisterModel.Input;
import io.lightraft.linearizability.RegisterModel.Output;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.WriteLock;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Simulates interactive transactions. The session's node asks the leader, which takes the write lock, reads, and
 * appends the changes on COMMIT. COMMIT is retried until there is an answer. If none comes, the session's node finds
 * the fate in its own state, where the id is stored with the entry. Once an entry of a later term than the lock's is
 * applied and the id is still missing, the transaction can never commit.
 *
 * <p>A concurrent transaction reads without the lock. Its COMMIT takes the lock, checks that the term and the value are
 * still the same, and appends it in a group.
 */
final class SimulationTransactions {

    private static final int SHORT_THOUGHT_MILLIS = 12;

    /** The longest pause of a client within a transaction. It is long enough for the lock to be lost. */
    private static final int LONG_THOUGHT_MILLIS = 250;

    /** After this long the leader assumes that the session is gone, and releases the lock. */
    private static final int MAX_MILLIS = 80;

    private static final String NOT_DONE = "not done";
    private static final String UNKNOWN = "unknown";

    private final Simulation world;
    private final SplittableRandom random;
    private final History<KeyedInput<Input<Integer>>, Output<Integer>> history;
    private final SimulationGroups groups;
    private int lastId;

    SimulationTransactions(Simulation world, History<KeyedInput<Input<Integer>>, Output<Integer>> history) {
        this.world = world;
        this.random = world.random;
        this.history = history;
        groups = new SimulationGroups(world);
    }

    /** One run of a node's process. What it knows dies with it. */
    private record Process(SimulationNode node, ReplicaCore<String> core) {
        void post(Runnable action) {
            node.postTo(core, action);
        }
    }

    /** What the leader knows of a transaction. */
    private static final class HostedTransaction {
        /** Null for a concurrent transaction. */
        final @Nullable WriteLock<String> lock;

        final long term;
        final String read;
        final long base;

        /** The outcome of the COMMIT. Null until the COMMIT is first requested. */
        @Nullable
        CompletableFuture<String> fate;

        HostedTransaction(@Nullable WriteLock<String> lock, long term, String read, long base) {
            this.lock = lock;
            this.term = term;
            this.read = read;
            this.base = base;
        }
    }

    /** What the session's node knows of a transaction. */
    private final class Session {
        final String id = "transaction-" + ++lastId;
        final Process home;
        final Process leader;
        final String key;
        final int value;
        final long deadline;
        final CompletableFuture<String> outcome = new CompletableFuture<>();

        Session(Process home, Process leader, String key, int value, long deadline) {
            this.home = home;
            this.leader = leader;
            this.key = key;
            this.value = value;
            this.deadline = deadline;
        }

        void begin() {
            if (random.nextInt(3) == 0) {
                host(null, leader.core.raft.term());
            } else {
                lockWrites().whenComplete((lock, refused) -> {
                    if (refused == null) {
                        world.later(MAX_MILLIS, lock::release);
                        host(lock, lock.term());
                    } else {
                        outcome.complete(NOT_DONE);
                    }
                });
            }
            world.later((int) (deadline - world.now()), () -> outcome.complete(UNKNOWN));
        }

        private void host(@Nullable WriteLock<String> lock, long term) {
            SimulationState state = leader.node.state;
            HostedTransaction hosted = new HostedTransaction(lock, term, state.local(key), state.lastCommand());
            maybeDepose(leader.node);
            carry(leader, home, () -> think(hosted));
        }

        private CompletableFuture<WriteLock<String>> lockWrites() {
            CompletableFuture<WriteLock<String>> granted = new CompletableFuture<>();
            leader.core.now(leader.node.clock());
            leader.core.proposals.lockWrites(granted, Math.max(1, deadline - world.now()), (what, question) -> {
                CompletableFuture<String> answer = new CompletableFuture<>();
                leader.post(() -> question.accept(answer));
                return answer;
            });
            return granted;
        }

        private void think(HostedTransaction hosted) {
            boolean ponders = !world.isPeace() && random.nextInt(4) == 0;
            int longest = ponders ? LONG_THOUGHT_MILLIS : SHORT_THOUGHT_MILLIS;
            world.later(
                    1 + random.nextInt(longest),
                    () -> home.post(() -> {
                        record(hosted.read);
                        commit(hosted);
                    }));
        }

        private void record(String read) {
            @Nullable Integer expected = read.equals(SimulationState.NOTHING) ? null : (Integer) Integer.parseInt(read);
            long call = history.called((int) home.node.id, new KeyedInput<>(key, new CompareAndSet<>(expected, value)));
            outcome.thenAccept(fate -> {
                if (fate.equals(NOT_DONE)) {
                    history.neverHappened(call);
                } else if (!fate.equals(UNKNOWN)) {
                    world.tally.count(SimulationTally.Kind.TRANSACTIONS, 1);
                    history.returned(call, new Done<>(true));
                }
            });
        }

        /** Sends COMMIT to the leader, and retries until the outcome is known. */
        private void commit(HostedTransaction hosted) {
            carry(home, leader, () -> {
                if (hosted.fate == null) {
                    hosted.fate = append(hosted);
                }
                hosted.fate.thenAccept(fate -> carry(leader, home, () -> outcome.complete(fate)));
            });
            world.later(
                    5 + random.nextInt(40),
                    () -> home.post(() -> {
                        lookUp(hosted.term);
                        if (!outcome.isDone()) {
                            commit(hosted);
                        }
                    }));
        }

        /** Looks up the transaction's fate in the state of the session's own node. */
        private void lookUp(long lockTerm) {
            if (home.node.state.local(id).equals(SimulationState.DONE)) {
                outcome.complete(SimulationState.DONE);
            } else if (home.node.state.applied().term() > lockTerm) {
                outcome.complete(NOT_DONE);
            }
        }

        /** Appends the commit. The future completes with its fate, or never if the leader can't know the fate. */
        private CompletableFuture<String> append(HostedTransaction hosted) {
            CompletableFuture<String> fate = new CompletableFuture<>();
            WriteLock<String> held = hosted.lock;
            if (held == null) {
                lockWrites().whenComplete((lock, refused) -> {
                    if (refused == null) {
                        checkAndAppend(hosted, lock, fate);
                    } else {
                        fate.complete(NOT_DONE);
                    }
                });
                return fate;
            }
            if (random.nextBoolean()) {
                held.append(SimulationState.part(id, hosted.base), false);
            }
            follow(held.append(SimulationState.commit(id, key, value, hosted.base, hosted.term), true), held, fate);
            return fate;
        }

        private void checkAndAppend(HostedTransaction hosted, WriteLock<String> lock, CompletableFuture<String> fate) {
            if (lock.term() == hosted.term && leader.node.state.local(key).equals(hosted.read)) {
                follow(groups.append(leader.node, lock, id, key, value), lock, fate);
            } else {
                fate.complete(NOT_DONE);
                groups.appendOthers(leader.node, lock, id);
            }
        }

        /** Completes the fate from the result of the commit's entry. */
        private void follow(CompletableFuture<String> entry, WriteLock<String> lock, CompletableFuture<String> fate) {
            entry.whenComplete((result, failure) -> {
                if (failure == null) {
                    // Checked later, because the future would swallow an exception thrown here.
                    world.later(
                            0,
                            () -> SimulationInvariants.check(
                                    result.equals(SimulationState.DONE),
                                    "a commit was answered with what another entry did",
                                    id));
                    fate.complete(result);
                } else if (!(failure instanceof ReplicaException.OutcomeUnknown)) {
                    fate.complete(NOT_DONE);
                    lock.release();
                }
            });
            maybeDepose(leader.node);
        }
    }

    /** Begins a transaction. The future completes with its outcome, as far as the session ever learns it. */
    CompletableFuture<String> begin(
            SimulationNode session, SimulationNode leader, String key, int value, int patience) {
        Session begun = new Session(
                new Process(session, session.core()),
                new Process(leader, leader.core()),
                key,
                value,
                world.now() + patience);
        begun.begin();
        return begun.outcome;
    }

    /** Sometimes deposes the leader. A transaction must cope with leadership being lost, and perhaps regained. */
    private void maybeDepose(SimulationNode leader) {
        if (world.isPeace() || random.nextInt(6) > 0) {
            return;
        }
        if (random.nextBoolean()) {
            world.isolate(leader.id);
            world.later(20 + random.nextInt(80), world::join);
        } else {
            SimulationNode other = world.anyNode();
            transfer(leader, other);
            world.later(10 + random.nextInt(30), () -> transfer(other, leader));
        }
    }

    private static void transfer(SimulationNode from, SimulationNode to) {
        if (from.isUp()) {
            from.post(() -> from.core()
                    .transfer
                    .begin(
                            to.id,
                            isLastObstacle -> true,
                            new CompletableFuture<>(),
                            from.core().deadline(Duration.ofMillis(50))));
        }
    }

    /** Delivers a message from one process to another, unless it gets lost. */
    private void carry(Process from, Process to, Runnable word) {
        boolean lost = !world.isPeace() && random.nextInt(6) == 0;
        if (!lost && !world.network.isCut(from.node.id, to.node.id)) {
            world.later(1 + random.nextInt(world.isPeace() ? 2 : world.plan.maxDelayMillis()), () -> to.post(word));
        }
    }
}
