package io.lightraft.sql.rows;

import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.feed.RawStatements;
import io.lightraft.sql.rows.KeyChanges.Kind;
import io.lightraft.sql.text.SqlText;
import java.io.IOException;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Refuses a transaction only if it adds an orphan. As in SQLite, the orphans that were there before don't matter. */
public final class NewOrphanCheck implements ForeignKeyCheck {

    /**
     * What the check needs to know of its transaction.
     *
     * @param commits false on the leader, whose writes are rolled back
     * @param checksNewChildren whether it looks up their parents even for immediate keys. The leader's locks may have kept
     *     those since SQLite found them. Removed parents are always checked: a child that was written with foreign keys off
     *     or deferred may not have locked its parent
     */
    public record Setup(boolean commits, boolean checksNewChildren, PrivateSchema.Interlude interlude) {}

    /** Each of its rows adds one to SQLite's own count of violations. */
    private static final String ORPHANS = SqlText.RESERVED_PREFIX + "_orphans";

    private static final String CREATE_ORPHANS = """
            CREATE TEMP TABLE IF NOT EXISTS %1$s(id INTEGER PRIMARY KEY, by_pragma REFERENCES %1$s,
            by_definition REFERENCES %1$s DEFERRABLE INITIALLY DEFERRED)""".formatted(ORPHANS);

    private final WriteConnection writer;
    private final RawStatements statements;
    private final Setup setup;

    /** The changes of the current statement. */
    private final KeyChanges immediate;

    /** The changes of the whole transaction. */
    private final KeyChanges deferred;

    /** Whether {@code defer_foreign_keys} has been on for any of the rows. Later ones may mend what those have broken. */
    private boolean defersAll;

    private boolean isWithinStatement;

    public NewOrphanCheck(WriteConnection writer, Setup setup) {
        this.writer = writer;
        this.setup = setup;
        statements = new RawStatements(writer.cache());
        immediate = new KeyChanges(statements, new Spool(writer));
        deferred = new KeyChanges(statements, new Spool(writer));
    }

    @Override
    public void changed(StoredTable table, List<@Nullable Object> before, List<@Nullable Object> after, BitSet kept)
            throws SQLException, IOException {
        if (!isWithinStatement) {
            isWithinStatement = true;
            defersAll = defersAll || isDeferringPragmaOn();
        }
        for (StoredTable.Link parent : table.parents()) {
            note(Kind.CHILD_REMOVED, parent, before, after);
            note(Kind.ORPHAN_ADDED, parent, after, before);
        }
        for (StoredTable.Link child : table.children()) {
            note(Kind.PARENT_REMOVED, child, before, after);
        }
    }

    /** Notes the values of a key that a row has on only one side of its change. */
    private void note(Kind kind, StoredTable.Link link, List<@Nullable Object> row, List<@Nullable Object> otherSide)
            throws SQLException, IOException {
        ForeignKeyQueries key = link.queries();
        boolean isDeferred = defersAll || key.mayBeDeferred();
        if (!isDeferred && kind != Kind.PARENT_REMOVED && !setup.checksNewChildren) {
            return;
        }
        List<@Nullable Object> values = StoredTable.keyOnlyIn(row, otherSide, link.positions());
        if (!values.isEmpty() && !(kind == Kind.ORPHAN_ADDED && hasParent(key, values))) {
            (isDeferred ? deferred : immediate).add(kind, key, values);
        }
    }

    private boolean hasParent(ForeignKeyQueries key, List<@Nullable Object> values) throws SQLException {
        return statements.run(key.findParent(), RawStatements.parameters(values)) != null;
    }

    private boolean isDeferringPragmaOn() throws SQLException {
        return !writer.settings().areUnchanged() && writer.number("PRAGMA defer_foreign_keys") != 0;
    }

    @Override
    public void afterRows() throws SQLException, IOException, RowApplier.Mismatch {
        isWithinStatement = false;
        Optional<ForeignKeyQueries> broken = violatedBy(immediate);
        immediate.clear();
        if (broken.isPresent()) {
            throw ForeignKeyCheck.noLongerFits(broken.get());
        }
    }

    /**
     * Hands the orphans so far over to SQLite, which counts down as statements mend them, and checks its count at COMMIT. It
     * would otherwise take such a statement for the repair of another violation.
     */
    @Override
    public void beforeStatement() throws SQLException, IOException {
        long orphans = setup.commits && !deferred.isEmpty() ? deferred.countNewOrphans() : 0;
        deferred.clear();
        if (orphans > 0) {
            writer.markForReopen(); // which drops the table, and gives the entry a COMMIT of its own
            String insert = "INSERT INTO temp." + ORPHANS + (isDeferringPragmaOn() ? "(by_pragma)" : "(by_definition)")
                    + " WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT ?) SELECT 0 FROM n";
            setup.interlude.run(() -> {
                writer.execute(CREATE_ORPHANS);
                writer.execute(insert, orphans);
            });
        }
    }

    @Override
    public boolean holds() throws SQLException, IOException {
        return violatedBy(deferred).isEmpty();
    }

    private static Optional<ForeignKeyQueries> violatedBy(KeyChanges changes) throws SQLException, IOException {
        return changes.isEmpty() ? Optional.empty() : changes.findViolated();
    }

    @Override
    public void close() {
        immediate.close();
        deferred.close();
    }
}
