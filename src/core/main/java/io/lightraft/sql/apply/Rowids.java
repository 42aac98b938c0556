package io.lightraft.sql.apply;

import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Finds a name for a table's rowid. Any table may have a column called rowid, which then hides the real one. */
public final class Rowids {

    public static final List<String> ALIASES = List.of("rowid", "_rowid_", "oid");

    /** Lists the columns, and whether each is the rowid: that is the only primary key without an index. */
    private static final String COLUMNS = "SELECT name, pk AND NOT EXISTS(SELECT 1 FROM pragma_index_list(?1, ?2)"
            + " WHERE origin = 'pk') FROM pragma_table_xinfo(?1, ?2)";

    private Rowids() {}

    /**
     * Returns the name as it is written in SQL, or null if columns hide all names. If the table has no rowids, a
     * statement with this name fails with "no such column".
     *
     * @param schema main or temp
     */
    public static @Nullable String name(Connection connection, String schema, String table) throws SQLException {
        List<String> free = new ArrayList<>(ALIASES);
        try (PreparedStatement select = connection.prepareStatement(COLUMNS)) {
            select.setString(1, table);
            select.setString(2, schema);
            String key = null;
            try (ResultSet column = select.executeQuery()) {
                while (column.next()) {
                    free.remove(column.getString(1).toLowerCase(Locale.ROOT));
                    key = column.getBoolean(2) ? Token.quoted(column.getString(1)) : key;
                }
            }
            return free.isEmpty() ? key : free.get(0);
        }
    }

    /** Whether a table's definition has the keyword AUTOINCREMENT, and not just a name or comment with that word. */
    static boolean hasAutoincrement(String definition) {
        return SqlLexer.tokens(definition).stream().anyMatch(token -> token.isWord("AUTOINCREMENT"));
    }
}
