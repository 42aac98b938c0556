package io.lightraft.server.format;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Passes rows on with text that can't control a terminal. */
final class HarmlessRows implements RowWriter {

    private final RowWriter rows;

    HarmlessRows(RowWriter rows) {
        this.rows = rows;
    }

    @Override
    public void row(@Nullable Object[] values) throws IOException {
        @Nullable Object[] shown = values.clone();
        for (int i = 0; i < shown.length; i++) {
            if (shown[i] instanceof String text) {
                shown[i] = CellText.harmless(text);
            }
        }
        rows.row(shown);
    }

    @Override
    public void end() throws IOException {
        rows.end();
    }

    @Override
    public void abort() throws IOException {
        rows.abort();
    }
}
