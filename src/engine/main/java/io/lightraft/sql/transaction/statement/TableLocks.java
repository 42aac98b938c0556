package io.lightraft.sql.transaction.statement;

import io.lightraft.sql.analysis.StatementAnalysis;
import io.lightraft.sql.transaction.lock.LockMode;
import io.lightraft.sql.transaction.lock.LockSet;
import java.util.Set;
import java.util.TreeSet;

/** Chooses the tables that a FOR UPDATE locks if it doesn't lock rows. */
public final class TableLocks {

    private TableLocks() {}

    /** Returns locks on the {@link #used} tables. */
    public static LockSet of(Set<String> named, StatementAnalysis analysis, LockMode mode) {
        return LockSet.ofTables(used(named, analysis), mode);
    }

    /** Returns the tables that a statement both names and reads, sorted. A column or a text may be spelled like a table. */
    static Set<String> used(Set<String> named, StatementAnalysis analysis) {
        Set<String> tables = new TreeSet<>(named);
        if (!analysis.reads().isAll()) {
            tables.retainAll(analysis.reads().names());
        }
        return tables;
    }
}
