package io.lightraft.sql.transaction.rewrite;

import io.lightraft.sql.schema.TableDefinition;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Names a row of a table.
 *
 * @param id its rowid, or a hash of its primary key if the table has no rowids
 * @param key the values that {@link TableShape#rowQuery} takes
 */
public record RowId(long id, List<@Nullable Object> key) {

    public static RowId of(TableDefinition table, List<@Nullable Object> key) {
        long id = table.hasRowid()
                ? (Long) Objects.requireNonNull(key.get(0))
                : ValueHashes.ofKey(Objects.requireNonNull(table.primaryIndex()), key);
        return new RowId(id, key);
    }
}
