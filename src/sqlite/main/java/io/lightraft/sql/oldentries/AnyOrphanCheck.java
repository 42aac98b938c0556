package io.lightraft.sql.oldentries;

import io.lightraft.sql.command.ValueCodec;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.feed.RawStatements;
import io.lightraft.sql.feed.RowCodec;
import io.lightraft.sql.rows.ForeignKeyCheck;
import io.lightraft.sql.rows.ForeignKeyQueries;
import io.lightraft.sql.rows.RowApplier;
import io.lightraft.sql.rows.Spool;
import io.lightraft.sql.rows.StoredTable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The {@link ForeignKeyCheck} of version 9 of the rules. It can't tell old orphans from new ones, and looks for the children of
 * every row that is deleted, even if the statement inserts it again.
 */
public final class AnyOrphanCheck implements ForeignKeyCheck {

    /** A place among the violations. */
    private record Position(long count, long offset) {
        static final Position FIRST = new Position(0, 0);
    }

    private final RawStatements statements;

    /** For each violation so far, the position of its key and its values. */
    private final Spool violations;

    private final List<ForeignKeyQueries> keys = new ArrayList<>();
    private long count;
    private Position statementStart = Position.FIRST;
    private boolean checksAll;

    public AnyOrphanCheck(WriteConnection writer) {
        statements = new RawStatements(writer.cache());
        violations = new Spool(writer);
    }

    @Override
    public void changed(StoredTable table, List<@Nullable Object> before, List<@Nullable Object> after, BitSet kept)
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
        if (!keys.contains(link.queries())) {
            keys.add(link.queries());
        }
        DataOutputStream out = new DataOutputStream(violations);
        out.writeInt(keys.indexOf(link.queries()));
        ValueCodec.writeBytes(out, RowCodec.encode(values));
        count++;
    }

    @Override
    public void afterRows() throws SQLException, IOException, RowApplier.Mismatch {
        Optional<ForeignKeyQueries> broken = findViolated(statementStart, key -> !key.mayBeDeferred());
        statementStart = new Position(count, violations.size());
        if (broken.isPresent() && List.of(0L).equals(statements.run("PRAGMA defer_foreign_keys"))) {
            throw ForeignKeyCheck.noLongerFits(broken.get());
        }
    }

    /** The statement may rename the tables, or hide a violation by mending another. So all keys are checked in the end then. */
    @Override
    public void beforeStatement() throws SQLException, IOException {
        checksAll |= remainsViolated();
        violations.truncate(0);
        count = 0;
        statementStart = Position.FIRST;
    }

    @Override
    public boolean holds() throws SQLException, IOException {
        return checksAll ? statements.run("PRAGMA main.foreign_key_check") == null : !remainsViolated();
    }

    private boolean remainsViolated() throws SQLException, IOException {
        return findViolated(Position.FIRST, key -> true).isPresent();
    }

    private Optional<ForeignKeyQueries> findViolated(Position start, Predicate<ForeignKeyQueries> counts)
            throws SQLException, IOException {
        DataInputStream in = new DataInputStream(violations.read(start.offset, violations.size() - start.offset));
        for (long i = start.count; i < count; i++) {
            ForeignKeyQueries key = keys.get(in.readInt());
            byte[] values = ValueCodec.readBytes(in);
            if (counts.test(key) && finds(key.findOrphan(), RowCodec.decode(values))) {
                return Optional.of(key);
            }
        }
        return Optional.empty();
    }

    @Override
    public void close() {
        violations.close();
    }
}
