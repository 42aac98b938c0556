package io.lightraft.sql.transaction.rewrite;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Names a row of a table.
 *
 * @param id its rowid, or a hash of its primary key if the table has no rowids
 * @param key the values that {@link TableShape#rowQuery} takes
 */
public record RowId(long id, List<@Nullable Object> key) {
    public static RowId ofRowid(long rowid) {
        return new RowId(rowid, List.of(rowid));
    }
}
