package io.lightraft.sql.guard;

import io.lightraft.sql.schema.CurrentSchema;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.schema.TableList;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.WrittenTables;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Keeps users from writing to shadow tables, in which full-text and R-tree indexes keep their own data. If one is
 * missing, SQLite reports the whole file as corrupt, on every node.
 */
public final class ShadowTables {

    /** The suffixes of shadow table names, after the last underscore. Used as a fast first filter. */
    private static final Set<String> SUSPECT = Set.of(
            "data", "idx", "content", "docsize", "config", "segments", "segdir", "stat", "node", "rowid", "parent");

    private ShadowTables() {}

    /** Whether a statement may touch a shadow table, judging by its head alone. Any CREATE may refer to one. */
    public static boolean isSuspect(SqlHead head) {
        String table = head.table();
        return table != null && (head.verb().equals("CREATE") || isSuspect(table));
    }

    /** Whether a name ends like that of a shadow table of some module. */
    public static boolean isSuspect(String table) {
        int ending = table.lastIndexOf('_');
        return ending >= 0 && SUSPECT.contains(table.substring(ending + 1).toLowerCase(Locale.ROOT));
    }

    /**
     * Checks a statement like {@link #violation(Connection, String)}, but looks each table up only once.
     *
     * @param ordinary the tables known not to be shadow tables, to which this adds. Clear it when the schema changes
     */
    public static @Nullable String violation(Connection connection, String sql, SqlHead head, Set<String> ordinary)
            throws SQLException {
        if (!needsCheck(head, ordinary)) {
            return null;
        }
        String violation = findViolation(connection, sql, head);
        if (violation == null && !head.changesSchema()) {
            ordinary.add(head.table());
        }
        return violation;
    }

    /** Whether {@link #violation(Connection, String, SqlHead, Set)} would have to ask SQLite. */
    public static boolean needsCheck(SqlHead head, Set<String> ordinary) {
        if (!isSuspect(head)) {
            return false;
        }
        return head.changesSchema() || !ordinary.contains(head.table());
    }

    /**
     * Checks a statement that is about to write. Returns an error message if it touches a shadow table, or else null.
     */
    public static @Nullable String violation(Connection connection, String sql) throws SQLException {
        return findViolation(connection, sql, SqlHead.of(sql));
    }

    private static @Nullable String findViolation(Connection connection, String sql, SqlHead head) throws SQLException {
        if (!isSuspect(head)) {
            return null;
        }
        boolean defines = head.verb().equals("CREATE");
        Set<String> written =
                new LinkedHashSet<>(defines ? WrittenTables.of(sql) : Set.of(Objects.requireNonNull(head.table())));
        written.removeIf(table -> !isSuspect(table));
        if (written.isEmpty()) {
            return null;
        }
        Set<String> shadows = names(connection);
        for (String table : written) {
            if (shadows.contains(table)) {
                return "\"" + table + "\" can't be written to"
                        + (defines ? ", nor have an index or a trigger" : "")
                        + ": a virtual table keeps its own data in it; write to the virtual table itself";
            }
        }
        return null;
    }

    /**
     * Checks a virtual table that was just created or renamed.
     *
     * @return an error message if an existing index or trigger touches its shadow tables, or else null
     */
    public static @Nullable String violationOfNew(Connection connection, String table) throws SQLException {
        Set<String> shadows = names(connection);
        String prefix = table + "_";
        shadows.removeIf(name -> !name.regionMatches(true, 0, prefix, 0, prefix.length()));
        if (shadows.isEmpty()) {
            return null;
        }
        for (SchemaObject object : SchemaReader.of(connection).indexesAndTriggers()) {
            for (String written : WrittenTables.of(object.sql())) {
                if (shadows.contains(written)) {
                    return "\"" + object.name() + "\" is on \"" + written + "\" or writes to it, and \"" + table
                            + "\" would keep its own data there; drop it first, or take another name";
                }
            }
        }
        return null;
    }

    /**
     * Checks the foreign keys of a table that was just defined, and those to its shadow tables. Such a key becomes part
     * of the virtual table's own writes, and SQLite reports a mistake in it as a corrupt file.
     *
     * @return an error message if one of them refers to a shadow table, or else null
     */
    public static @Nullable String violationOfKeys(Connection connection, String table) throws SQLException {
        SchemaReader schema = SchemaReader.of(connection);
        if (!schema.hasVirtualTables() && !schema.in("temp").hasVirtualTables()) {
            return null;
        }
        String defined = AsciiCase.lower(table);
        for (SchemaObject child : new CurrentSchema(connection).all()) {
            for (String parent : child.parents()) {
                boolean isNew = AsciiCase.lower(child.name()).equals(defined) || parent.startsWith(defined + "_");
                if (isNew && isSuspect(parent) && names(connection).contains(parent)) {
                    return "\"" + child.name() + "\" can't have a foreign key to \"" + parent
                            + "\": a virtual table keeps its own data in it; refer to an ordinary table";
                }
            }
        }
        return null;
    }

    /** Returns the names of all shadow tables, as a case-insensitive set. */
    public static Set<String> names(Connection connection) throws SQLException {
        Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        names.addAll(TableList.shadowTables(connection));
        return names;
    }
}
