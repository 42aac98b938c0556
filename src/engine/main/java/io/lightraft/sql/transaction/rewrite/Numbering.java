package io.lightraft.sql.transaction.rewrite;

import io.lightraft.sql.command.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Where an INSERT of a serializable transaction gets its rowids from, and how to give it the one that it leaves to SQLite.
 * Immutable.
 *
 * @param own for each row of VALUES; a query counts as one row
 * @param text takes the statement's values, followed by a rowid. Empty unless it inserts exactly one row or fails, and can
 *     be given its rowid unnoticed
 */
public record Numbering(TableShape table, List<OwnRowid> own, Optional<SqlFragment> text, ParameterNames parameters) {

    /** What a row has in the place of its rowid. */
    public sealed interface OwnRowid {}

    /** Nothing, or NULL. */
    record Absent() implements OwnRowid {}

    record Literal() implements OwnRowid {}

    record Parameter(int index) implements OwnRowid {}

    /** An expression, of which only SQLite can tell whether it is NULL. The given rowid counts if it is. */
    record Computed() implements OwnRowid {}

    /** Whether SQLite is known to choose a rowid for one of its rows, or may choose one that can be given. */
    public boolean generates(List<@Nullable Object> values) {
        return own.stream()
                .anyMatch(rowid -> rowid instanceof Absent
                        || (rowid instanceof Computed && text.isPresent())
                        || (rowid instanceof Parameter parameter && values.get(parameter.index) == null));
    }

    /** Returns the INSERT with the rowid that SQLite would choose after that one. Empty if that is not possible. */
    public Optional<Statement> after(long lastRowid, List<@Nullable Object> given) {
        List<@Nullable Object> values = new ArrayList<>(given);
        values.add(lastRowid + 1);
        return text.filter(insert -> lastRowid < Long.MAX_VALUE - 1).map(insert -> insert.bind(values));
    }
}
