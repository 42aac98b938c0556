package io.lightraft.jdbc.text;

import io.lightraft.jdbc.text.Tokens.Range;
import io.lightraft.jdbc.text.ValueSources.Computed;
import io.lightraft.jdbc.text.ValueSources.Constant;
import io.lightraft.jdbc.text.ValueSources.FromColumn;
import io.lightraft.jdbc.text.ValueSources.Source;
import io.lightraft.jdbc.value.DeclaredType;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Gives what a statement stores the form of its column: constants in Java, and all else in SQL. */
final class StoredValues {

    private final Operands operands;
    private final ValueSources sources;
    private final Constants constants;
    private final Edits edits;

    /** What to make of each stored expression and query. */
    private final Map<Range, UnaryOperator<String>> results = new LinkedHashMap<>();

    StoredValues(Tokens tokens, ValueSources sources, Constants constants, Edits edits) {
        this.sources = sources;
        this.constants = constants;
        this.edits = edits;
        operands = new Operands(tokens);
    }

    /** Call this first, so that the column has the say over a constant that it may get. */
    void convertConstants(ValueTargets targets) throws SQLException {
        for (ValueTargets.StoredValue stored : targets.values) {
            if (operands.isConstant(stored.value())) {
                constants.convert(stored.value(), new ValueTarget(stored.column(), ValueUse.STORED));
            } else {
                results.put(stored.value(), conversion(sources.of(stored.value()), stored.column()));
            }
        }
        for (ValueTargets.StoredQuery stored : targets.queries) {
            List<Set<Source>> row = sources.ofQuery(stored.query());
            List<UnaryOperator<String>> conversions = new ArrayList<>();
            for (TableColumn column : stored.columns()) {
                boolean isKnown = row.size() == stored.columns().size(); // otherwise a star has hidden the positions
                conversions.add(conversion(isKnown ? row.get(conversions.size()) : ValueSources.COMPUTED, column));
            }
            results.put(stored.query(), query -> QueryColumns.convert(query, conversions));
        }
    }

    /** Call this last, because a stored expression may itself be a comparison. */
    void convertResults() {
        results.forEach(edits::wrap);
    }

    private UnaryOperator<String> conversion(Set<Source> values, TableColumn column) throws SQLException {
        UnaryOperator<String> exchange = constants.convertAll(values, new ValueTarget(column, ValueUse.PASSED_ON));
        UnaryOperator<String> form = form(values, column);
        return value -> form.apply(exchange.apply(value));
    }

    private UnaryOperator<String> form(Set<Source> values, TableColumn column) {
        DeclaredType type = column.type();
        if (type.hasScale() && !values.isEmpty()) {
            return value -> DecimalSql.stored(value, type.scale());
        }
        boolean hasForm = values.stream().allMatch(value -> hasForm(value, column));
        if (hasForm || !type.isDateOrTime()) {
            return UnaryOperator.identity();
        } else if (type.isDate()) {
            return TimeSql::date;
        } else if (type.isTime()) {
            boolean hasDates =
                    values.stream().anyMatch(value -> sources.typeOf(value).isTimestamp());
            return value -> TimeSql.longest(hasDates ? TimeSql.time(value) : value, type);
        }
        return values.stream().allMatch(value -> isFunctionFor(value, type)) ? TimeSql::withMillis : TimeSql::timestamp;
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
