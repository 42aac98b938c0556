package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Parameter;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Expression.Subquery;
import io.lightraft.jdbc.text.Term;
import io.lightraft.jdbc.text.Terms;
import io.lightraft.jdbc.text.TimeSql;
import io.lightraft.jdbc.value.UuidForm;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Finds the casts that give one type to the values that are compared, or among which an expression chooses. */
final class ImplicitCasts {

    /** Makes midnight only a date. The {@code ||} changes nothing, but stored views have it. */
    static final Coercion BESIDE_DATES = new Coercion.Computed(
            timestamp -> TimeSql.shortest(timestamp, DataType.TIMESTAMP.size()).map(sql -> "(" + sql + " || '')"));

    private static final Coercion COMPARABLE_JSON =
            new Coercion.Computed(json -> JsonSql.converted(JsonSql.COMPARABLE, json));

    private final Expressions expressions;
    private final Types types;
    private final Casts casts;
    private final Terms terms;
    private final boolean isDefinition;

    ImplicitCasts(Expressions expressions) {
        this.expressions = expressions;
        types = expressions.types;
        casts = expressions.casts;
        terms = expressions.terms;
        isDefinition = expressions.isDefinition;
    }

    /** Gives a value an implicit cast. */
    void cast(Expression value, DataType to, Coercion coercion) {
        if (!coercion.equals(Coercion.UNCHANGED)) {
            terms.cast(value, expressions.coerced(value, value, to, coercion));
        }
    }

    /** Gives a value the implicit cast that it needs for a column. */
    void assign(Expression value, DataType to) throws SQLException {
        cast(value, to, casts.assignment(expressions.operand(value), to));
    }

    /**
     * Gives literals the type of what they are compared with.
     *
     * @param returnsFirst whether the first side is also a result, as in {@code nullif}
     */
    void compare(Expression whole, List<Expression> sides, boolean returnsFirst) throws SQLException {
        // In a statement, the forms of columns settle how they compare with each other and with parameters.
        boolean isSettled = !isDefinition;
        for (Expression side : sides) {
            if (types.of(side).is(Kind.INTERVAL)) {
                return;
            }
            isSettled &= isSimple(side);
        }
        for (Expression side : sides) {
            if (side.bare() instanceof Parameter parameter) {
                expressions.context.takesType(parameter, typeOfOthers(sides).unrounded());
            }
        }
        convertTimesInRows(sides);
        if (new OffsetTimeOrder(expressions).compare(whole, sides)
                || new TimeComparisons(expressions).align(whole, sides, returnsFirst)
                || (isSettled && sides.stream().noneMatch(side -> side.isLiteral(Literal.Kind.TEXT)))) {
            return;
        }
        DataType type = types.oneOf(sides).type().unrounded();
        if (type.isTemporal()) {
            requireIsoTexts(sides, type);
        }
        if (type.isSingle()) {
            for (Expression side : sides) {
                if (side.isLiteral(Literal.Kind.TEXT)) {
                    assign(side, type);
                }
            }
        } else if (type.is(Kind.BOOLEAN, Kind.ARRAY, Kind.BYTES) || (isDefinition && !type.isNumber())) {
            castConstantsAndDates(sides, type);
        } else if (type.isNumber() && (isDefinition || !expressions.context.mayBeIndexed(whole))) {
            unquoteNumbers(sides);
        } else if (type.isTemporal() && !isSettled) {
            compareTimes(sides, type, returnsFirst);
        } else if (type.isTemporal()) {
            for (Expression side : sides) {
                if (casts.convertsByKind(expressions.operand(side), type)) {
                    assign(side, type);
                }
            }
        }
    }

    /** Gives the parameters and texts in compared rows the kind of time that the other rows have at their position. */
    private void convertTimesInRows(List<Expression> sides) throws SQLException {
        List<List<Expression>> rows = sides.stream()
                .map(side -> side.bare() instanceof Expression.Row row ? row.items() : List.<Expression>of())
                .toList();
        int width = rows.stream().mapToInt(List::size).min().orElse(0);
        for (int i = 0; i < width; i++) {
            int position = i;
            List<Expression> items = rows.stream().map(row -> row.get(position)).toList();
            DataType type = typeOfOthers(items.stream()
                            .filter(item -> !item.isLiteral(Literal.Kind.TEXT))
                            .toList())
                    .unrounded();
            for (Expression item : type.isTemporal() ? items : List.<Expression>of()) {
                if (item.bare() instanceof Parameter parameter) {
                    expressions.context.takesType(parameter, type);
                } else if (item.isLiteral(Literal.Kind.TEXT) && casts.convertsByKind(expressions.operand(item), type)) {
                    assign(item, type);
                }
            }
        }
    }

    /** Returns the type of the first side that is no parameter. */
    private DataType typeOfOthers(List<Expression> sides) throws SQLException {
        Optional<Expression> other = sides.stream()
                .filter(side -> !(side.bare() instanceof Parameter))
                .findFirst();
        return other.isPresent() ? types.of(other.get()) : DataType.UNKNOWN;
    }

    private void requireIsoTexts(List<Expression> sides, DataType type) throws SQLException {
        for (Expression side : sides) {
            if (side.bare() instanceof Literal text
                    && text.kind() == Literal.Kind.TEXT
                    && !casts.sortsAs(text.value(), type)) {
                throw expressions.refusal(side, "Write dates and times as in ISO 8601, or use now() or current_date.");
            }
        }
    }

