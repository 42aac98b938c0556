package io.lightraft.sql.rows;

import io.lightraft.sql.command.ValueCodec;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.feed.RawStatements;
import io.lightraft.sql.feed.RowCodec;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks the foreign keys that one transaction's rows have changed. SQLite doesn't, as they are written through aliases. A
 * violation counts only if it is still there in the end.
 */
final class ForeignKeyCheck implements AutoCloseable {

    private final RawStatements statements;

    /** For each violation so far, the position of its query and its values. */
    private final Spool violations;

    private final List<String> queries = new ArrayList<>();
    private long count;
    private boolean checksAll;

    ForeignKeyCheck(WriteConnection writer) {
        statements = new RawStatements(writer.cache());
        violations = new Spool(writer.file());
    }

    /**
     * Call it once a row has changed. Either side is empty if the row is absent there.
     *
     * @param kept the columns of a row that is inserted again which have not changed. As in SQLite, it may remain an orphan
     */
    void changed(StoredTable table, List<@Nullable Object> before, List<@Nullable Object> after, BitSet kept)
            throws SQLException, IOException {
        for (StoredTable.Link parent : table.parents()) {
            List<@Nullable Object> values = StoredTable.keyOnlyIn(after, before, parent.positions());
            boolean isNew = !values.isEmpty()
                    && (kept.isEmpty() || !parent.positions().stream().allMatch(kept::get));
            if (isNew && !finds(parent.queries().findParent(), values)) {
                note(parent, values);
            }
        }
        for (StoredTable.Link child : table.children()) {
            List<@Nullable Object> values = StoredTable.keyOnlyIn(before, after, child.positions());
            if (!values.isEmpty() && finds(child.queries().findOrphan(), values)) {
                note(child, values);
            }
        }
    }

    private boolean finds(String query, List<@Nullable Object> values) throws SQLException {
        return statements.run(query, RawStatements.parameters(values)) != null;
    }

    private void note(StoredTable.Link link, List<@Nullable Object> values) throws IOException {
        String query = link.queries().findOrphan();
        if (!queries.contains(query)) {
            queries.add(query);
        }
        DataOutputStream out = new DataOutputStream(violations);
        out.writeInt(queries.indexOf(query));
        ValueCodec.writeBytes(out, RowCodec.encode(values));
        count++;
    }

    /**
     * Call it before a statement that SQLite checks itself. If that mends a violation which SQLite has not counted, it
     * could hide another. It may also rename the tables. So all keys are checked in the end then.
     */
    void beforeStatement() throws SQLException, IOException {
        checksAll |= remainsViolated();
        violations.truncate(0);
        count = 0;
    }

    boolean holds() throws SQLException, IOException {
        return checksAll ? statements.run("PRAGMA main.foreign_key_check") == null : !remainsViolated();
    }

    private boolean remainsViolated() throws SQLException, IOException {
        DataInputStream in = new DataInputStream(violations.read(0, violations.size()));
        for (long i = 0; i < count; i++) {
            String query = queries.get(in.readInt());
            if (finds(query, RowCodec.decode(ValueCodec.readBytes(in)))) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void close() {
        violations.close();
    }
}
