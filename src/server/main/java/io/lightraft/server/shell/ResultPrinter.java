package io.lightraft.server.shell;

import io.lightraft.server.format.OutputFormat;
import io.lightraft.server.format.RowWriter;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.command.Column;
import io.lightraft.sql.command.ErrorCode;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Prints the answer to one statement or command in the session's format, as it arrives. */
public final class ResultPrinter implements ResultSink {

    private final ShellOutput out;
    private final int line;
    private @Nullable RowWriter rows;
    private boolean failed;
    private int code;

    /**
     * Creates a printer for one statement or command.
     *
     * @param line the line where it begins in the session's input; error messages name it
     */
    public ResultPrinter(ShellOutput out, int line) {
        this.out = out;
        this.line = line;
    }

    @Override
    public void columns(List<Column> columns) throws IOException {
        if (columns.isEmpty()) {
            return;
        }
        if (out.format().needsByteOrderMark() && out.isEmpty()) {
            out.write(OutputFormat.BYTE_ORDER_MARK);
        }
        rows = out.format().open(out, columns.stream().map(Column::name).toList());
    }

    @Override
    public void row(@Nullable Object[] values) throws IOException {
        Objects.requireNonNull(rows).row(values);
    }

    @Override
    public void endOfRows() throws IOException {
        if (rows == null) {
            out.confirm("OK\n");
        } else {
            rows.end();
            rows = null;
        }
    }

    @Override
    public void changed(long rowsAffected, long lastInsertRowid) throws IOException {
        out.confirm(rowsAffected + (rowsAffected == 1 ? " row affected\n" : " rows affected\n"));
    }

    @Override
    public void failed(int newCode, String message) throws IOException {
        code = newCode;
        error(out.showsErrorCodes() ? "[" + ErrorCode.nameOf(newCode) + "] " + message : message);
    }

    /** The error code of the last statement that failed, 0 if none did. */
    int code() {
        return code;
    }

    boolean hasFailed() {
        return failed;
    }

    /** Writes an error line, below the rows that the error cut short. */
    public void error(String message) throws IOException {
        failed = true;
        if (rows != null) {
            rows.abort();
            rows = null;
        }
        out.error(message, line);
    }
}
