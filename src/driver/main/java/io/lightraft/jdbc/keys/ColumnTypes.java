package io.lightraft.jdbc.keys;

import io.lightraft.jdbc.keys.TableKeys.Query;
import io.lightraft.jdbc.text.SqlNames;
import io.lightraft.jdbc.value.DeclaredType;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads the columns of a table or view, with the types that they are declared with. */
public final class ColumnTypes {

    private ColumnTypes() {}

    /** Returns the types by the columns' names, whose case is ignored. The map is empty if there is no such table. */
    public static Map<String, DeclaredType> read(Query query, String table) throws SQLException {
        Map<String, DeclaredType> types = new TreeMap<>(Comparator.comparing(SqlNames::upper));
        for (@Nullable Object[] column : query.run("SELECT name, type FROM pragma_table_xinfo(?)", table)) {
            types.put(String.valueOf(column[0]), DeclaredType.of((String) column[1]));
        }
        return types;
    }
}
