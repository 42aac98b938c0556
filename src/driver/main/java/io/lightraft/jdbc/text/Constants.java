package io.lightraft.jdbc.text;

import io.lightraft.jdbc.syntax.Conversion;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Parameter;
import io.lightraft.jdbc.syntax.ParameterNumbers;
import io.lightraft.jdbc.syntax.Span;
import io.lightraft.jdbc.syntax.SqlScanner;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.ValueSources.Constant;
import io.lightraft.jdbc.text.ValueSources.Source;
import io.lightraft.jdbc.value.DateTimes;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Converts the literals and parameters of one statement, separately for each use. A literal is converted at once. A
 * parameter gets a number for each form in which it is needed, and is converted when it is bound.
 */
final class Constants {

    /** @param given the index of the program's parameter */
    private record Use(int given, ValueTarget target) {}

    private final ValueSources sources;
    private final IndexedExpressions indexed;
    private final Printer printer;
    private final TableColumn.Catalog catalog;
    private final DateTimes dateTimes;

    /** What each parameter in the edited text stands for. The program's own come first, and are not converted. */
    private final List<Use> uses = new ArrayList<>();

    private final Map<Use, Integer> numbers = new HashMap<>();

    /** The constants whose place in the text has been given a form. */
    private final Set<Span> settled = new HashSet<>();

    /** The calls that have a text among their arguments, by that text. */
    private final Map<Span, Call> calls = new HashMap<>();

    Constants(
            SyntaxTree tree,
            int addedParameters,
            ValueSources sources,
            IndexedExpressions indexed,
            Printer printer,
            TableColumn.Catalog catalog,
            DateTimes dateTimes) {
        this.sources = sources;
        this.indexed = indexed;
        this.printer = printer;
        this.catalog = catalog;
        this.dateTimes = dateTimes;
        int count = tree.parameters().stream().mapToInt(Parameter::number).max().orElse(0);
        for (int given = 0; given < count + addedParameters; given++) {
            uses.add(new Use(given, ValueTarget.NONE));
        }
        for (Call call : tree.all(Call.class)) {
            call.arguments().stream()
                    .filter(value -> sources.terms
                            .expression(value)
                            .filter(Literal.class::isInstance)
                            .isPresent())
                    .forEach(text -> calls.put(text.span(), call));
        }
    }

    /** Returns the SQL of a constant for one use. */
    String sql(Expression constant, ValueTarget target) throws SQLException {
        if (constant instanceof Parameter parameter) {
            return "?"
                    + (target.equals(ValueTarget.NONE)
                            ? parameter.number()
                            : number(new Use(parameter.number() - 1, target)));
        } else if (!constant.isLiteral(Literal.Kind.TEXT)
                && !target.column().type().isDecimal()) {
            return ((Literal) constant).value();
        }
        String written = ((Literal) constant).value();
        Object value = target.convert(written, dateTimes, catalog);
        return written.equals(value) && !constant.isLiteral(Literal.Kind.TEXT) ? written : SqlNames.literal(value);
    }

    private int number(Use use) {
        return numbers.computeIfAbsent(use, unused -> {
            uses.add(use);
            return uses.size();
        });
    }

    /** Converts a constant where it stands, unless an earlier use has. */
    void convert(Expression constant, ValueTarget target) throws SQLException {
        if (settled.add(constant.span()) && !isInIndexedCall(constant, target)) {
            String converted = sql(constant, target);
            if (!converted.equals(sql(constant, ValueTarget.NONE))) {
                printer.replaceConstant(constant, converted);
            }
        }
    }

    /** An index on {@code coalesce(until, '9999-12-31')} serves only that very expression. */
    private boolean isInIndexedCall(Expression constant, ValueTarget target) throws SQLException {
        Call call = calls.get(constant.span());
        return target.use() == ValueUse.COMPARED
                && call != null
                && indexed.contains(target.column().table(), call);
    }

    boolean isSettled(Expression constant) {
        return settled.contains(constant.span());
    }

    /** Leaves a constant as it is where it stands. */
    void keep(Expression constant) {
        settled.add(constant.span());
    }

    /**
     * Converts the constants that an expression may result in. One that has other uses too stays as it is, and is
     * exchanged for its converted form at this use.
     *
     * @return what to make of the expression
     */
    Conversion convertAll(Set<Source> results, ValueTarget target) throws SQLException {
        StringBuilder exchanges = new StringBuilder();
        for (Source source : results) {
            if (!(source instanceof Constant constant)) {
                continue;
            }
            Expression value = constant.value();
            ValueTarget own = target.sparing(sources.textForNull(constant));
            if (!sources.isShared(constant)) {
                convert(value, own);
            } else if (target.mayChange(sources.kindOf(value))) {
                String original = sql(value, ValueTarget.NONE);
                String converted = sql(value, own);
                if (!converted.equals(original)) {
                    exchanges.append(" WHEN ").append(original).append(" THEN ").append(converted);
                }
            }
        }
        return exchanges.isEmpty()
                ? Conversion.NONE
                : result -> result.let(value -> "CASE " + value + exchanges + " ELSE " + value + " END");
    }

    /** Returns an edited statement, in which the parameters that are left are numbered from 1. */
    TypedSql statement(String text) {
        ParameterNumbers written = new ParameterNumbers();
        Map<Integer, Integer> renumbered = new HashMap<>();
        List<TypedSql.Parameter> parameters = new ArrayList<>();
        StringBuilder sql = new StringBuilder();
        int copied = 0;
        for (SqlScanner scanner = new SqlScanner(text); !uses.isEmpty() && scanner.next(); ) {
            int number = scanner.kind() == SqlScanner.Kind.PARAMETER ? written.add(scanner.text()) : 0;
            if (number == 0 || number > uses.size()) {
                continue;
            }
            boolean isFirst = renumbered.putIfAbsent(number, parameters.size() + 1) == null;
            if (isFirst) {
                Use use = uses.get(number - 1);
                parameters.add(new TypedSql.Parameter(use.given, parameters.size(), use.target));
            }
            sql.append(text, copied, scanner.start());
            sql.append(isFirst ? "?" : "?" + renumbered.get(number));
            copied = scanner.end();
        }
        return new TypedSql(ParsedSql.of(sql.append(text, copied, text.length()).toString()), List.copyOf(parameters));
    }
}
