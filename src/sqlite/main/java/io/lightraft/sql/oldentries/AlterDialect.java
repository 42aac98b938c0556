package io.lightraft.sql.oldentries;

import io.lightraft.sql.connection.Engines;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;

/** How the releases of SQLite before 3.54 treat an {@link AlterConstraint}, from the oldest to the newest. */
public enum AlterDialect {

    /** It is a syntax error. */
    BEFORE_3_53,

    /** ADD CHECK refuses rows for which its condition is NULL, and a foreign key can't be dropped. */
    OF_3_53;

    private static final Pattern VERSION = Pattern.compile("3\\.(\\d{1,9})(\\.\\d{1,9}){1,2}");

    /**
     * Returns the dialect of the oldest SQLite on record, which all nodes followed before version 10 of the rules. Empty if
     * it is that of this node's SQLite.
     */
    public static Optional<AlterDialect> oldestOf(Engines engines) {
        return VERSION.matcher(engines.description())
                .results()
                .map(version -> Integer.parseInt(version.group(1)))
                .min(Comparator.naturalOrder())
                .filter(minor -> minor <= 53)
                .map(minor -> minor < 53 ? BEFORE_3_53 : OF_3_53);
    }
}
