package io.lightraft.sql.apply;

import io.lightraft.node.api.PendingCache;
import io.lightraft.node.api.ReadPoint;
import io.lightraft.node.api.ReadPoint.Pending;
import io.lightraft.sql.analysis.CommandWrites;
import io.lightraft.sql.analysis.StatementAnalysis;
import io.lightraft.sql.analysis.StatementAnalyzer;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.table.CommandParts;
import io.lightraft.sql.text.SqlText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Decides whether a read has to wait for entries that this node has not applied yet. If they can't affect its
 * answer, that is the same before and after them, so the read is linearizable without waiting. Thread-safe.
 */
public final class PendingWrites {

    /** A write is decoded as a whole, in memory that the apply worker may need. A transaction is read bit by bit. */
    private static final int MAX_PARTS_OF_WRITE = 8;

    /** A command begins with its format and its type. */
    private static final int HEAD_BYTES = 2;

    /** Lends a connection that reads the file, which has the parts of long commands. */
    public interface Reader<E extends Exception> {
        CommandWrites lendTo(Function<Connection, CommandWrites> work) throws E;
    }

    private final StatementAnalyzer analyzer;
    private final IntSupplier generations;

    /** What each entry writes in one generation of the schema. */
    private record Known(int generation, PendingCache<CommandWrites> writesByEntry) {
        Known(int generation) {
            this(generation, new PendingCache<>());
        }
    }

    /** Read without a lock. It is changed under this object's, so that only one reader decodes an entry. */
    private volatile Known known = new Known(0);

    PendingWrites(StatementAnalyzer analyzer, IntSupplier generations) {
        this.analyzer = analyzer;
        this.generations = generations;
    }

    public <E extends Exception> boolean mayAffect(ReadPoint point, List<SqlText> statements, Reader<E> reader)
            throws E {
        if (point.pending().isEmpty()) {
            return false;
        }
        int generation = generations.getAsInt();
        Optional<CommandWrites> cached = knownWrites(point.pending(), generation);
        CommandWrites writes = cached.isPresent()
                ? cached.get()
                : reader.lendTo(connection -> writtenBy(point.pending(), connection, generation));
        return statements.stream()
                .filter(PendingWrites::readsTheFile)
                .anyMatch(query -> writes.tables().isAll()
                        || writes.mayAffect(
                                query,
                                analyzer.analyze(generation, Settings.NONE, query)
                                        .reads()));
    }

    /** The opposite of {@link #mayAffect}, as far as earlier calls of that have found out. It takes no lock. */
    public boolean isKnownNotToAffect(ReadPoint point, SqlText query) {
        if (point.pending().isEmpty()) {
            return true;
        }
        int generation = generations.getAsInt();
        StatementAnalysis analysis = analyzer.cached(generation, Settings.NONE, query);
        return analysis != null
                && knownWrites(point.pending(), generation)
                        .filter(writes -> !writes.mayAffect(query, analysis.reads()))
                        .isPresent();
    }

    /** Returns what the entries write, unless one of them has yet to be decoded. */
    private Optional<CommandWrites> knownWrites(List<Pending> pending, int generation) {
        Known now = known;
        CommandWrites all = new CommandWrites(analyzer, generation);
        for (Pending entry : pending) {
            Optional<CommandWrites> writes = now.writesByEntry.find(entry);
            if (writes.isEmpty() || now.generation != generation) {
                return Optional.empty();
            }
            all.add(writes.get());
            if (all.tables().isAll()) {
                break;
            }
        }
        return Optional.of(all);
    }

    private static boolean readsTheFile(SqlText statement) {
        return switch (statement.kind()) {
            case READ, LOCAL_READ -> true;
            case NOTHING, SETTING, REFUSED, WRITE, TEMPORARY, INDEX_BUILD, CONTROL, CHANGES -> false;
        };
    }

    private synchronized CommandWrites writtenBy(List<Pending> pending, Connection reader, int generation) {
        if (generation != known.generation) {
            known = new Known(generation);
        }
        PendingCache<CommandWrites> writesByEntry = known.writesByEntry;
        writesByEntry.forgetBefore(pending.get(0).index());
        CommandWrites all = new CommandWrites(analyzer, generation);
        for (Pending entry : pending) {
            all.add(writesByEntry.computeIfAbsent(entry, unknown -> writes(unknown.command(), reader, generation)));
            if (all.tables().isAll()) {
                break;
            }
        }
        return all;
    }

    private CommandWrites writes(@Nullable ByteBuffer encoded, Connection reader, int generation) {
        CommandWrites writes = new CommandWrites(analyzer, generation);
        try {
            decode(encoded, reader).ifPresentOrElse(writes::add, writes::addEverything);
        } catch (IllegalArgumentException | DataAccessException | IOException e) {
            writes.addEverything(); // a newer release wrote it, or its parts are not in this snapshot
        }
        return writes;
    }

    /** Returns the command, unless it is not at hand or too large to look at. */
    private static Optional<Command> decode(@Nullable ByteBuffer encoded, Connection reader) throws IOException {
        if (encoded == null) {
            return Optional.empty();
        }
        Command command = CommandCodec.decode(encoded.duplicate());
        return command instanceof Command.Assembled whole && !whole.onlyDrops()
                ? assemble(whole, SqliteConnections.jdbc(reader))
                : Optional.of(command);
    }

    private static Optional<Command> assemble(Command.Assembled whole, JdbcTemplate jdbc) throws IOException {
        Supplier<InputStream> parts = CommandParts.read(() -> jdbc, whole);
        try (InputStream start = parts.get()) {
            byte[] head = start.readNBytes(HEAD_BYTES);
            boolean affordable = CommandCodec.isStreamed(head) || whole.parts() <= MAX_PARTS_OF_WRITE;
            return affordable ? Optional.of(CommandCodec.decode(parts)) : Optional.empty();
        }
    }
}
