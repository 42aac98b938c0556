package io.lightraft.jdbc.keys;

import static io.lightraft.jdbc.text.SqlNames.quote;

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

    private static final String DEFINITION = """
            SELECT c.type,
              EXISTS(SELECT 1 FROM sqlite_schema WHERE name = ?1 COLLATE NOCASE AND type <> 'trigger' AND rootpage = 0),
              EXISTS(SELECT 1 FROM pragma_index_list(?1) i, pragma_index_info(i.name) k
                WHERE k.seqno = 0 AND k.name = c.name AND NOT i.partial)
            FROM pragma_table_xinfo(?1) c WHERE c.name = ?2 COLLATE NOCASE""";

    // The columns of DEFINITION
    private static final int DECLARED_TYPE = 0;
    private static final int IS_VIEW_OR_VIRTUAL = 1;
    private static final int STARTS_AN_INDEX = 2;

    /** The table and column that a column references. A foreign key that names no columns means the primary key. */
    private static final String REFERENCED = """
            SELECT k."table", p.name FROM pragma_foreign_key_list(?1) k, pragma_table_info(k."table") p
            WHERE k."from" = ?2 COLLATE NOCASE AND coalesce(p.name = k."to" COLLATE NOCASE, p.pk = k.seq + 1)""";

    /** Every text sorts before every blob, so the two ends of an index show all forms. */
    private static final String INDEX_ENDS = "SELECT min(%1$s) AS v FROM %2$s UNION ALL SELECT max(%1$s) FROM %2$s";

    private static final String SAMPLE = "SELECT %1$s AS v FROM %2$s WHERE %1$s NOT NULL LIMIT %3$s";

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
        List<@Nullable Object[]> found = query.run(DEFINITION, table, column);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        @Nullable Object[] definition = found.get(0);
        UuidForm declared = UuidForm.ofDeclaredType((String) definition[DECLARED_TYPE]);
        if (TableKey.isTrue(definition[IS_VIEW_OR_VIRTUAL])) { // a view's first row may take any time
            return Optional.of(new UuidColumn(Set.of(), declared));
        }
        String template = TableKey.isTrue(definition[STARTS_AN_INDEX]) ? INDEX_ENDS : SAMPLE;
        String values = template.formatted(quote(column), quote(table), sampleSize);
        return Optional.of(new UuidColumn(formsOf(query, values), declared));
    }

    /** @param values a query whose column {@code v} has the values */
    private static Set<UuidForm> formsOf(Query query, String values) throws SQLException {
        Set<UuidForm> forms = EnumSet.noneOf(UuidForm.class);
        for (@Nullable Object[] type : query.run("SELECT DISTINCT typeof(v) FROM (" + values + ")")) {
            switch (String.valueOf(type[0])) {
                case "text" -> forms.add(UuidForm.TEXT);
                case "blob" -> forms.add(UuidForm.BYTES);
                default -> {}
            }
        }
        return forms;
    }

    /** Returns the form in which to send a parameter for this column. */
    public UuidForm form() {
        if (stored.isEmpty()) {
            return declared;
        }
        return stored.contains(UuidForm.TEXT) ? UuidForm.TEXT : UuidForm.BYTES;
    }
}
