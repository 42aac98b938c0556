package io.lightraft.node;

import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.node.api.state.FailedEntryException;
import io.lightraft.node.api.state.StateFile;
import io.lightraft.node.api.state.StateMachine;
import io.lightraft.node.api.state.StateMachine.AppliedPosition;
import io.lightraft.raft.api.ConfState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A state machine of registers, by key. Each batch atomically writes a new version, with its data and applied index. A
 * power loss may bring back an older version, but none older than the last checkpoint.
 */
final class SimulationState implements StateMachine<String>, StateFile {

    static final String DONE = "done";
    static final String NOTHING = "nothing";

    /** The result of a command that no node could apply. */
    static final String LEFT_OUT = "left out";

    private static final Version NOTHING_YET = new Version(new AppliedPosition(0, 0, ConfState.EMPTY), Map.of(), 0);
    private static final int VERSIONS_BETWEEN_CHECKPOINTS = 12;

    /**
     * One version of the state.
     *
     * @param registers the values by key; never modified
     * @param lastCommand the index of the last command
     */
    record Version(AppliedPosition applied, Map<String, String> registers, long lastCommand) {}

    private final List<Version> versions = new ArrayList<>();
    private final SimulationInvariants invariants;
    private final SimulationShelf shelf;
    private final long id;
    private int looks;
    private boolean hasReaders = true;

    private final SimulationPoison poison;

    SimulationState(
            long id,
            ConfState confState,
            SimulationShelf shelf,
            SimulationInvariants invariants,
            SimulationPoison poison) {
        this.id = id;
        this.poison = poison;
        this.shelf = shelf;
        this.invariants = invariants;
        versions.add(new Version(Begun.members(confState), Map.of(), 0));
    }

    static byte[] write(String key, int value) {
        return bytes("W " + key + " " + value);
    }

    static byte[] compareAndSet(String key, @Nullable Integer expected, int value) {
        return bytes("C " + key + " " + value + " " + (expected == null ? NOTHING : expected));
    }

    static byte[] read(String key) {
        return bytes("R " + key);
    }

    /**
     * Encodes the commit of a transaction that began after the command at {@code base}, with the write lock of {@code
     * lockTerm}.
     */
    static byte[] commit(String id, String key, int value, long base, long lockTerm) {
        return bytes("T " + key + " " + value + " " + id + " " + base + " " + lockTerm);
    }

