package io.lightraft.jdbc.keys;

import io.lightraft.jdbc.keys.TableKeys.Query;
import io.lightraft.jdbc.value.UuidForm;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a column shows about the form of its UUIDs. Its values count for more than its type, because SQLite stores either
 * form in a column of any type.
 *
 * @param stored the forms of its values; if it has none, those of the column that it references
 */
public record UuidColumn(Set<UuidForm> stored, UuidForm declared) {

    /** The table and column that a column references. A foreign key that names no columns means the primary key. */
    private static final String REFERENCED = """
            SELECT k."table", p.name FROM pragma_foreign_key_list(?1) k, pragma_table_info(k."table") p
            WHERE k."from" = ?2 COLLATE NOCASE AND coalesce(p.name = k."to" COLLATE NOCASE, p.pk = k.seq + 1)""";

    /**
     * Examines a column. Returns empty if there is no such column.
     *
     * @param sampleSize how many values to look at if the column has no index
     */
    public static Optional<UuidColumn> read(Query query, String table, String column, int sampleSize)
            throws SQLException {
        Optional<UuidColumn> own = readOwn(query, table, column, sampleSize);
        if (own.isEmpty() || !own.get().stored.isEmpty()) {
            return own;
        }
        List<@Nullable Object[]> parents = query.run(REFERENCED, table, column);
        if (parents.isEmpty()) {
            return own;
        }
        String parentTable = String.valueOf(parents.get(0)[0]);
        String parentColumn = String.valueOf(parents.get(0)[1]);
        return readOwn(query, parentTable, parentColumn, sampleSize);
    }

    private static Optional<UuidColumn> readOwn(Query query, String table, String column, int sampleSize)
            throws SQLException {
        return StoredTypes.read(query, table, column, sampleSize).map(types -> {
            Set<UuidForm> forms = EnumSet.noneOf(UuidForm.class);
            if (types.found().contains("text")) {
                forms.add(UuidForm.TEXT);
            }
            if (types.found().contains("blob")) {
                forms.add(UuidForm.BYTES);
            }
            return new UuidColumn(forms, UuidForm.ofDeclaredType(types.declared()));
        });
    }

    /** Returns the form in which to send a parameter for this column. */
    public UuidForm form() {
        if (stored.isEmpty()) {
            return declared;
        }
        return stored.contains(UuidForm.TEXT) ? UuidForm.TEXT : UuidForm.BYTES;
    }
}
