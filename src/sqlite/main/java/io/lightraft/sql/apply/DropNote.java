package io.lightraft.sql.apply;

import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.node.api.state.EntryHeader;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.table.InternalTables;
import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * What a file needs to complete an entry of {@link ColumnDrops} by itself. It is in the registry of this node alone, and
 * only until that entry is applied.
 *
 * @param definition that of the table before the statement
 */
record DropNote(CommittedEntry entry, String definition) {

    private static final String ENTRY = "dropping/entry";
    private static final String DEFINITION = "dropping/definition";

    /** The index and the term, which the entry's data follows. */
    private static final int POSITION_BYTES = 2 * Long.BYTES;

    static Optional<DropNote> read(WriteConnection writer) {
        Map<String, String> registry = InternalTables.registry(writer.jdbc());
        return Optional.ofNullable(registry.get(ENTRY))
                .map(entry -> new DropNote(decode(entry), Objects.requireNonNull(registry.get(DEFINITION))));
    }

    /** Call it within a transaction. */
    void write(WriteConnection writer) throws SQLException {
        InternalTables.register(writer, ENTRY, encode(entry));
        InternalTables.register(writer, DEFINITION, definition);
    }

    /** Removes the note, if there is one. Call it within a transaction. */
    static void remove(WriteConnection writer) throws SQLException {
        InternalTables.register(writer, ENTRY, null);
        InternalTables.register(writer, DEFINITION, null);
    }

    private static String encode(CommittedEntry entry) {
        byte[] command = new byte[entry.command().remaining()];
        entry.command().duplicate().get(command);
        byte[] data = Objects.requireNonNull(entry.header()).prepend(command);
        ByteBuffer bytes = ByteBuffer.allocate(POSITION_BYTES + data.length)
                .putLong(entry.index())
                .putLong(entry.term())
                .put(data);
        return Base64.getEncoder().encodeToString(bytes.array());
    }

    private static CommittedEntry decode(String text) {
        ByteBuffer bytes = ByteBuffer.wrap(Base64.getDecoder().decode(text));
        long index = bytes.getLong();
        long term = bytes.getLong();
        byte[] header = new byte[EntryHeader.BYTES];
        bytes.get(header);
        return new CommittedEntry(index, term, EntryHeader.of(header), bytes.slice(), null);
    }
}
