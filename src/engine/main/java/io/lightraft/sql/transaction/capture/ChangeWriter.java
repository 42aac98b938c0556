package io.lightraft.sql.transaction.capture;

import io.lightraft.sql.rows.RowChange;
import io.lightraft.sql.rows.StoredTable;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/** Appends {@link RowChange}s, and names their table whenever that changes. */
public final class ChangeWriter {

    private final DataOutputStream out;
    private @Nullable StoredTable named;

    public ChangeWriter(OutputStream out) {
        this.out = new DataOutputStream(out);
    }

    public void write(StoredTable table, RowChange change) throws IOException {
        if (!table.equals(named)) {
            named = table;
            write(new RowChange.Table(
                    table.name(), table.checksum(), table.columns().size()));
        }
        write(change);
    }

    void write(RowChange change) throws IOException {
        change.writeTo(out);
    }
}
