package io.lightraft.sql;

import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.command.Column;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A result sink that records each call as one line. */
class RecordingSink implements ResultSink {

    final List<String> lines = new ArrayList<>();

    @Override
    public void columns(List<Column> columns) {
        lines.add("columns " + columns.stream().map(Column::name).toList());
    }

    @Override
    public void row(@Nullable Object[] values) throws IOException {
        lines.add("row " + Arrays.toString(values));
    }

    @Override
    public void endOfRows() {
        lines.add("end");
    }

    @Override
    public void changed(long rowsAffected, long lastInsertRowid) {
        lines.add("changed " + rowsAffected + " " + lastInsertRowid);
    }

    @Override
    public void failed(int code, String message) {
        lines.add("failed " + code + " " + message);
    }
}
