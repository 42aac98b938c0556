package io.lightraft.sql.transaction.rewrite;

import java.util.AbstractList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Names a row of a table.
 *
 * @param id its rowid, or a hash of its primary key if the table has no rowids
 * @param key the values that {@link TableShape#rowQuery} takes
 */
public record RowId(long id, List<@Nullable Object> key) {
    private static final Pattern INTEGER = Pattern.compile("-?\\d+");

    /** Reads a JSON array of rowids. The list keeps only the numbers, as there may be a million. */
    public static List<RowId> ofRowids(String jsonArray) {
        long[] rowids = INTEGER.matcher(jsonArray)
                .results()
                .mapToLong(number -> Long.parseLong(number.group()))
                .toArray();
        return new AbstractList<>() {
            @Override
            public RowId get(int index) {
                return ofRowid(rowids[index]);
            }

            @Override
            public int size() {
                return rowids.length;
            }
        };
    }

    public static RowId ofRowid(long rowid) {
        return new RowId(rowid, List.of(rowid));
    }
}
