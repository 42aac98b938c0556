package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.analysis.StatementAnalysis;
import io.lightraft.sql.analysis.TableSet;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.text.SqlText;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * The tables of a transaction's writes, and from them which of the writes its next statement depends on. Each write is
 * analyzed only when somebody asks. Used by one thread at a time.
 */
final class WriteDependencies {

    private final TableChanges changes;
    private final List<SqlText> writes = new ArrayList<>();

    /** Those of the first {@link #writes}. */
    private final List<StatementAnalysis> analyses = new ArrayList<>();

    private TableSet written = TableSet.NONE;

    /** Whether every write has only changed rows, and has succeeded. Anything else may affect all that follows. */
    private boolean onlyRowsChanged = true;

    WriteDependencies(TableChanges changes) {
        this.changes = changes;
    }

    /** Adds the next write, setting or savepoint statement. */
    void add(SqlText text, boolean succeeded) {
        writes.add(text);
        onlyRowsChanged &= succeeded && changesRows(text);
    }

    private static boolean changesRows(SqlText text) {
        return text.kind() == SqlText.Kind.WRITE && text.head().countsRows();
    }

    /** Returns the tables that the writes may have changed. ROLLBACK TO doesn't remove any. */
    TableSet written(Settings settings) {
        analyzeNew(settings);
        return written;
    }

    /** Returns the positions of the writes without which a statement has the same result and the same effect. */
    BitSet unneededFor(SqlText next, Settings settings) {
        BitSet unneeded = new BitSet();
        boolean usesOnlyRows = next.kind() == SqlText.Kind.READ || changesRows(next);
        if (!onlyRowsChanged || !usesOnlyRows || writes.isEmpty()) {
            return unneeded;
        }
        analyzeNew(settings);
        TableSet needed = changes.reads(settings, next);
        for (int i = analyses.size() - 1; i >= 0; i--) {
            StatementAnalysis write = analyses.get(i);
            if (write.writes().intersects(needed)) {
                needed = needed.union(write.reads());
            } else {
                unneeded.set(i);
            }
        }
        return unneeded;
    }

    private void analyzeNew(Settings settings) {
        while (analyses.size() < writes.size()) {
            SqlText text = writes.get(analyses.size());
            StatementAnalysis analysis = changes.analysis(settings, text);
            analyses.add(analysis);
            // A setting changes what all statements after it do.
            written = text.kind() == SqlText.Kind.SETTING ? TableSet.ALL : written.union(analysis.writes());
        }
    }
}