    private boolean isSimple(Expression value) throws SQLException {
        if (value instanceof Reference name) {
            return !types.isComputedElsewhere(name) || !types.of(name).isTemporal();
        }
        return value instanceof Parameter || value instanceof Literal;
    }

    /** SQLite reads a text as a number only beside a column. Elsewhere it is above every number. */
    private void unquoteNumbers(List<Expression> values) {
        for (Expression value : values) {
            if (value.bare() instanceof Literal text
                    && text.kind() == Literal.Kind.TEXT
                    && Casts.isNumber(text.value())) {
                Literal.Kind kind = text.value().matches("(?s).*[.eE].*") ? Literal.Kind.DECIMAL : Literal.Kind.INTEGER;
                Literal number = new Literal(value.span(), kind, text.value().strip());
                terms.cast(value, new Term.Grouped(new Term.Constant(number, text.value())));
            }
        }
    }

    private void castConstantsAndDates(List<Expression> sides, DataType type) throws SQLException {
        for (Expression side : sides) {
            Operand value = expressions.operand(side);
            // The form of a column finds a UUID that it holds as 16 bytes.
            boolean isUuid = !isDefinition
                    && type.is(Kind.BYTES)
                    && value.text().filter(UuidForm::isText).isPresent();
            if ((value.text().isPresent() && !isUuid) || value.type().is(Kind.DATE)) {
                cast(side, type, casts.conversion(value, type));
            }
        }
    }

    /** Makes times comparable of which at least one is computed, and so has no column to give it a form. */
    private void compareTimes(List<Expression> sides, DataType type, boolean returnsFirst) throws SQLException {
        Expression first = sides.get(0);
        boolean meetsOnlyDates = !returnsFirst && sides.size() > 1;
        for (Expression other : sides.subList(1, sides.size())) {
            meetsOnlyDates &= types.of(other).is(Kind.DATE);
        }
        boolean hasColumn = isSimple(first) && types.of(first).kind() == type.kind();
        boolean keepsDates = meetsOnlyDates || types.of(first).is(Kind.DATE); // a date may have an index
        for (Expression side : sides) {
            if (type.is(Kind.DATE, Kind.TIMESTAMP)) {
                expressions.context.dependsOnType(side);
            }
            Operand value = expressions.operand(side);
            boolean isText = (!hasColumn || casts.convertsByKind(value, type))
                    && value.text().filter(text -> casts.spells(text, type)).isPresent();
            if (isText || (!keepsDates && !isSimple(first) && value.type().is(Kind.DATE))) {
                Coercion converted = casts.conversion(value, type);
                cast(side, type, keepsDates && type.is(Kind.TIMESTAMP) ? converted.then(BESIDE_DATES) : converted);
            } else if (keepsDates
                    && value.type().is(Kind.TIMESTAMP)
                    && (!isSimple(side) || side instanceof Parameter)) {
                cast(side, type, BESIDE_DATES);
            }
        }
    }

    /** Makes the two sides of {@code IN (SELECT …)} comparable. */
    void lookUp(Expression value, Subquery rows) throws SQLException {
        DataType type = types.of(value);
        if (new TimeComparisons(expressions).align(value, rows)) {
            return;
        } else if (type.is(Kind.JSON) && types.of(rows).is(Kind.JSON)) {
            cast(value, type, COMPARABLE_JSON);
            terms.castColumns(rows.query(), List.of(COMPARABLE_JSON));
        } else if (type.is(Kind.DATE) && types.of(rows).is(Kind.TIMESTAMP)) {
            terms.castColumns(rows.query(), List.of(BESIDE_DATES));
        } else if (type.is(Kind.TIMESTAMP) && !isSimple(value) && types.of(rows).is(Kind.DATE)) {
            cast(value, type, BESIDE_DATES);
        }
    }

    /** Gives the texts among some choices the type of the others, and the dates that of the timestamps. */
    void unify(Expression whole, List<Expression> choices) throws SQLException {
        DataType type = choices.size() > 1 ? types.oneOf(choices).type().unrounded() : DataType.UNKNOWN;
        if (type.isNumber()) {
            unquoteNumbers(choices);
        }
        for (Expression choice : choices) {
            if (type.is(Kind.TIME, Kind.TIMESTAMP) && choice.bare() instanceof Parameter parameter) {
                expressions.context.takesType(parameter, type);
                if (type.isWallTime() && casts.times.crossesZones(DataType.INSTANT, type)) {
                    expressions.context.keepsOffset(parameter);
                }
            }
            boolean isTruth = type.is(Kind.BOOLEAN) && choice instanceof Literal text && Casts.isTruth(text.value());
            boolean isEmptyArray = type.is(Kind.ARRAY)
                    && choice instanceof Literal array
                    && array.value().equals("{}");
            if (type.isTemporal()
                    && choice.bare() instanceof Literal text
                    && text.kind() == Literal.Kind.TEXT
                    && casts.spells(text.value(), type)
                    && !expressions.context.mayBeIndexed(whole)) {
                cast(choice, type, casts.conversion(Value.ofText(text.value()), type));
            } else if (isTruth
                    || type.is(Kind.TIMESTAMP)
                    || ((isEmptyArray || type.is(Kind.BYTES)) && !expressions.context.mayBeIndexed(whole))) {
                assign(choice, type);
            }
        }
    }
}
