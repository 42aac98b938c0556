package io.lightraft.sql.api;

import io.lightraft.sql.command.Column;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A sink that passes each statement's answer on to another sink. */
public abstract class ForwardingSink implements ResultSink {

    /** The sink for the current statement. */
    protected abstract ResultSink target();

    /** Called when the current statement's answer has been passed on completely. */
    protected void answered() {}

    @Override
    public void columns(List<Column> columns) throws IOException {
        target().columns(columns);
    }

    @Override
    public void row(@Nullable Object[] values) throws IOException {
        target().row(values);
    }

    @Override
    public void endOfRows() throws IOException {
        target().endOfRows();
        answered();
    }

    @Override
    public void changed(long rowsAffected, long lastInsertRowid) throws IOException {
        target().changed(rowsAffected, lastInsertRowid);
        answered();
    }

    @Override
    public void failed(int code, String message) throws IOException {
        target().failed(code, message);
        answered();
    }
}
