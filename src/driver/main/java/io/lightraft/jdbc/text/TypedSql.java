package io.lightraft.jdbc.text;

import io.lightraft.jdbc.text.Tokens.Range;
import io.lightraft.jdbc.value.DateTimes;
import io.lightraft.jdbc.value.DeclaredType;
import java.sql.SQLException;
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
        firstTargets(tokens, catalog).forEach((value, target) -> {
            int index = tokens.parameter(value.first()) - 1;
            if (index >= 0) {
                parameters.putIfAbsent(index, new Parameter(index, index, target));
            }
        });
        return new TypedSql(sql, List.copyOf(parameters.values()));
    }

    private static Map<Range, ValueTarget> firstTargets(Tokens tokens, TableColumn.Catalog catalog)
            throws SQLException {
        Scopes scopes = new Scopes(tokens);
        return new ValueTargets(tokens, scopes, catalog)
                .firstTargets(new ValueSources(tokens, scopes, catalog, List.of()));
    }

    /**
     * Gives what is stored the form of its column, and makes comparisons independent of spellings. The text says which
     * definitions it relies on, so that a node can refuse it if they have changed.
     */
    public static TypedSql declared(
            ParsedSql sql, List<ParameterKind> kinds, TableColumn.Catalog tables, DateTimes dateTimes)
            throws SQLException {
        AssumedSchema catalog = new AssumedSchema(tables);
        Tokens tokens = withoutCasts(sql.text(), catalog);
        Scopes scopes = new Scopes(tokens);
        ValueSources sources = new ValueSources(tokens, scopes, catalog, kinds);
        ValueTargets targets = new ValueTargets(tokens, scopes, catalog);
        IndexedExpressions indexed = new IndexedExpressions(catalog);
        Edits edits = new Edits(tokens);
        Constants constants = new Constants(tokens, sources, indexed, edits, catalog, dateTimes);
        StoredValues stored = new StoredValues(tokens, sources, constants, edits);
        TypedComparisons compared =
                new TypedComparisons(tokens, sources, constants, indexed, edits, dateTimes.asMillis());

        if (scopes.creates("INDEX", "TRIGGER")) {
            // These are created again whenever their table is rebuilt. Other rewritings would grow each time.
            for (Comparison comparison : targets.comparisons) {
                if (compared.isOfColumnWithLiterals(comparison)) {
                    compared.rewrite(comparison);
                }
            }
        } else {
            stored.convertConstants(targets);
            for (Comparison comparison : targets.comparisons) {
                compared.rewrite(comparison);
            }
            compared.convertAlternatives();
            new DecimalDivisions(tokens, sources).rewrite(edits);
            stored.convertResults();
            edits.keepLabels();
        }
        edits.apply();
        TypedSql typed = constants.statement();
        return new TypedSql(ParsedSql.of(catalog.noteIn(typed.sql.text())), typed.parameters);
    }

    /** Removes each cast of a constant to the type of its column. SQLite would cast '2026-03-01' to the number 2026. */
    private static Tokens withoutCasts(String sql, TableColumn.Catalog catalog) throws SQLException {
        Tokens tokens = new Tokens(sql);
        Operands operands = new Operands(tokens);
        boolean hasCasts = IntStream.range(0, tokens.size())
                .anyMatch(at -> operands.castOfConstant(at)
                        .filter(DeclaredType::hasTextForm)
                        .isPresent());
        if (!hasCasts) {
            return tokens;
        }
        Edits edits = new Edits(tokens);
        firstTargets(tokens, catalog).forEach((value, target) -> {
            if (operands.castOfConstant(value.first())
                    .filter(target.column().type()::hasTextFormOf)
                    .isPresent()) {
                int open = value.first() - 1;
                edits.replace(new Range(open - 1, tokens.partner(open)), () -> tokens.output(value));
            }
        });
        edits.keepLabels();
        edits.apply();
        return new Tokens(tokens.output());
    }

    /** Returns the declared scale of what a query selects, unless that is computed or has none. */
    public static OptionalInt scaleOfResult(String query, TableColumn.Catalog catalog) throws SQLException {
        Tokens tokens = new Tokens(query);
        ValueSources sources = new ValueSources(tokens, new Scopes(tokens), catalog, List.of());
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
