package io.lightraft.jdbc.text;

import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.value.DateTimes;
import io.lightraft.jdbc.value.TimeForm;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.util.Optional;
import java.util.stream.Stream;

/** Keeps the texts of times away from columns in which another driver has stored numbers. */
public final class MillisColumns {

    private final TableColumn.Catalog catalog;

    public MillisColumns(TableColumn.Catalog catalog) {
        this.catalog = catalog;
    }

    /**
     * Returns the milliseconds of a time if its column holds such.
     *
     * @throws SQLException if it is compared with a column that has no one form
     */
    public Optional<Object> convert(Object time, ValueTarget target) throws SQLException {
        TimeForm form = formOf(target.column());
        if (form == TimeForm.OTHER && target.use() == ValueUse.COMPARED) {
            throw refusal("Cannot compare a time with", target.column(), "both numbers and texts, or Julian days");
        }
        return form == TimeForm.MILLIS ? DateTimes.millis(time) : Optional.empty();
    }

    /** Refuses to compute with such a column, or to compare it with what is computed. PostgreSQL's SQL expects texts. */
    public void refuseComputing(SyntaxTree tree, Names names) throws SQLException {
        for (Syntax node : tree.nodes()) {
            if (node instanceof Expression && !comparesConstants(node)) {
                for (Syntax operand : node.children()) {
                    if (operand instanceof Reference name) {
                        refuseNumbers(storedColumn(names, names.resolve(name)));
                    }
                }
            }
        }
    }

    /** Whether it compares one value with nothing but parameters and literals. */
    private static boolean comparesConstants(Syntax node) {
        return Comparison.of(node).stream()
                        .flatMap(
                                comparison -> Stream.concat(Stream.of(comparison.left()), comparison.others().stream()))
                        .filter(side -> !(side instanceof Expression.Parameter || side instanceof Expression.Literal))
                        .count()
                == 1;
    }

    private void refuseNumbers(Optional<TableColumn> column) throws SQLException {
        if (column.isPresent() && column.get().type().isDateOrTime() && formOf(column.get()) != TimeForm.TEXT) {
            throw refusal("Cannot compute with", column.get(), "numbers");
        }
    }

    private TimeForm formOf(TableColumn column) throws SQLException {
        // PostgreSQL's SQL has always stored texts.
        if (column.table().isEmpty()
                || column.declaration().hasSchema()
                || !column.declaration().limit().isEmpty()) {
            return TimeForm.TEXT;
        }
        Optional<SyntaxTree> view = catalog.view(column.table());
        if (view.isEmpty()) {
            return catalog.timeForm(column);
        }
        Names names = catalog.names(view.get());
        int index = catalog.columns(column.table()).stream()
                .map(TableColumn::name)
                .toList()
                .indexOf(column.name());
        Optional<TableColumn> shown = storedColumn(
                names, names.columns(view.get().root()).stream().skip(index).findFirst());
        return shown.isEmpty() ? TimeForm.TEXT : formOf(shown.get());
    }

    /** Returns the column of a table or view that a column of a query shows unchanged. */
    private Optional<TableColumn> storedColumn(Names names, Optional<Names.Column> column) throws SQLException {
        Optional<Names.Origin> origin =
                column.flatMap(known -> known.origins().stream().findFirst());
        if (origin.orElse(null) instanceof Names.Stored stored) {
            return catalog.columns(stored.table().name().text()).stream()
                    .filter(each -> SqlNames.same(each.name(), stored.column()))
                    .findFirst();
        }
        return origin.orElse(null) instanceof Names.Selected selected && selected.value() instanceof Reference name
                ? storedColumn(names, names.resolve(name))
                : Optional.empty();
    }

    private static SQLException refusal(String action, TableColumn column, String holds) {
        String message =
                "%1$s %2$s: it holds %3$s. Convert its milliseconds to texts, in SQLite's SQL: UPDATE %4$s SET %5$s ="
                        + " datetime(%5$s / 1000.0, 'unixepoch', 'subsec') WHERE typeof(%5$s) = 'integer'.";
        return new SQLDataException(message.formatted(action, column, holds, column.table(), column.name()), "22007");
    }
}
