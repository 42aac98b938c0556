package io.lightraft.sql;

import io.lightraft.node.api.ReadPoint;
import io.lightraft.node.api.ReadPoint.Pending;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.table.CommandParts;
import io.lightraft.sql.text.ChangedNames;
import io.lightraft.sql.text.NameDependencies;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Decides whether a read has to wait for committed entries that this node is still applying. If they can't affect its
 * answer, that is the same before and after them, so the read is linearizable without waiting. Thread-safe.
 */
final class PendingWrites {
    private static final String DEFINITIONS =
            "SELECT type, tbl_name, sql FROM main.sqlite_schema WHERE sql IS NOT NULL";

    /** A write is decoded as a whole, in memory that the apply worker may need. A transaction is read bit by bit. */
    private static final int MAX_PARTS_OF_WRITE = 8;

    private final ReaderPool readers;

    /** What each entry changes, by index. Guarded by this, like the following fields. */
    private final NavigableMap<Long, ChangedNames> changesByEntry = new TreeMap<>();

    private NameDependencies schema = new NameDependencies();
    private int schemaGeneration = -1;

    PendingWrites(ReaderPool readers) {
        this.readers = readers;
    }

    boolean mayAffect(RequestContext call, ReadPoint point, List<ParsedStatement> statements) throws IOException {
        if (point.pending().isEmpty()) {
            return false;
        }
        int generation = readers.generation(); // before the snapshot is taken, so that it is never too new
        Predicate<String> affected = readers.read(call, reader -> affectedBy(point.pending(), reader, generation));
        return statements.stream().anyMatch(statement -> switch (statement.kind()) {
            case READ ->
                !Set.of("SELECT", "VALUES").contains(statement.text().head().verb())
                        || affected.test(statement.statement().sql());
            case LOCAL_READ -> true;
            case NOTHING, SETTING, REFUSED, WRITE, TEMPORARY, CONTROL, CHANGES ->
                false; // they don't read the file here
        });
    }

    private synchronized Predicate<String> affectedBy(List<Pending> pending, ReadConnection reader, int generation)
            throws SQLException {
        if (generation != schemaGeneration) {
            schema = readSchema(reader);
            schemaGeneration = generation;
        }
        changesByEntry.headMap(pending.get(0).index()).clear();
        ChangedNames all = new ChangedNames();
        for (Pending entry : pending) {
            ChangedNames changes = changesByEntry.get(entry.index());
            if (changes == null) {
                changes = changes(entry.command(), reader);
                changesByEntry.put(entry.index(), changes);
            }
            all.addAll(changes);
        }
        return schema.affectedBy(all);
    }

    private static NameDependencies readSchema(ReadConnection reader) throws SQLException {
        NameDependencies read = new NameDependencies();
        Queries.forEach(
                reader.connection, DEFINITIONS, row -> read.add(row.getString(1), row.getString(2), row.getString(3)));
        return read;
    }

    private static ChangedNames changes(@Nullable ByteBuffer encoded, ReadConnection reader) {
        ChangedNames changes = new ChangedNames();
        try {
            Command command = encoded == null ? null : CommandCodec.decode(encoded.duplicate());
            if (command instanceof Command.Assembled whole) {
                command = assemble(whole, SqliteConnections.jdbc(reader.connection));
            }
            if (command instanceof Command.Write
                    || command instanceof Command.Transaction
                    || command instanceof Command.Import) {
                command.forEachStatement(statement -> changes.add(statement.sql()));
            } else if (!(command instanceof Command.Part || command instanceof Command.HashContent)) {
                changes.addEverything();
            }
        } catch (IllegalArgumentException | DataAccessException | IOException e) {
            changes.addEverything(); // a newer release wrote it, or its parts are not in this snapshot
        }
        return changes;
    }

    /** Returns null for a command that is too large to look at. */
    private static @Nullable Command assemble(Command.Assembled whole, JdbcTemplate jdbc) throws IOException {
        Supplier<InputStream> parts = CommandParts.read(() -> jdbc, whole);
        try (InputStream start = parts.get()) {
            byte[] head = start.readNBytes(2);
            boolean affordable = CommandCodec.isStreamed(head) || whole.parts() <= MAX_PARTS_OF_WRITE;
            return affordable ? CommandCodec.decode(parts) : null;
        }
    }
}
