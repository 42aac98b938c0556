package io.lightraft.sql.command;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes the results of a write, which are stored with its idempotency key. Uses {@link ValueCodec} for
 * numbers and values.
 */
public final class ResultCodec {

    private static final byte FORMAT_VERSION = 1;

    private static final byte CHANGED = 1;
    private static final byte ROWS = 2;
    private static final byte FAILED = 3;

    private ResultCodec() {}

    public static byte[] encode(List<StatementResult> results) {
        return ValueCodec.bytes(out -> {
            out.writeByte(FORMAT_VERSION);
            ValueCodec.writeVarint(out, results.size());
            for (StatementResult result : results) {
                write(out, result);
            }
        });
    }

    /**
     * Decodes results.
     *
     * @throws IllegalArgumentException if the bytes are not results in a format that this release knows
     */
    public static List<StatementResult> decode(byte[] bytes) {
        return ValueCodec.reading(() -> {
            DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
            int version = in.readByte();
            if (version != FORMAT_VERSION) {
                throw new IllegalArgumentException("result format version " + version
                        + " is not supported by this release (it supports " + FORMAT_VERSION
                        + "); start a newer release");
            }
            return ValueCodec.readList(in, () -> readResult(in));
        });
    }

    private static void write(DataOutputStream out, StatementResult result) throws IOException {
        switch (result) {
            case StatementResult.Changed changed -> {
                out.writeByte(CHANGED);
                out.writeLong(changed.rowsAffected());
                out.writeLong(changed.lastInsertRowid());
            }
            case StatementResult.Failed failed -> {
                out.writeByte(FAILED);
                out.writeInt(failed.code());
                ValueCodec.writeText(out, failed.message());
            }
            case StatementResult.Rows rows -> {
                out.writeByte(ROWS);
                out.writeLong(rows.rowsAffected());
                out.writeLong(rows.lastInsertRowid());
                ValueCodec.writeVarint(out, rows.columns().size());
                for (Column column : rows.columns()) {
                    ValueCodec.writeText(out, column.name());
                    ValueCodec.writeValue(out, column.declaredType());
                }
                ValueCodec.writeVarint(out, rows.rows().size());
                for (List<@Nullable Object> row : rows.rows()) {
                    for (Object value : row) {
                        ValueCodec.writeValue(out, value);
                    }
                }
            }
        }
    }

    private static StatementResult readResult(DataInputStream in) throws IOException {
        byte kind = in.readByte();
        return switch (kind) {
            case CHANGED -> new StatementResult.Changed(in.readLong(), in.readLong());
            case FAILED -> new StatementResult.Failed(in.readInt(), ValueCodec.readText(in));
            case ROWS -> readRows(in);
            default -> throw new IllegalArgumentException("unknown kind of result " + kind);
        };
    }

    private static StatementResult readRows(DataInputStream in) throws IOException {
        long rowsAffected = in.readLong();
        long lastInsertRowid = in.readLong();
        List<Column> columns =
                ValueCodec.readList(in, () -> new Column(ValueCodec.readText(in), (String) ValueCodec.readValue(in)));
        int count = ValueCodec.readCount(in);
        PackedValues.Builder values = new PackedValues.Builder();
        for (long left = (long) count * columns.size(); left > 0; left--) {
            values.add(ValueCodec.readValue(in));
        }
        return new StatementResult.Rows(columns, values.buildRows(count), rowsAffected, lastInsertRowid);
    }
}
