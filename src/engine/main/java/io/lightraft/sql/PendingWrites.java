package io.lightraft.sql;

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
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.table.CommandParts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Decides whether a read has to wait for entries that this node has not applied yet. If they can't affect its
 * answer, that is the same before and after them, so the read is linearizable without waiting. Thread-safe.
 */
final class PendingWrites {

    /** A write is decoded as a whole, in memory that the apply worker may need. A transaction is read bit by bit. */
    private static final int MAX_PARTS_OF_WRITE = 8;

    /** A command begins with its format and its type. */
    private static final int HEAD_BYTES = 2;

    private final ReaderPool readers;
    private final StatementAnalyzer analyzer;

    /** What each entry writes in one generation of the schema. */
    private record Known(int generation, PendingCache<CommandWrites> writesByEntry) {
        Known(int generation) {
            this(generation, new PendingCache<>());
        }
    }

    /** Read without a lock. It is changed under this object's, so that only one reader decodes an entry. */
    private volatile Known known = new Known(0);

    PendingWrites(ReaderPool readers) {
        this.readers = readers;
        analyzer = readers.analyzer();
    }

    boolean mayAffect(RequestContext call, ReadPoint point, List<ParsedStatement> statements) throws IOException {
        if (point.pending().isEmpty()) {
            return false;
        }
        int generation = readers.generation();
        Optional<CommandWrites> cached = knownWrites(point.pending(), generation);
        CommandWrites writes = cached.isPresent()
                ? cached.get()
                : readers.read(call, reader -> writtenBy(point.pending(), reader, generation));
        return statements.stream()
                .filter(PendingWrites::readsTheFile)
                .map(ParsedStatement::text)
                .anyMatch(query -> writes.tables().isAll()
                        || writes.mayAffect(
                                query,
                                analyzer.analyze(generation, Settings.NONE, query)
                                        .reads()));
    }

    /** The opposite of {@link #mayAffect}, as far as earlier calls of that have found out. It takes no lock. */
    boolean isKnownNotToAffect(ReadPoint point, ParsedStatement query) {
        if (point.pending().isEmpty()) {
            return true;
        }
        int generation = readers.generation();
        StatementAnalysis analysis = analyzer.cached(generation, Settings.NONE, query.text());
        return analysis != null
                && knownWrites(point.pending(), generation)
                        .filter(writes -> !writes.mayAffect(query.text(), analysis.reads()))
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

    private static boolean readsTheFile(ParsedStatement statement) {
        return switch (statement.kind()) {
            case READ, LOCAL_READ -> true;
            case NOTHING, SETTING, REFUSED, WRITE, TEMPORARY, INDEX_BUILD, CONTROL, CHANGES -> false;
        };
    }

    /** @param reader has the parts of long commands */
    private synchronized CommandWrites writtenBy(List<Pending> pending, ReadConnection reader, int generation) {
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

    private CommandWrites writes(@Nullable ByteBuffer encoded, ReadConnection reader, int generation) {
        CommandWrites writes = new CommandWrites(analyzer, generation);
        try {
            decode(encoded, reader).ifPresentOrElse(writes::add, writes::addEverything);
        } catch (IllegalArgumentException | DataAccessException | IOException e) {
            writes.addEverything(); // a newer release wrote it, or its parts are not in this snapshot
        }
        return writes;
    }

    /** Returns the command, unless it is not at hand or too large to look at. */
    private static Optional<Command> decode(@Nullable ByteBuffer encoded, ReadConnection reader) throws IOException {
        if (encoded == null) {
            return Optional.empty();
        }
        Command command = CommandCodec.decode(encoded.duplicate());
        return command instanceof Command.Assembled whole && !whole.onlyDrops()
                ? assemble(whole, SqliteConnections.jdbc(reader.connection))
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
