package io.lightraft.jdbc.text;

import io.lightraft.jdbc.text.Tokens.Range;
import io.lightraft.jdbc.value.DateTimes;
import io.lightraft.jdbc.value.DeclaredType;
import io.lightraft.jdbc.value.Values;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** A statement as it is sent for one schema, with the columns of its parameters. */
public record TypedSql(ParsedSql sql, List<Parameter> parameters) {

    /**
     * A use of a parameter. The indexes count from 0.
     *
     * @param given its index in the program's statement
     * @param sent its index in {@link #sql}
     */
    public record Parameter(int given, int sent, ValueTarget target) {}

    /** Finds the first column of each parameter, and leaves the text as it is. */
    public static TypedSql asWritten(ParsedSql sql, TableColumn.Catalog catalog) throws SQLException {
        Tokens tokens = new Tokens(sql.text());
        Map<Integer, Parameter> parameters = new TreeMap<>();
        new ValueTargets(tokens, catalog).constants.forEach((value, target) -> {
            int index = tokens.parameter(value.first()) - 1;
            if (index >= 0) {
                parameters.putIfAbsent(index, new Parameter(index, index, target));
            }
        });
        return new TypedSql(sql, List.copyOf(parameters.values()));
    }

    /** Also gives literals the form of their columns, and rounds what is computed for a decimal column. */
    public static TypedSql declared(ParsedSql sql, TableColumn.Catalog catalog, DateTimes dateTimes)
            throws SQLException {
        Tokens tokens = new Tokens(sql.text());
        ValueTargets targets = new ValueTargets(tokens, catalog);
        removeCasts(tokens, targets);
        if (!tokens.output().equals(sql.text())) {
            return declared(ParsedSql.of(tokens.output()), catalog, dateTimes);
        }
        List<Parameter> parameters = separateParameters(tokens, targets, sql.parameterCount());
        for (Map.Entry<Range, ValueTarget> constant : targets.constants.entrySet()) {
            if (tokens.parameter(constant.getKey().first()) == 0) {
                convertLiteral(tokens, constant.getKey(), constant.getValue(), catalog, dateTimes);
            }
        }
        new DecimalDivisions(tokens, targets.sources).rewrite();
        for (ValueTargets.StoredExpression stored : targets.expressions) {
            if (stored.type().hasScale()) {
                tokens.wrap(
                        stored.value(),
                        value -> DecimalSql.stored(value, stored.type().scale()));
            }
        }
        for (ValueTargets.StoredQuery stored : targets.queries) {
            if (stored.types().stream().anyMatch(DeclaredType::hasScale)) {
                tokens.wrap(stored.query(), query -> roundedRows(query, stored.types()));
            }
        }
        return new TypedSql(ParsedSql.of(tokens.output()), parameters);
    }

    /** Removes each cast of a constant to the type of its column. SQLite would cast '2026-03-01' to the number 2026. */
    private static void removeCasts(Tokens tokens, ValueTargets targets) {
        Operands operands = new Operands(tokens);
        targets.constants.forEach((value, target) -> {
            if (operands.castOfConstant(value.first())
                    .filter(target.column().type()::hasTextFormOf)
                    .isPresent()) {
                int open = value.first() - 1;
                tokens.replace(open - 1, tokens.partner(open), tokens.output(value));
            }
        });
    }

    /** Numbers the uses of a repeated parameter apart, because one may be rounded while another is compared. */
    private static List<Parameter> separateParameters(Tokens tokens, ValueTargets targets, int count) {
        int[] uses = new int[count + 1];
        for (int at = 0; at < tokens.size(); at++) {
            uses[tokens.parameter(at)]++;
        }
        List<Parameter> parameters = new ArrayList<>();
        int highest = count;
        for (Map.Entry<Range, ValueTarget> constant : targets.constants.entrySet()) {
            int at = constant.getKey().first();
            int given = tokens.parameter(at);
            if (given == 0) {
                continue;
            }
            int sent = given;
            if (uses[given] > 1) {
                uses[given]--;
                sent = ++highest;
                tokens.replace(at, "?" + sent);
            }
            parameters.add(new Parameter(given - 1, sent - 1, constant.getValue()));
        }
        return List.copyOf(parameters);
    }

    private static void convertLiteral(
            Tokens tokens, Range literal, ValueTarget target, TableColumn.Catalog catalog, DateTimes dateTimes)
            throws SQLException {
        boolean isText = tokens.word(literal.first()).startsWith("'");
        if (!isText && !target.column().type().isDecimal()) {
            return;
        }
        String written = isText ? tokens.name(literal.first()) : tokens.source(literal);
        Object value = target.convert(written, dateTimes, catalog);
        if (!written.equals(value)) {
            tokens.replace(literal.first(), literal.last(), literal(value));
        }
        Comparisons.rewrite(tokens, literal, tokens.output(literal), target.kindOf(value));
    }

    private static String literal(Object value) {
        if (value instanceof byte[] bytes) {
            return "x'" + HexFormat.of().formatHex(bytes) + "'";
        }
        return value instanceof String text ? "'" + text.replace("'", "''") + "'" : Values.shortestText(value);
    }

    /** Rounds outside the query, so that its conditions, its order and DISTINCT see the values as they were. */
    private static String roundedRows(String query, List<DeclaredType> types) {
        List<String> names = new ArrayList<>();
        List<String> values = new ArrayList<>();
        for (DeclaredType type : types) {
            String name = "c" + (names.size() + 1);
            names.add(name);
            values.add(type.hasScale() ? DecimalSql.stored(name, type.scale()) : name);
        }
        // Without WHERE, SQLite would take an upsert's ON for that of a join.
        return "SELECT %s FROM (WITH new_rows_(%s) AS (%s) SELECT * FROM new_rows_) WHERE 1"
                .formatted(String.join(", ", values), String.join(", ", names), query);
    }

    /** Returns the declared scale of what a query selects, unless that is computed or has none. */
    public static OptionalInt scaleOfResult(String query, TableColumn.Catalog catalog) throws SQLException {
        Tokens tokens = new Tokens(query);
        ValueSources sources = new ValueSources(tokens, new Scopes(tokens), catalog);
        IntStream.Builder scales = IntStream.builder();
        for (ValueSources.Source source :
                sources.ofQuery(new Range(0, tokens.size() - 1)).get(0)) {
            if (!(source instanceof ValueSources.FromColumn from)
                    || !from.column().type().hasScale()) {
                return OptionalInt.empty();
            }
            scales.add(from.column().type().scale());
        }
        return scales.build().max();
    }
}
