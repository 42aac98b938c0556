package io.lightraft.sql.apply;

import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.text.Token;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces the column names that SQLite made up at random, and so differently on each node. It numbers duplicate names,
 * as in a join of tables that all have an id: {@code id}, then {@code id:1} to {@code id:4}, then random numbers up to
 * four billion.
 *
 * <p>How such names are recognized is part of the rules. So it stays that a name like {@code port:8080} counts as
 * random unless the statement contains it, and that names which differ only in the case of any letter share their
 * numbers.
 */
final class RandomColumnNames {

    /**
     * This query is part of the rules. It fails where a table hides {@code pragma_table_xinfo}, and so the statement
     * that would create such a table fails too.
     */
    private static final String CANDIDATES = "SELECT s.name, x.name FROM %1$s.sqlite_schema s"
            + " JOIN pragma_table_xinfo(s.name, '%1$s') x WHERE s.type = 'table' AND s.name = ? COLLATE NOCASE"
            + " AND x.name GLOB '*:[1-9][0-9][0-9][0-9]*' ORDER BY x.cid";

    private static final Pattern NUMBERED = Pattern.compile("(?s)(.*):[0-9]{4,10}");
    private static final int FIRST_RANDOM = 5;

    private record Column(String table, String name) {}

    private final WriteConnection writer;

    RandomColumnNames(WriteConnection writer) {
        this.writer = writer;
    }

    /**
     * Gives consecutive numbers to such columns of a new table.
     *
     * @param create the statement that has created it. Names that it spells out are not random
     * @param database main or temp
     */
    void renumber(String create, String table, String database) throws SQLException {
        List<Column> candidates = Queries.list(
                writer.connection(),
                CANDIDATES.formatted(database),
                row -> new Column(row.getString(1), row.getString(2)),
                table);
        Map<String, Integer> lastNumbers = new HashMap<>();
        for (Column column : candidates) {
            Matcher numbered = NUMBERED.matcher(column.name);
            if (numbered.matches() && !create.contains(column.name)) {
                String base = numbered.group(1);
                int number = lastNumbers.merge(base.toLowerCase(Locale.ROOT), FIRST_RANDOM, (last, first) -> last + 1);
                rename(
                        database + "." + Token.quoted(column.table),
                        Token.quoted(column.name),
                        Token.quoted(base + ":" + number));
            }
        }
    }

    /** Renames a column, even if something else in the schema is broken, such as a view of a dropped table. */
    private void rename(String table, String column, String wanted) throws SQLException {
        long legacy = writer.number("PRAGMA legacy_alter_table");
        writer.execute("PRAGMA legacy_alter_table = 1");
        writer.execute("PRAGMA writable_schema = 1");
        try {
            SqliteConnections.execute(
                    writer.connection(), "ALTER TABLE " + table + " RENAME COLUMN " + column + " TO " + wanted);
        } finally {
            writer.execute("PRAGMA writable_schema = 0");
            writer.execute("PRAGMA legacy_alter_table = " + legacy);
        }
    }
}
