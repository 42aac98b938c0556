package io.lightraft.sql.apply;

import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.command.TimedResults;
import io.lightraft.sql.connection.StatementCache;
import io.lightraft.sql.oldentries.DropNote;
import io.lightraft.sql.text.SqlHead;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An entry, its decoded command, and what earlier attempts to apply it have found. */
final class DecodedEntry {

    /** Stands for a statement whose rows are applied. */
    private static final SqlHead OF_ROWS = new SqlHead("ROWS", "", null, false);

    private final CommittedEntry entry;
    private final @Nullable Command command;
    private final Command.@Nullable Assembled parts;
    private final List<SqlHead> heads = new ArrayList<>();
    private final Map<Integer, StatementResult.Failed> lost = new HashMap<>();
    private final long[] runNanos;
    private @Nullable List<StatementResult> refusal;
    private boolean affectsLaterEntries;
    private boolean fresh;
    private boolean givenUp;
    private boolean skipsStatements;

    DecodedEntry(
            CommittedEntry entry, @Nullable Command command, Command.@Nullable Assembled parts, StatementCache cache) {
        this.entry = entry;
        this.command = command;
        this.parts = parts;
        if (command instanceof Command.Transaction transaction && transaction.isInMemory()) {
            for (RecordedStatement recorded : transaction.statements()) {
                add(
                        recorded.rows().isPresent()
                                ? OF_ROWS
                                : cache.get(recorded.statement().sql()).head());
            }
        } else if (command instanceof Command.Write) {
            command.forEachStatement(statement -> add(cache.get(statement.sql()).head()));
        }
        runNanos = new long[command instanceof Command.BuildIndex ? 1 : heads.size()];
    }

    private void add(SqlHead head) {
        heads.add(head);
        affectsLaterEntries |=
                head.changesSchema() || head.isConfiguration() || CommandExecutor.SAVEPOINT_VERBS.contains(head.verb());
    }

    CommittedEntry entry() {
        return entry;
    }

    /** Returns null if there is nothing to run. */
    @Nullable
    Command command() {
        return command;
    }

    /** Returns the parts that the command was assembled from; null if it came in one piece. */
    Command.@Nullable Assembled parts() {
        return parts;
    }

    /** Returns the head of each statement of a {@link Command.Write}, or of a transaction that is in memory. */
    List<SqlHead> heads() {
        return heads;
    }

    /** Whether one of {@link #heads} may change the connection, and not only rows. */
    boolean affectsLaterEntries() {
        return affectsLaterEntries;
    }

    /** Whether it has only rows, whose foreign keys are checked at its end, and not by SQLite at COMMIT. */
    boolean hasOnlyRows() {
        return heads.stream().allMatch(OF_ROWS::equals);
    }

    /** Returns the statements known to roll back the transaction, as in {@link CommandExecutor#execute}. */
    Map<Integer, StatementResult.Failed> lost() {
        return lost;
    }

    /** Notes how long an attempt at a statement took. Only those of {@link #heads} are timed, and a step of an index. */
    void ran(int statement, long nanos) {
        if (statement < runNanos.length) {
            runNanos[statement] += nanos;
        }
    }

    /** Adds the times of its statements to its results. */
    List<StatementResult> timed(List<StatementResult> results) {
        return new TimedResults(results, runNanos);
    }

    /** Returns the results of an entry that an earlier attempt has refused as a whole. */
    Optional<List<StatementResult>> refusal() {
        return Optional.ofNullable(refusal);
    }

    /** Makes the next attempt return these results, without running anything. */
    void refuse(List<StatementResult> results) {
        refusal = List.copyOf(results);
    }

    /**
     * Whether the next attempt may take shortcuts. They can cost one more attempt on some nodes, so a rollback must
     * leave no trace of the entry in the connection.
     */
    boolean isQuick() {
        return !fresh && lost.isEmpty() && !heads.isEmpty() && !affectsLaterEntries;
    }

    /** Whether it must run as on a connection that was just opened. */
    boolean isFresh() {
        return fresh;
    }

    void makeFresh() {
        fresh = true;
    }

    /** Whether its statements count as having succeeded; see {@link DropNote}. */
    boolean skipsStatements() {
        return skipsStatements;
    }

    void skipStatements() {
        skipsStatements = true;
    }

    /** Whether no node can apply the entry, so that it is refused without being run. */
    boolean givenUp() {
        return givenUp;
    }

    void giveUp() {
        givenUp = true;
        refuse(List.of(RefusedStatements.failure(entry.index())));
    }
}
