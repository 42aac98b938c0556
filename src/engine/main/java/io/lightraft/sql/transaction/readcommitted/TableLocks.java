package io.lightraft.sql.transaction.readcommitted;

import io.lightraft.sql.analysis.StatementAnalysis;
import io.lightraft.sql.transaction.lock.LockKey;
import io.lightraft.sql.transaction.lock.LockMode;
import io.lightraft.sql.transaction.lock.LockSet;
import java.util.Set;

/** Chooses the tables that a FOR UPDATE locks if it doesn't lock rows. */
public final class TableLocks {

    private TableLocks() {}

    /** Returns locks on the tables that a statement both names and reads. A column may have the name of a table. */
    public static LockSet of(Set<String> named, StatementAnalysis analysis, LockMode mode) {
        LockSet locks = new LockSet();
        for (String table : named) {
            if (analysis.reads().isAll() || analysis.reads().names().contains(table)) {
                locks.add(LockKey.ofTable(table), mode);
            }
        }
        return locks;
    }
}
