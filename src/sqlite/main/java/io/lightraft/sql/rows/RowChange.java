package io.lightraft.sql.rows;

import io.lightraft.sql.command.RowChanges;
import io.lightraft.sql.command.ValueCodec;
import io.lightraft.sql.feed.RowCodec;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One record in the bytes of {@link RowChanges}, which begins with a letter. Values are those of
 * {@link RowCodec}, in the order of {@link StoredTable#columns}. The log keeps these bytes, so they are part of its format.
 *
 * <p>A statement's records can be applied in their order without ever violating a unique key: a row whose unique key
 * changes is deleted and inserted again, and all insertions come last.
 */
public sealed interface RowChange {

    /** A record for a row that must still be as the statement has found it. */
    sealed interface OfOldRow extends RowChange {
        List<@Nullable Object> key();

        /** See {@link StoredTable#hashOf}. */
        long oldHash();
    }

    /**
     * Names the table of the records that follow.
     *
     * @param checksum matters only to those that write
     * @param columns how many its old rows had, so that a locked one is still the same after ADD COLUMN
     */
    record Table(String name, int checksum, int columns) implements RowChange {}

    /** A new row. If an earlier record has deleted it, {@code kept} has the columns that still have its values. */
    record Insert(List<@Nullable Object> values, BitSet kept) implements RowChange {}

    /** New values, one for each of the columns. */
    record Update(List<@Nullable Object> key, long oldHash, BitSet columns, List<@Nullable Object> values)
            implements OfOldRow {}

    record Delete(List<@Nullable Object> key, long oldHash) implements OfOldRow {}

    /** The row stays as it is. */
    record Lock(List<@Nullable Object> key, long oldHash) implements OfOldRow {}

    /** Raises the counter of a table with AUTOINCREMENT, unless another transaction has raised it further. */
    record Sequence(String table, long value) implements RowChange {}

    default void writeTo(DataOutputStream out) throws IOException {
        if (this instanceof Table table) {
            out.write('T');
            ValueCodec.writeText(out, table.name);
            out.writeInt(table.checksum);
            out.writeShort(table.columns);
        } else if (this instanceof Insert insert) {
            out.write('I');
            writeValues(out, insert.values);
            ValueCodec.writeBytes(out, insert.kept.toByteArray());
        } else if (this instanceof Update update) {
            writeOldRow(out, 'U', update);
            ValueCodec.writeBytes(out, update.columns.toByteArray());
            writeValues(out, update.values);
        } else if (this instanceof Delete delete) {
            writeOldRow(out, 'D', delete);
        } else if (this instanceof Lock lock) {
            writeOldRow(out, 'L', lock);
        } else if (this instanceof Sequence sequence) {
            out.write('S');
            ValueCodec.writeText(out, sequence.table);
            out.writeLong(sequence.value);
        }
    }

    /** Reads a statement's records one at a time. */
    static Iterable<RowChange> allIn(RowChanges changes) {
        return () -> new Iterator<>() {
            private final DataInputStream in =
                    new DataInputStream(changes.bytes().get());
            private Optional<RowChange> next = read();

            @Override
            public boolean hasNext() {
                return next.isPresent();
            }

            @Override
            public RowChange next() {
                RowChange change = next.orElseThrow();
                next = read();
                return change;
            }

            private Optional<RowChange> read() {
                try {
                    return readFrom(in);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        };
    }

    private static Optional<RowChange> readFrom(DataInputStream in) throws IOException {
        int letter = in.read();
        if (letter < 0) {
            return Optional.empty();
        }
        return Optional.of(
                switch (letter) {
                    case 'T' -> new Table(ValueCodec.readText(in), in.readInt(), in.readUnsignedShort());
                    case 'I' -> new Insert(readValues(in), BitSet.valueOf(ValueCodec.readBytes(in)));
                    case 'U' ->
                        new Update(
                                readValues(in),
                                in.readLong(),
                                BitSet.valueOf(ValueCodec.readBytes(in)),
                                readValues(in));
                    case 'D' -> new Delete(readValues(in), in.readLong());
                    case 'L' -> new Lock(readValues(in), in.readLong());
                    case 'S' -> new Sequence(ValueCodec.readText(in), in.readLong());
                    default -> throw new IllegalArgumentException("unknown kind of row change " + letter);
                });
    }

    private static void writeOldRow(DataOutputStream out, char letter, OfOldRow change) throws IOException {
        out.write(letter);
        writeValues(out, change.key());
        out.writeLong(change.oldHash());
    }

    private static void writeValues(DataOutputStream out, List<@Nullable Object> values) throws IOException {
        ValueCodec.writeBytes(out, RowCodec.encode(values));
    }

    private static List<@Nullable Object> readValues(DataInputStream in) throws IOException {
        return RowCodec.decode(ValueCodec.readBytes(in));
    }
}
