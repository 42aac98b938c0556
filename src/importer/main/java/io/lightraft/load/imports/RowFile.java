package io.lightraft.load.imports;

import static io.lightraft.sql.command.ImportStep.PAGE_BYTES;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.lightraft.sql.command.ImportStep;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Writes rows as a SQLite database with the one table {@link ImportStep#TABLE}. Inserting them through JDBC would take
 * longer than the rest of the import. Rows are only appended, so the file is a sequence of full leaf pages, followed by
 * the interior pages above them. See https://www.sqlite.org/fileformat2.html.
 */
final class RowFile implements Closeable {

    /** SQLite's limit, less the column for the line. */
    static final int MAX_COLUMNS = 1_999;

    private static final byte LEAF = 13;
    private static final byte INTERIOR = 5;
    private static final int FILE_HEADER_BYTES = 100;
    private static final int SCHEMA_FORMAT_OFFSET = 44;
    private static final int SCHEMA_FORMAT = 4;
    private static final int ENCODING_OFFSET = 56;
    private static final int ENCODING_UTF_8 = 1;

    // The header of a b-tree page.
    private static final int CELL_COUNT_OFFSET = 3;
    private static final int CONTENT_START_OFFSET = 5;
    private static final int LAST_CHILD_OFFSET = 8;
    private static final int LEAF_HEADER_BYTES = 8;
    private static final int INTERIOR_HEADER_BYTES = 12;

    // The serial types of a record's values. Those of blobs and texts also encode their length.
    private static final byte NULL_TYPE = 0;
    private static final byte INT_TYPE = 4;
    private static final byte LONG_TYPE = 6;
    private static final byte DOUBLE_TYPE = 7;
    private static final byte EMPTY_BLOB_TYPE = 12;
    private static final byte EMPTY_TEXT_TYPE = 13;
    private static final int MAX_TYPE_BYTES = 5;

    // The format's limits for the part of a record that stays on its leaf page.
    private static final int MAX_LOCAL = PAGE_BYTES - 35;
    private static final int MIN_LOCAL = (PAGE_BYTES - 12) * 32 / 255 - 23;
    private static final int OVERFLOW_BYTES = PAGE_BYTES - 4;

    /** A child takes at most 15 bytes of an interior page. */
    private static final int MAX_CHILDREN = (PAGE_BYTES - INTERIOR_HEADER_BYTES) / 15;

    private static final int PROGRESS_ROWS = 1 << 12;

    /** Text that need not be valid UTF-8. */
    @SuppressWarnings("ArrayRecordComponent")
    record RawText(byte[] bytes) {}

    private record Child(int page, long lastRowid) {}

    private final Path path;
    private final RowLimit limit;
    private final LongConsumer onProgress;
    private final List<Child> leaves = new ArrayList<>();
    private final ByteBuffer types = ByteBuffer.allocate((MAX_COLUMNS + 1) * MAX_TYPE_BYTES);
    private ByteBuffer body = ByteBuffer.allocate(PAGE_BYTES);
    private PackedPages pages;
    private Page leaf = new Page(LEAF, 0);
    private long rows;
    private int columns;

    /** @param onProgress is told the number of rows now and then */
    RowFile(Path path, RowLimit limit, LongConsumer onProgress) throws IOException {
        this.path = path;
        this.limit = limit;
        this.onProgress = onProgress;
        pages = new PackedPages(path);
    }

    /** Returns the expression for a value of the row {@code r}, counted from 0. */
    static String column(int index) {
        return "r.c" + index;
    }

    long rows() {
        return rows;
    }

    /** Gives the table at least this many columns. Values that a row lacks are NULL. */
    void widen(int wanted) {
        columns = Math.max(columns, wanted);
    }

    void clear() throws IOException {
        pages.close();
        pages = new PackedPages(path);
        leaves.clear();
        leaf = new Page(LEAF, 0);
        rows = 0;
    }

    /** Appends a row, whose values are Long, Integer, Double, String, RawText, byte[] or null. */
    void add(long line, @Nullable Object[] values) throws IOException {
        types.clear();
        body.clear();
        encode(line);
        for (Object value : values) {
            checkSize(line, leastBytes(value)); // before it is copied
            encode(value);
        }
        checkSize(line, 0);
        int size = recordSize();
        int local = localSize(size);
        int cellSize = varintSize(size) + varintSize(rows + 1) + local + (local < size ? Integer.BYTES : 0);
        if (!leaf.fits(cellSize)) {
            endLeaf();
        }
        ByteBuffer cell = leaf.addCell(cellSize);
        putVarint(cell, size);
        putVarint(cell, ++rows);
        if (local == size) {
            putRecord(cell);
        } else {
            ByteBuffer whole = ByteBuffer.allocate(size);
            putRecord(whole);
            cell.put(whole.array(), 0, local).putInt(pages.nextNumber());
            writeOverflow(whole.array(), local);
        }
        if (rows % PROGRESS_ROWS == 0) {
            onProgress.accept(rows);
        }
    }

    private void checkSize(long line, long moreBytes) {
        if (body.position() + moreBytes > limit.size()) {
            throw new ImportException(line, limit.exceeded());
        }
    }

    private static int leastBytes(@Nullable Object value) {
        if (value instanceof String text) {
            return text.length();
        }
        return value instanceof byte[] blob ? blob.length : 0;
    }

    private void encode(@Nullable Object value) {
        if (value instanceof String text) {
            encodeBytes(text.getBytes(UTF_8), EMPTY_TEXT_TYPE);
        } else if (value == null) {
            types.put(NULL_TYPE);
        } else if (value instanceof Double real) {
            types.put(DOUBLE_TYPE);
            reserve(Double.BYTES).putDouble(real);
        } else if (value instanceof Number whole && whole.longValue() == whole.intValue()) {
            types.put(INT_TYPE);
            reserve(Integer.BYTES).putInt(whole.intValue());
        } else if (value instanceof Number whole) {
            types.put(LONG_TYPE);
            reserve(Long.BYTES).putLong(whole.longValue());
        } else if (value instanceof RawText text) {
            encodeBytes(text.bytes, EMPTY_TEXT_TYPE);
        } else {
            encodeBytes((byte[]) value, EMPTY_BLOB_TYPE);
        }
    }

    private void encodeBytes(byte[] bytes, int emptyType) {
        putVarint(types, emptyType + 2L * bytes.length);
        reserve(bytes.length).put(bytes);
    }

    private ByteBuffer reserve(int bytes) {
        if (body.remaining() < bytes) {
            body = ByteBuffer.allocate(Math.addExact(body.capacity(), Math.max(bytes, PAGE_BYTES)))
                    .put(body.flip());
        }
        return body;
    }

    /** A record's header begins with its own size. */
    private int headerSize() {
        return types.position() + varintSize(types.position() + varintSize(types.position()));
    }

    private int recordSize() {
        return headerSize() + body.position();
    }

    private void putRecord(ByteBuffer out) {
        putVarint(out, headerSize());
        out.put(types.array(), 0, types.position()).put(body.array(), 0, body.position());
    }

    private static int localSize(int size) {
        if (size <= MAX_LOCAL) {
            return size;
        }
        int local = MIN_LOCAL + (size - MIN_LOCAL) % OVERFLOW_BYTES;
        return local <= MAX_LOCAL ? local : MIN_LOCAL;
    }

    private void writeOverflow(byte[] whole, int from) throws IOException {
        for (int at = from; at < whole.length; at += OVERFLOW_BYTES) {
            int length = Math.min(OVERFLOW_BYTES, whole.length - at);
            int next = at + length < whole.length ? PackedPages.after(pages.nextNumber()) : 0;
            pages.add(ByteBuffer.allocate(PAGE_BYTES)
                    .putInt(next)
                    .put(whole, at, length)
                    .array());
        }
    }

    private void endLeaf() throws IOException {
        leaves.add(new Child(pages.add(leaf.finish()), rows));
        leaf = new Page(LEAF, 0);
    }

    /** Completes the file, and returns its length when it is unpacked. */
    long finish() throws IOException {
        endLeaf();
        List<Child> level = leaves;
        while (level.size() > 1) {
            level = writeParents(level);
        }
        return pages.finish(firstPage(level.get(0).page));
    }

    /** Spreads the children evenly, since each parent needs at least two. */
    private List<Child> writeParents(List<Child> children) throws IOException {
        List<Child> parents = new ArrayList<>();
        long count = ((long) children.size() + MAX_CHILDREN - 1) / MAX_CHILDREN;
        for (long i = 0; i < count; i++) {
            int from = (int) (i * children.size() / count);
            int last = (int) ((i + 1) * children.size() / count) - 1;
            Page page = new Page(INTERIOR, 0);
            for (Child child : children.subList(from, last)) {
                putVarint(
                        page.addCell(Integer.BYTES + varintSize(child.lastRowid))
                                .putInt(child.page),
                        child.lastRowid);
            }
            page.bytes.putInt(LAST_CHILD_OFFSET, children.get(last).page);
            parents.add(new Child(pages.add(page.finish()), children.get(last).lastRowid));
        }
        return parents;
    }

    /** Returns the file header, and the schema table with its one row. */
    private byte[] firstPage(int root) {
        String definition = IntStream.range(0, columns)
                .mapToObj(i -> ",c" + i)
                .collect(Collectors.joining("", "CREATE TABLE " + ImportStep.TABLE + "(line", ")"));
        types.clear();
        body.clear();
        List.of("table", ImportStep.TABLE, ImportStep.TABLE, root, definition).forEach(this::encode);
        Page page = new Page(LEAF, FILE_HEADER_BYTES);
        ByteBuffer cell = page.addCell(varintSize(recordSize()) + 1 + recordSize());
        putVarint(cell, recordSize());
        putVarint(cell, 1);
        putRecord(cell);
        page.bytes
                .position(0)
                .put("SQLite format 3\0".getBytes(UTF_8))
                .putShort((short) PAGE_BYTES)
                .put(new byte[] {1, 1, 0, 64, 32, 32}) // no write-ahead log, no reserved bytes, fixed fractions
                .putInt(SCHEMA_FORMAT_OFFSET, SCHEMA_FORMAT)
                .putInt(ENCODING_OFFSET, ENCODING_UTF_8);
        return page.finish();
    }

    /** Only for values below 2^56; the format writes larger ones differently. */
    private static void putVarint(ByteBuffer out, long value) {
        for (int shift = 7 * (varintSize(value) - 1); shift > 0; shift -= 7) {
            out.put((byte) (value >>> shift | 0x80));
        }
        out.put((byte) (value & 0x7F));
    }

    private static int varintSize(long value) {
        return (Long.SIZE + 6 - Long.numberOfLeadingZeros(value | 1)) / 7;
    }

    @Override
    public void close() throws IOException {
        pages.close();
    }

    /** A b-tree page. Its cells grow down from the end, and the pointers to them up from the header. */
    private static final class Page {
        final ByteBuffer bytes = ByteBuffer.allocate(PAGE_BYTES);
        private final int header;
        private int pointer;
        private int cells;
        private int content = PAGE_BYTES;

        Page(byte type, int header) {
            this.header = header;
            bytes.put(header, type);
            pointer = header + (type == LEAF ? LEAF_HEADER_BYTES : INTERIOR_HEADER_BYTES);
        }

        boolean fits(int cellSize) {
            return pointer + Short.BYTES + cellSize <= content;
        }

        /** Returns the buffer, positioned at the new cell. */
        ByteBuffer addCell(int size) {
            content -= size;
            bytes.putShort(pointer, (short) content);
            pointer += Short.BYTES;
            cells++;
            return bytes.position(content);
        }

        byte[] finish() {
            return bytes.putShort(header + CELL_COUNT_OFFSET, (short) cells)
                    .putShort(header + CONTENT_START_OFFSET, (short) content)
                    .array();
        }
    }
}
