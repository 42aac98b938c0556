package io.lightraft.jdbc.text;

import io.lightraft.jdbc.text.Tokens.Range;
import io.lightraft.jdbc.text.ValueSources.Constant;
import io.lightraft.jdbc.text.ValueSources.Source;
import io.lightraft.jdbc.value.DateTimes;
import io.lightraft.jdbc.value.Values;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Converts the literals and parameters of one statement, separately for each use. A literal is converted at once. A
 * parameter gets a number for each form in which it is needed, and is converted when it is bound.
 */
final class Constants {

    /** @param given the index of the program's parameter */
    private record Use(int given, ValueTarget target) {}

    private final Tokens tokens;
    private final Operands operands;
    private final ValueSources sources;
    private final IndexedExpressions indexed;
    private final Edits edits;
    private final TableColumn.Catalog catalog;
    private final DateTimes dateTimes;

    /** What each parameter in the edited text stands for. The program's own come first, and are not converted. */
    private final List<Use> uses = new ArrayList<>();

    private final Map<Use, Integer> numbers = new HashMap<>();

    /** The constants whose place in the text has been given a form. */
    private final Set<Range> settled = new HashSet<>();

    Constants(
            Tokens tokens,
            ValueSources sources,
            IndexedExpressions indexed,
            Edits edits,
            TableColumn.Catalog catalog,
            DateTimes dateTimes) {
        this.tokens = tokens;
        this.sources = sources;
        this.indexed = indexed;
        this.edits = edits;
        this.catalog = catalog;
        this.dateTimes = dateTimes;
        operands = new Operands(tokens);
        int count =
                IntStream.range(0, tokens.size()).map(tokens::parameter).max().orElse(0);
        for (int given = 0; given < count; given++) {
            uses.add(new Use(given, ValueTarget.NONE));
        }
    }

    /** Returns the SQL of a constant for one use. */
    String sql(Range constant, ValueTarget target) throws SQLException {
        int given = tokens.parameter(constant.first());
        if (given > 0) {
            if (target.equals(ValueTarget.NONE)) {
                return "?" + given;
            }
            return "?" + number(new Use(given - 1, target));
        }
        boolean isText = operands.isText(constant.first());
        if (!isText && !target.column().type().isDecimal()) {
            return tokens.source(constant);
        }
        String written = isText ? tokens.name(constant.first()) : tokens.source(constant);
        Object value = target.convert(written, dateTimes, catalog);
        return written.equals(value) ? tokens.source(constant) : literal(value);
    }

    private int number(Use use) {
        return numbers.computeIfAbsent(use, unused -> {
            uses.add(use);
            return uses.size();
        });
    }

    private static String literal(Object value) {
        if (value instanceof byte[] bytes) {
            return "x'" + HexFormat.of().formatHex(bytes) + "'";
        }
        return value instanceof String text ? "'" + text.replace("'", "''") + "'" : Values.shortestText(value);
    }

    /** Converts a constant where it stands, unless an earlier use has. */
    void convert(Range constant, ValueTarget target) throws SQLException {
        if (!settled.add(constant) || isInIndexedCall(constant, target)) {
            return;
        }
        String converted = sql(constant, target);
        edits.replace(constant, () -> converted);
        if (operands.isText(constant.first())
                && target.kindOf(tokens.name(constant.first())) == Comparisons.Kind.UUID) {
            edits.add(constant, () -> Comparisons.rewrite(tokens, constant, converted, Comparisons.Kind.UUID));
        }
    }

    /** An index on {@code coalesce(until, '9999-12-31')} serves only that very expression. */
    private boolean isInIndexedCall(Range constant, ValueTarget target) throws SQLException {
        int open = tokens.parent(constant.first());
        return target.use() == ValueUse.COMPARED
                && operands.opensArguments(open)
                && indexed.contains(target.column(), tokens.source(new Range(open - 1, tokens.partner(open))));
    }

    boolean isSettled(Range constant) {
        return settled.contains(constant);
    }

    /** Leaves a constant as it is where it stands. */
    void keep(Range constant) {
        settled.add(constant);
    }

    /**
     * Converts the constants that an expression may result in. One that has other uses too stays as it is, and is
     * exchanged for its converted form at this use.
     *
     * @return what to make of the expression's SQL
     */
    UnaryOperator<String> convertAll(Set<Source> results, ValueTarget target) throws SQLException {
        StringBuilder exchanges = new StringBuilder();
        for (Source source : results) {
            if (!(source instanceof Constant constant)) {
                continue;
            }
            Range range = constant.range();
            if (!sources.isShared(constant)) {
                convert(range, target);
            } else if (target.mayChange(sources.kindOf(range))) {
                int given = tokens.parameter(range.first());
                String original = given > 0 ? "?" + given : tokens.source(range);
                String converted = sql(range, target);
                if (!converted.equals(original)) {
                    exchanges.append(" WHEN ").append(original).append(" THEN ").append(converted);
                }
            }
        }
        return value -> exchanges.isEmpty() ? value : "CASE " + value + exchanges + " ELSE " + value + " END";
    }

    /** Returns the edited statement, in which the parameters that are left are numbered from 1. */
    TypedSql statement() {
        String text = tokens.output();
        Tokens edited = new Tokens(text);
        Map<Integer, Integer> renumbered = new HashMap<>();
        List<TypedSql.Parameter> parameters = new ArrayList<>();
        StringBuilder sql = new StringBuilder();
        int copied = 0;
        for (int at = 0; at < edited.size(); at++) {
            int number = edited.parameter(at);
            if (number == 0 || number > uses.size()) {
                continue;
            }
            boolean isFirst = renumbered.putIfAbsent(number, parameters.size() + 1) == null;
            if (isFirst) {
                Use use = uses.get(number - 1);
                parameters.add(new TypedSql.Parameter(use.given, parameters.size(), use.target));
            }
            sql.append(text, copied, edited.end(at) - edited.word(at).length());
            sql.append(isFirst ? "?" : "?" + renumbered.get(number));
            copied = edited.end(at);
        }
        return new TypedSql(ParsedSql.of(sql.append(text, copied, text.length()).toString()), List.copyOf(parameters));
    }
}
