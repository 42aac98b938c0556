package io.lightraft.sql.rows;

import io.lightraft.sql.command.ValueCodec;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.feed.RawStatements;
import io.lightraft.sql.feed.RowCodec;
import io.lightraft.sql.text.Token;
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
 * Checks the foreign keys that one transaction's rows have changed. SQLite doesn't, as they are written through aliases. A
 * violation counts only if it is still there at the end of its statement or, if it is deferred, of the transaction.
 */
final class ForeignKeyCheck implements AutoCloseable {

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
        if (!keys.contains(link.queries())) {
            keys.add(link.queries());
        }
        DataOutputStream out = new DataOutputStream(violations);
        out.writeInt(keys.indexOf(link.queries()));
        ValueCodec.writeBytes(out, RowCodec.encode(values));
        count++;
    }

    /** Call it after a statement's rows. SQLite has checked its immediate keys on the leader, so a retry may succeed. */
    void afterRows() throws SQLException, IOException, RowApplier.Mismatch {
        Optional<ForeignKeyQueries> broken = findViolated(statementStart, key -> !key.mayBeDeferred());
        statementStart = new Position(count, violations.size());
        if (broken.isPresent() && List.of(0L).equals(statements.run("PRAGMA defer_foreign_keys"))) {
            throw new RowApplier.Mismatch("its rows no longer fit a foreign key that refers to "
                    + Token.quoted(broken.get().parent().name()));
        }
    }

    /**
     * Call it before a statement that SQLite checks itself. If that mends a violation which SQLite has not counted, it
     * could hide another. It may also rename the tables. So all keys are checked in the end then.
     */
    void beforeStatement() throws SQLException, IOException {
        checksAll |= remainsViolated();
        violations.truncate(0);
        count = 0;
        statementStart = Position.FIRST;
    }

    boolean holds() throws SQLException, IOException {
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
