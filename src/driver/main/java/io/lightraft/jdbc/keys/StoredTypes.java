package io.lightraft.jdbc.keys;

import static io.lightraft.jdbc.text.SqlNames.quote;

import io.lightraft.jdbc.keys.TableKeys.Query;
import io.lightraft.jdbc.value.TimeForm;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What a column holds. SQLite stores any value in a column of any type.
 *
 * @param found the results of {@code typeof} for the values that were examined
 */
record StoredTypes(@Nullable String declared, Set<String> found) {

    private static final String DEFINITION = """
            SELECT c.type,
              EXISTS(SELECT 1 FROM sqlite_schema WHERE name = ?1 COLLATE NOCASE AND type <> 'trigger' AND rootpage = 0),
              EXISTS(SELECT 1 FROM pragma_index_list(?1) i, pragma_index_info(i.name) k
                WHERE k.seqno = 0 AND k.name = c.name AND NOT i.partial),
              EXISTS(SELECT 1 FROM pragma_table_list(?1) WHERE NOT wr)
            FROM pragma_table_xinfo(?1) c WHERE c.name = ?2 COLLATE NOCASE""";

    // The columns of DEFINITION
    private static final int DECLARED_TYPE = 0;
    private static final int IS_VIEW_OR_VIRTUAL = 1;
    private static final int STARTS_AN_INDEX = 2;
    private static final int HAS_ROWID = 3;

    /** Numbers sort before texts, and texts before blobs, so the two ends of an index show both of two forms. */
    private static final String INDEX_ENDS = "SELECT min(%1$s) AS v FROM %2$s UNION ALL SELECT max(%1$s) FROM %2$s";

    private static final String FIRST_ROWS =
            "SELECT * FROM (SELECT %1$s AS v FROM %2$s WHERE %1$s NOT NULL LIMIT %3$s)";

    /** A program that has changed the form has left the old one in the first rows, and the new one in the last. */
    private static final String BOTH_ENDS = FIRST_ROWS
            + " UNION ALL SELECT * FROM (SELECT %1$s FROM %2$s WHERE %1$s NOT NULL ORDER BY _rowid_ DESC LIMIT %3$s)";

    /**
     * Examines a column. Returns empty if there is no such column.
     *
     * @param sampleSize how many values to look at, at each end of the table, if the column has no index
     */
    static Optional<StoredTypes> read(Query query, String table, String column, int sampleSize) throws SQLException {
        List<@Nullable Object[]> columns = query.run(DEFINITION, table, column);
        if (columns.isEmpty()) {
            return Optional.empty();
        }
        @Nullable Object[] definition = columns.get(0);
        String declared = (String) definition[DECLARED_TYPE];
        if (TableKey.isTrue(definition[IS_VIEW_OR_VIRTUAL])) { // a view's first row may take any time
            return Optional.of(new StoredTypes(declared, Set.of()));
        }
        String sample = TableKey.isTrue(definition[HAS_ROWID]) ? BOTH_ENDS : FIRST_ROWS;
        String template = TableKey.isTrue(definition[STARTS_AN_INDEX]) ? INDEX_ENDS : sample;
        String values = template.formatted(quote(column), quote(table), sampleSize);
        Set<String> found = query.run("SELECT DISTINCT typeof(v) FROM (" + values + ") WHERE v NOT NULL").stream()
                .map(row -> String.valueOf(row[0]))
                .collect(Collectors.toUnmodifiableSet());
        return Optional.of(new StoredTypes(declared, found));
    }

    TimeForm timeForm() {
        if (found.equals(Set.of("integer"))) {
            return TimeForm.MILLIS;
        }
        return found.contains("integer") || found.contains("real") ? TimeForm.OTHER : TimeForm.TEXT;
    }
}
