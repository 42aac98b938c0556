package io.lightraft.sql.oldentries;

import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.node.api.state.EntryHeader;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.table.InternalTables;
import io.lightraft.sql.text.SqlHead;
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
public record DropNote(CommittedEntry entry, String definition) {

    private static final String ENTRY = "dropping/entry";
    private static final String DEFINITION = "dropping/definition";

    public static Optional<DropNote> read(WriteConnection writer) {
        Map<String, String> registry = InternalTables.registry(writer.jdbc());
        return Optional.ofNullable(registry.get(ENTRY))
                .map(entry -> new DropNote(decode(entry), Objects.requireNonNull(registry.get(DEFINITION))));
    }

    /**
     * Whether the statement was committed, and the rest of its entry was not.
     *
     * @param statement the only one of the note's entry
     */
    public boolean isColumnGone(SqlHead statement, WriteConnection writer, long appliedIndex) throws SQLException {
        SchemaObject table = SchemaReader.of(writer.connection()).findTable(Objects.requireNonNull(statement.table()));
        return entry.index() == appliedIndex + 1
                && table != null
                && !table.sql().equals(definition);
    }

    /** Removes the note, if there is one. Call it within a transaction. */
    public static void remove(WriteConnection writer) throws SQLException {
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
