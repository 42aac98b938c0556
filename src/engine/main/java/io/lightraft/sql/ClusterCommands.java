package io.lightraft.sql;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.ContentHashes;
import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.Fault;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.api.Replicator;
import io.lightraft.sql.apply.SqliteHashes;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.LongCommand;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.StatementResult;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Proposes commands and returns their results, both for sessions and for the whole database. Thread-safe. */
public final class ClusterCommands {

    private static final Duration MAX_LOAD_TIME = Duration.ofDays(1);

    private final Replicator<List<StatementResult>> replicator;
    private final ReaderPool readers;
    private final IntSupplier rulesVersion;
    private final Duration installTime;

    /**
     * @param rulesVersion supplies the version of the rules that is in force on all nodes
     * @param installTime how long it may take to install a loaded database, once all nodes have it
     */
    ClusterCommands(
            Replicator<List<StatementResult>> replicator,
            ReaderPool readers,
            IntSupplier rulesVersion,
            Duration installTime) {
        this.replicator = replicator;
        this.readers = readers;
        this.rulesVersion = rulesVersion;
        this.installTime = installTime;
    }

    /**
     * Compares the content of all nodes at one log index, while writes continue. Comparisons run one at a time: each
     * holds a snapshot on every node, and a node with too many open snapshots skips some.
     *
     * @param missing the nodes that are not waited for
     */
    public synchronized ContentHashes hashContent(List<NodeId> missing, Duration timeout) {
        Deadline deadline = Deadline.in(timeout);
        awaitAdmission(timeout);
        long index = SqliteHashes.index(propose(new Command.HashContent(), deadline));
        return Reads.await(replicator.contentHashes(index, missing, deadline.remaining()), deadline);
    }

    /**
     * Returns the cluster's settings as this node has applied them, by their names in {@code lightraft.toml}: {@code
     * steps}, {@code statementBytes} and others. {@code foreignKeys} is 0 or 1.
     */
    public Map<String, Long> settings() {
        return readers.limits().settingsByName();
    }

    /**
     * Changes the named cluster settings and leaves the others alone. Returns once this node has applied the changes.
     *
     * @throws ReplicaException.Rejected for an unknown name or a value out of range, with a message for the user
     */
    public void changeSettings(Map<String, Long> changes, Duration timeout) {
        admit(timeout);
        changes.forEach(readers.limits()::check);
        propose(new Command.ChangeSettings(changes), Deadline.in(timeout));
    }

    /**
     * Stores a short text in the registry of all nodes, outside the users' tables. Returns once this node has it.
     *
     * @param value null removes the name
     */
    public void register(String name, @Nullable String value, Duration timeout) {
        admit(timeout);
        propose(new Command.Register(name, value), Deadline.in(timeout));
    }

    /**
     * Replaces the whole database, on all nodes at the same log entry. May take hours.
     *
     * @param timeout how long each step may wait for a leader and for other writers
     * @throws ReplicaException.Rejected if the nodes refuse the database
     */
    public void load(Command.Load load, Duration timeout) {
        if (send(load, load.packedFile(), timeout).get(0) instanceof StatementResult.Failed failed) {
            throw new ReplicaException.Rejected(failed.message());
        }
    }

    /** Imports rows, like {@link #load}. Returns the results that {@code sql.apply.ImportRunner} describes. */
    public List<StatementResult> importRows(Command.Import rows, Duration timeout) {
        return send(rows, rows.packedRows(), timeout);
    }

    private List<StatementResult> send(Command head, Supplier<InputStream> file, Duration timeout) {
        admit(timeout);
        try (InputStream command = new SequenceInputStream(new ByteArrayInputStream(encode(head)), file.get())) {
            return append(
                    command,
                    (entry, last) -> last
                            ? replicator.propose(entry, timeout.plus(installTime))
                            : replicator.proposeRepeatable(entry, timeout),
                    Deadline.in(MAX_LOAD_TIME));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the rules that are in force on all nodes. */
    Rules rules() {
        return new Rules(rulesVersion.getAsInt());
    }

    /** Whether the leader is short of disk space, but still applies entries. */
    boolean isLeaderOnlyLowOnDisk() {
        ReplicaStatus status = replicator.status();
        NodeId leader = status.leaderId();
        return leader != null && status.faultOf(leader) == Fault.LOW_DISK_SPACE;
    }

    /**
     * The gate that each request of a client passes first. Behind it the rules are {@link Rules#FLOOR} or newer.
     *
     * @throws ReplicaException.NoLeader if they are still older at the timeout
     * @throws ReplicaException.Stopped when this node is in quarantine
     */
    void admit(Duration timeout) {
        checkTrusted();
        awaitAdmission(timeout);
    }

    /** Like {@link #admit}, but returns false instead of waiting. */
    boolean admitsAtOnce() {
        checkTrusted();
        return replicator.admitsClients();
    }

    private void awaitAdmission(Duration timeout) {
        if (!replicator.admitsClients()) {
            Reads.await(replicator.awaitAdmission(timeout), Deadline.in(timeout));
        }
    }

    private void checkTrusted() {
        String reason = replicator.quarantine();
        if (reason != null) {
            throw ReplicaException.Stopped.inQuarantine(reason);
        }
    }

    /** Appends a command of any length, and waits for its results on this node. */
    List<StatementResult> propose(Command command, Deadline deadline) {
        return propose(command, deadline, Duration.ZERO);
    }

    /** @param applyTime how much longer it waits if this node begins to apply the command before the deadline */
    List<StatementResult> propose(Command command, Deadline deadline, Duration applyTime) {
        byte[] bytes = encode(command);
        // A command sent in parts can't be proposed again: it refers to its parts, which are gone once it is applied.
        boolean isOneEntry = bytes.length <= Command.PART_BYTES;
        boolean hasKey = command instanceof Command.Write write && write.key() != null;
        boolean repeatable = isOneEntry && (hasKey || command.onlyChangesPlans());
        LongCommand.Log<List<StatementResult>> log = (entry, last) -> last
                ? replicator.propose(entry, repeatable, deadline.remaining(), applyTime)
                : replicator.proposeRepeatable(entry, deadline.remaining());
        CompletableFuture<List<StatementResult>> applied = LongCommand.append(bytes, log, deadline);
        return await(applied, Deadline.in(deadline.remaining().plus(applyTime)));
    }

    private byte[] encode(Command command) {
        byte[] bytes;
        try {
            bytes = CommandCodec.encode(rules().hasStrongSeeds() ? command.withStrongSeed() : command);
        } catch (IllegalArgumentException e) {
            throw new ReplicaException.Rejected(String.valueOf(e.getMessage()));
        }
        // The first byte of a command is its format, which is also the first version of the rules that can read it.
        if (rulesVersion.getAsInt() < bytes[0]) {
            throw new ReplicaException.Busy(
                    "a node of the cluster runs an older release that does not support this write. Nothing"
                            + " was done; upgrade all nodes, then retry.");
        }
        return bytes;
    }

    private static List<StatementResult> append(
            InputStream command, LongCommand.Log<List<StatementResult>> log, Deadline deadline) {
        return await(LongCommand.append(command, log, deadline), deadline);
    }

    private static List<StatementResult> await(CompletableFuture<List<StatementResult>> applied, Deadline deadline) {
        return deadline.await(
                applied, () -> unknown("the request timed out"), () -> unknown("this node is shutting down"));
    }

    private static ReplicaException unknown(String why) {
        return new ReplicaException.OutcomeUnknown("outcome unknown: " + why
                + " while the write was in progress. It may still be applied: check before retrying.");
    }
}
