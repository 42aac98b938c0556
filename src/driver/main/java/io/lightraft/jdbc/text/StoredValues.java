package io.lightraft.jdbc.text;

import io.lightraft.jdbc.syntax.Conversion;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.text.ValueSources.Computed;
import io.lightraft.jdbc.text.ValueSources.Constant;
import io.lightraft.jdbc.text.ValueSources.FromColumn;
import io.lightraft.jdbc.text.ValueSources.Source;
import io.lightraft.jdbc.value.DeclaredType;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Gives what a statement stores the form of its column: constants in Java, and all else in SQL. */
final class StoredValues {

    private final ValueSources sources;
    private final Constants constants;
    private final Printer printer;

    /** What to make of each stored expression and query. */
    private final List<Runnable> results = new ArrayList<>();

    StoredValues(ValueSources sources, Constants constants, Printer printer) {
        this.sources = sources;
        this.constants = constants;
        this.printer = printer;
    }

    /** Call this first, so that the column has the say over a constant that it may get. */
    void convertConstants(Writes writes) throws SQLException {
        for (Writes.StoredValue stored : writes.values) {
            Optional<Expression> constant = sources.constant(stored.value());
            if (constant.isPresent()) {
                constants.convert(constant.get(), new ValueTarget(stored.column(), ValueUse.STORED));
            } else {
                Set<Source> values = sources.of(stored.value());
                Conversion conversion = sources.terms.hasStoredForm(stored.value())
                        ? constants.convertAll(values, new ValueTarget(stored.column(), ValueUse.PASSED_ON))
                        : conversion(values, stored.column());
                results.add(() -> printer.convert(stored.value(), conversion));
            }
        }
        for (Writes.StoredQuery stored : writes.queries) {
            List<Set<Source>> row = sources.ofQuery(stored.query());
            List<Conversion> conversions = new ArrayList<>();
            for (TableColumn column : stored.columns()) {
                boolean isKnown = row.size() == stored.columns().size(); // otherwise a star has hidden the positions
                conversions.add(conversion(isKnown ? row.get(conversions.size()) : ValueSources.COMPUTED, column));
            }
            results.add(() -> printer.convertColumns(stored.query(), conversions));
        }
    }

    /** Call this last, because a stored expression may itself be a comparison. */
    void convertResults() {
        results.forEach(Runnable::run);
    }

    private Conversion conversion(Set<Source> values, TableColumn column) throws SQLException {
        return constants
                .convertAll(values, new ValueTarget(column, ValueUse.PASSED_ON))
                .then(form(values, column));
    }

    private Conversion form(Set<Source> values, TableColumn column) {
        DeclaredType type = column.type();
        if (type.hasScale() && !values.isEmpty()) {
            return value -> DecimalSql.stored(value, type.scale());
        }
        boolean hasForm = values.stream().allMatch(value -> hasForm(value, column));
        if (hasForm || !type.isDateOrTime()) {
            return Conversion.NONE;
        } else if (type.isDate()) {
            return value -> value.let(TimeSql::date);
        } else if (type.isTime()) {
            boolean hasDates =
                    values.stream().anyMatch(value -> sources.typeOf(value).isTimestamp());
            return value -> TimeSql.longest(hasDates ? value.let(TimeSql::time) : value, type);
        }
        return values.stream().allMatch(value -> isFunctionFor(value, type))
                ? value -> value.map(TimeSql::withMillis)
                : value -> value.let(TimeSql::timestamp);
    }

    /**
     * Only a column with a default may get SQLite's spelling of a whole second. A table that is rebuilt gets its rows
     * back as they were, from a copy whose types are erased.
     */
    private boolean hasForm(Source value, TableColumn column) {
        DeclaredType type = sources.typeOf(value);
        if (value instanceof Constant || type.isErased()) {
            return true;
        }
        boolean mayBeShort =
                !(value instanceof FromColumn from) || from.column().hasDefault();
        return type.hasTextFormOf(column.type()) && (type.isDate() || column.hasDefault() || !mayBeShort);
    }

    private static boolean isFunctionFor(Source value, DeclaredType type) {
        return value instanceof Computed computed && computed.type().hasTextFormOf(type);
    }
}
