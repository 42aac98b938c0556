package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.command.Command;
import io.lightraft.sql.transaction.rewrite.RowArrays;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Collects the rows of one write in JSON arrays. A few go into the statement. More become the parts of a
 * command that is never assembled, and the statement reads them from there. So no node's heap limits their size.
 */
final class ListedRows {
    /** About as much as an ordinary statement may have. */
    private static final int MAX_INLINE_BYTES = 64 << 10;

    private record SpooledPart(int number, RowSpool.Slice bytes) {}

    private final RowSpool spool;
    private final UUID command = UUID.randomUUID();
    private final List<SpooledPart> parts = new ArrayList<>();
    private ByteArrayOutputStream array = new ByteArrayOutputStream();
    private int spooledArrays;
    private boolean mayHaveBlobs;

    ListedRows(RowSpool spool) {
        this.spool = spool;
    }

    /** Appends a row. Returns false if a size limit is exceeded or the disk write fails. */
    boolean add(byte[] row) {
        if (array.size() > 0 && array.size() + row.length + "[]".length() > Command.PART_BYTES && !spool(endArray())) {
            return false;
        }
        mayHaveBlobs = mayHaveBlobs || RowArrays.mayHaveBlob(row);
        array.write(array.size() == 0 ? '[' : ',');
        array.writeBytes(row);
        return true;
    }

    /** Returns where a statement finds them. Empty if there are no rows, or the last array can't be spooled. */
    Optional<RowArrays> finish() {
        if (array.size() == 0) {
            return Optional.empty();
        }
        byte[] last = endArray();
        if (parts.isEmpty() && last.length <= MAX_INLINE_BYTES) {
            return Optional.of(RowArrays.ofArray(last, mayHaveBlobs));
        }
        return spool(last) ? Optional.of(RowArrays.ofParts(command, mayHaveBlobs)) : Optional.empty();
    }

    private byte[] endArray() {
        array.write(']');
        byte[] json = array.toByteArray();
        array = new ByteArrayOutputStream();
        return json;
    }

    private boolean spool(byte[] json) {
        if (json.length > (long) RowArrays.PARTS_PER_ARRAY * Command.PART_BYTES) {
            return false;
        }
        int number = RowArrays.PARTS_PER_ARRAY * spooledArrays++;
        for (int from = 0; from < json.length; from += Command.PART_BYTES) {
            Optional<RowSpool.Slice> slice =
                    spool.add(Arrays.copyOfRange(json, from, Math.min(json.length, from + Command.PART_BYTES)));
            if (slice.isEmpty()) {
                return false;
            }
            parts.add(new SpooledPart(number++, slice.get()));
        }
        return true;
    }

    int partCount() {
        return parts.size();
    }

    Command.Part part(int index) {
        SpooledPart part = parts.get(index);
        try {
            return new Command.Part(command, part.number, spool.read(part.bytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
