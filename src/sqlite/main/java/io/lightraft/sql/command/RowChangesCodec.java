package io.lightraft.sql.command;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/** The part of {@link CommandCodec} for {@link RowChanges}. Their bytes follow the rest of their statement. */
final class RowChangesCodec {

    /** The bytes of one statement, within a longer stream. */
    private static final class Section extends InputStream {

        private final InputStream whole;
        private long left;

        Section(InputStream whole, long length) {
            this.whole = whole;
            left = length;
        }

        @Override
        public int read() throws IOException {
            if (left == 0) {
                return -1;
            }
            left--;
            return present(whole.read());
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            if (left == 0) {
                return -1;
            }
            int count = present(whole.read(into, offset, (int) Math.min(length, left)));
            left -= count;
            return count;
        }

        private static int present(int read) throws EOFException {
            if (read < 0) {
                throw new EOFException();
            }
            return read;
        }
    }

    /** Reads the bytes of one statement after the other, and keeps long ones out of the heap. */
    static final class Reader {

        private final DataInputStream in;
        private Section last;

        Reader(DataInputStream in) {
            this.in = in;
            last = new Section(in, 0);
        }

        /** Moves to the next statement. */
        void skipUnread() throws IOException {
            last.skipNBytes(last.left);
        }

        Supplier<InputStream> bytes(long length) {
            Section section = new Section(in, length);
            if (length > Command.PART_BYTES) {
                last = section;
                return () -> {
                    if (section.left != length) { // an empty stream would pass for a statement without rows
                        throw new IllegalStateException("the rows of a statement were already read or skipped");
                    }
                    return section;
                };
            }
            byte[] all = new byte[(int) length];
            ValueCodec.reading(() -> section.readNBytes(all, 0, all.length));
            return () -> new ByteArrayInputStream(all);
        }
    }

    private RowChangesCodec() {}

    static void writeHead(DataOutputStream out, RowChanges rows) throws IOException {
        ValueCodec.writeVarint(out, rows.tables().size());
        for (String table : rows.tables()) {
            ValueCodec.writeText(out, table);
        }
        ValueCodec.writeBytes(out, ResultCodec.encode(List.of(rows.answer())));
        out.writeLong(rows.length());
    }

    /** @param bytes gets their length, once the head is read */
    static RowChanges readHead(DataInputStream in, LongFunction<Supplier<InputStream>> bytes) throws IOException {
        List<String> tables = ValueCodec.readList(in, () -> ValueCodec.readText(in));
        List<StatementResult> answers = ResultCodec.decode(ValueCodec.readBytes(in));
        long length = in.readLong();
        if (answers.size() != 1 || length < 0) {
            throw new IllegalArgumentException("invalid command: the rows of a statement are damaged");
        }
        return new RowChanges(tables, answers.get(0), length, bytes.apply(length));
    }
}
