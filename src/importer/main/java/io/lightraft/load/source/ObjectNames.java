package io.lightraft.load.source;

import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlText;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/** The names of tables and indexes. In SQLite they share one namespace, which ignores case. */
final class ObjectNames {

    /** For each name in use, in lower case, the reason to give to a table that wants it. */
    private final Map<String, String> taken = new HashMap<>();

    private final Report report;

    ObjectNames(Collection<String> inCluster, Report report) {
        inCluster.forEach(name -> taken.put(AsciiCase.lower(name), "the cluster already has " + name));
        this.report = report;
    }

    /** Takes the name of a table, which the application knows and so can't be changed. */
    void reserve(String table) throws CopyException {
        if (isReserved(table)) {
            throw new CopyException("the name " + table + " is reserved. Rename the table in the source, or list the"
                    + " other tables with --table");
        }
        String conflict =
                taken.putIfAbsent(AsciiCase.lower(table), "SQLite ignores case, and the source also has " + table);
        if (conflict != null) {
            throw new CopyException(table + " can't be created: " + conflict
                    + ". Drop or rename one of them, or list the other tables with --table");
        }
    }

    /** Returns the index's own name if that is free. In MariaDB, it only has to be unique within its table. */
    String forIndex(String table, String index) {
        String name = index;
        for (int attempt = 1; isReserved(name) || taken.containsKey(AsciiCase.lower(name)); attempt++) {
            name = "index_" + table + "_" + index + (attempt > 1 ? "_" + attempt : "");
        }
        taken.put(AsciiCase.lower(name), name); // never shown: all tables are named before the first index
        if (!name.equals(index)) {
            report.remark(name, "indexes whose names were taken are renamed");
        }
        return name;
    }

    private static boolean isReserved(String name) {
        String lower = AsciiCase.lower(name);
        return lower.startsWith("sqlite_") || lower.startsWith(SqlText.RESERVED_PREFIX);
    }
}
