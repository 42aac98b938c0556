package io.lightraft.sql.transaction;

import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.command.Column;
import io.lightraft.sql.command.ErrorCode;
import io.lightraft.sql.command.SqlErrors;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The answer to one statement, as a line that shows all a client learns, with the type of each value. */
final class Answer implements ResultSink {

    static final String OK = "ok";
    static final String FAILED = "failed ";
    static final String CONFLICT = FAILED + SqlErrors.BUSY_SNAPSHOT + " ";
    static final String BEFORE_ROWS = " => ";

    private StringJoiner rows = new StringJoiner(" ");
    private String head = OK;
    private String briefHead = OK;

    @Override
    public void columns(List<Column> columns) {
        head = columns.isEmpty() ? OK : columns.stream().map(Column::name).toList() + BEFORE_ROWS;
    }

    @Override
    public void row(@Nullable Object[] values) {
        rows.add(Arrays.stream(values).map(Answer::literal).collect(Collectors.joining(":")));
    }

    private static String literal(@Nullable Object value) {
        if (value instanceof byte[] blob) {
            return "x'" + HexFormat.of().formatHex(blob) + "'";
        }
        return value instanceof String ? "'" + value + "'" : String.valueOf(value);
    }

    @Override
    public void changed(long rowsAffected, long lastInsertRowid) {
        head = "changed " + rowsAffected + ", rowid " + lastInsertRowid;
        briefHead = "changed " + rowsAffected;
    }

    @Override
    public void failed(int code, String message) {
        head = FAILED + code + " " + message;
        briefHead = FAILED + ErrorCode.nameOf(code) + " " + message;
        rows = new StringJoiner(" ");
    }

    /** The answer without column names and rowid, and with the name of an error's code. */
    String brief() {
        return head.endsWith(BEFORE_ROWS) ? "[" + rows + "]" : briefHead;
    }

    @Override
    public String toString() {
        return head + rows;
    }
}
