package io.lightraft.sql.apply;

import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.node.api.state.EntryHeader;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.table.InternalTables;
import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * What an earlier release has left in a node's registry if it crashed during a DROP COLUMN. It committed this note, then
 * the statement, and then the rest of the entry. So the file may be ahead of its applied index, until the entry is applied
 * without its statement.
 *
 * @param definition that of the table before the statement
 */
record DropNote(CommittedEntry entry, String definition) {

    private static final String ENTRY = "dropping/entry";
    private static final String DEFINITION = "dropping/definition";

    static Optional<DropNote> read(WriteConnection writer) {
        Map<String, String> registry = InternalTables.registry(writer.jdbc());
        return Optional.ofNullable(registry.get(ENTRY))
                .map(entry -> new DropNote(decode(entry), Objects.requireNonNull(registry.get(DEFINITION))));
    }

    /** @param work the note's entry, which is a transaction of one statement */
    boolean isColumnGone(DecodedEntry work, OpenDatabase database) throws SQLException {
        String name = Objects.requireNonNull(work.heads().get(0).table());
        SchemaObject table = SchemaReader.of(database.writer().connection()).findTable(name);
        return entry.index() == database.state().index() + 1
                && table != null
                && !table.sql().equals(definition);
    }

    /** Removes the note, if there is one. Call it within a transaction. */
    static void remove(WriteConnection writer) throws SQLException {
        InternalTables.register(writer, ENTRY, null);
        InternalTables.register(writer, DEFINITION, null);
    }

    /** The text has the entry's index, its term and its data. */
    private static CommittedEntry decode(String text) {
        ByteBuffer bytes = ByteBuffer.wrap(Base64.getDecoder().decode(text));
        long index = bytes.getLong();
        long term = bytes.getLong();
        byte[] header = new byte[EntryHeader.BYTES];
        bytes.get(header);
        return new CommittedEntry(index, term, EntryHeader.of(header), bytes.slice(), null);
    }
}