    /** Encodes a part that a long transaction appends before its commit. */
    static byte[] part(String id, long base) {
        return bytes("P " + id + " part " + base);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Returns a key's value as a reader of this node's own file would see it. */
    String local(String key) {
        return newest().registers().getOrDefault(key, NOTHING);
    }

    /** Returns the index of the last command that {@link #local} reflects. */
    long lastCommand() {
        return newest().lastCommand();
    }

    Map<String, String> registers() {
        return newest().registers();
    }

    @Override
    public AppliedPosition applied() {
        return newest().applied();
    }

    /** Returns the applied index that is certain to survive a power loss. */
    long checkpointIndex() {
        return versions.get(0).applied().index();
    }

    /**
     * Simulates a power loss, which may lose the newest versions.
     *
     * @param roll a random number that decides which version survives
     */
    void losePower(int roll) {
        int keep = 1 + roll % versions.size();
        versions.subList(keep, versions.size()).clear();
        checkpoint();
    }

    Version copy() {
        return newest();
    }

    @Override
    public AppliedPosition copyTo(Path target) {
        shelf.write(target, newest());
        return newest().applied();
    }

    @Override
    public AppliedPosition inspect(Path copy) throws IOException {
        return shelf.read(copy).applied();
    }

    @Override
    public AppliedPosition replaceWith(Path copy) throws IOException {
        Version content = shelf.read(copy);
        shelf.step(() -> {
            versions.clear();
            versions.add(content);
            shelf.erase(copy);
        });
        invariants.stands(id, content.applied());
        return content.applied();
    }

    /** Runs a step of the node's start, when no reader is open yet. */
    void withoutReaders(Runnable step) {
        hasReaders = false;
        try {
            step.run();
        } finally {
            hasReaders = true;
        }
    }

    /** Fails now and then, as if a reader blocked the checkpoint. */
    @Override
    public boolean makeDurable() {
        if (++looks % 3 == 0 && hasReaders) {
            return false;
        }
        checkpoint();
        return true;
    }

    private void checkpoint() {
        versions.subList(0, versions.size() - 1).clear();
    }

    private Version newest() {
        return versions.get(versions.size() - 1);
    }

    /** Simulates the loss of the disk. */
    void empty() {
        versions.clear();
        versions.add(NOTHING_YET);
    }

    @Override
    public void bootstrap(AppliedPosition beginning) {
        versions.clear();
        versions.add(new Version(
                new AppliedPosition(beginning.index(), beginning.term(), beginning.confState()), Map.of(), 0));
        invariants.stands(id, newest().applied());
    }

    @Override
    public List<String> apply(List<CommittedEntry> batch) {
        return apply(batch, false);
    }

    @Override
    public String applyAsFailed(CommittedEntry entry) {
        String result = apply(List.of(entry), true).get(0);
        checkpoint();
        return result;
    }

    private List<String> apply(List<CommittedEntry> batch, boolean leftOut) {
        Map<String, String> registers = new HashMap<>(newest().registers());
        AppliedPosition applied = newest().applied();
        long lastCommand = newest().lastCommand();
        List<String> results = new ArrayList<>();
        for (CommittedEntry entry : batch) {
            if (entry.index() <= applied.index()) {
                results.add(null); // already applied in the copy of another node's state
                continue;
            }
            String result = "";
            if (leftOut) {
                result = LEFT_OUT;
                lastCommand = entry.index();
            } else if (entry.header() != null) {
                String[] words = StandardCharsets.UTF_8
                        .decode(entry.command().duplicate())
                        .toString()
                        .split(" ");
                if (!words[0].equals("T") && !words[0].equals("P")) {
                    try {
                        boolean isMember = applied.confState().members().contains(id);
                        poison.apply(id, entry, !isMember && !invariants.hasRun(entry.index()));
                    } catch (FailedEntryException failed) {
                        if (results.isEmpty() || entry.index() % 2 == 0) {
                            throw failed;
                        }
                        break; // the entries before this one stay applied
                    }
                }
                checkTransaction(registers, words, lastCommand, entry);
                result = run(registers, words);
                lastCommand = words[0].equals("P") ? lastCommand : entry.index();
            }
            invariants.applied(id, applied.index(), entry, result);
            results.add(result);
            ConfState confState = entry.confState() == null ? applied.confState() : entry.confState();
            applied = new AppliedPosition(entry.index(), entry.term(), confState);
            invariants.stands(id, applied);
        }
        versions.add(new Version(applied, registers, lastCommand));
        if (versions.size() > VERSIONS_BETWEEN_CHECKPOINTS) {
            checkpoint();
        }
        return results;
    }

    /**
     * Checks that no other command came between a transaction's read and its write, that it commits only once, and that
     * it commits in the term of its write lock.
     */
    private void checkTransaction(
            Map<String, String> registers, String[] words, long lastCommand, CommittedEntry entry) {
        if (words[0].equals("P")) {
            SimulationInvariants.check(
                    Long.parseLong(words[3]) == lastCommand, "another one wrote under a write lock", id, entry);
        } else if (words[0].equals("T")) {
            SimulationInvariants.check(
                    Long.parseLong(words[4]) == lastCommand, "another one wrote under a write lock", id, entry);
            SimulationInvariants.check(
                    Long.parseLong(words[5]) == entry.term(), "a write lock outlived its term", id, entry);
            SimulationInvariants.check(
                    !DONE.equals(registers.put(words[3], DONE)), "a transaction was committed twice", id, entry);
        }
    }

    private static String run(Map<String, String> registers, String[] words) {
        String value = registers.getOrDefault(words[1], NOTHING);
        switch (words[0]) {
            case "W", "T", "P" -> registers.put(words[1], words[2]);
            case "C" -> {
                if (!value.equals(words[3])) {
                    return "refused";
                }
                registers.put(words[1], words[2]);
            }
            default -> {
                return value;
            }
        }
        return DONE;
    }
}
