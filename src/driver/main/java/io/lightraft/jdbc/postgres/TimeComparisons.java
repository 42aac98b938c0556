package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.syntax.Conversion;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Parameter;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Expression.Row;
import io.lightraft.jdbc.syntax.Expression.Subquery;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.From;
import io.lightraft.jdbc.syntax.Syntax.Join;
import io.lightraft.jdbc.text.Comparison;
import io.lightraft.jdbc.text.SqlNames;
import io.lightraft.jdbc.text.Term;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Compares instants with wall times and dates. PostgreSQL makes instants of them all. Here a column stays as it is if the
 * other side is the same for all rows, so that its index serves; see {@link LocalBounds}.
 */
record TimeComparisons(Expressions expressions) {

    /**
     * Converts the sides, and returns true, if they are in different zones.
     *
     * @param keepsFirst whether the first side is also a result
     */
    boolean align(Expression whole, List<Expression> sides, boolean keepsFirst) throws SQLException {
        alignRows(sides);
        return align(Comparison.of(whole).filter(found -> found.sides().equals(sides)), sides, keepsFirst);
    }

    private boolean align(Optional<Comparison> whole, List<Expression> sides, boolean keepsFirst) throws SQLException {
        List<Expression> instants = new ArrayList<>();
        List<Expression> locals = new ArrayList<>();
        boolean hasUndeclared = false;
        for (Expression side : sides) {
            DataType type = expressions.types.of(side);
            if (type.isUndeclared()) {
                hasUndeclared = true;
            } else if (type.is(Kind.DATE, Kind.TIMESTAMP) && !(side.bare() instanceof Parameter)) {
                (type.isInstant() ? instants : locals).add(side);
            }
        }
        TimeCasts casts = expressions.casts.times;
        if (hasUndeclared) {
            requireConstants(instants);
            requireConstants(locals);
            return false;
        } else if (locals.isEmpty() || !casts.crossesZones(DataType.INSTANT, DataType.DATE)) {
            return false;
        }
        boolean meetsWallTimes = instants.isEmpty()
                && !keepsFirst
                && expressions.types.oneOf(locals).type().isWallTime();
        List<Parameter> parameters = meetsWallTimes ? parametersAmong(sides) : List.of();
        for (Expression side : parameters.isEmpty() ? List.<Expression>of() : sides) {
            if (side.bare() instanceof Parameter && expressions.types.of(side).isInstant()) {
                instants.add(side);
            }
        }
        if (!instants.isEmpty() && keepsFirst) {
            convert(sides, expressions.types.of(sides.get(0)).unrounded());
        } else if (!instants.isEmpty()) {
            compare(whole, sides, instants, target(instants, locals));
        }
        parameters.forEach(expressions.context::meetsWallTimes);
        return !instants.isEmpty();
    }

    private static List<Parameter> parametersAmong(List<Expression> sides) {
        return sides.stream()
                .map(Expression::bare)
                .filter(Parameter.class::isInstance)
                .map(Parameter.class::cast)
                .toList();
    }

    private void compare(Optional<Comparison> whole, List<Expression> sides, List<Expression> instants, DataType target)
            throws SQLException {
        if (target.isInstant() || expressions.casts.times.zones().session().isFixed() || expressions.isDefinition) {
            convert(sides, target);
        } else if (whole.isPresent() && LocalBounds.takes(expressions, whole.get())) {
            for (Expression side : sides) {
                if (instants.contains(side)) { // the forms of columns must not take it for a value of the column
                    expressions.implicit.cast(side, DataType.INSTANT, new Coercion.Computed(instant -> instant));
                } else {
                    convert(side, target);
                }
            }
            LocalBounds bounds = new LocalBounds(expressions, whole.get(), instants, target);
            expressions.terms.put(whole.get().whole(), new Term.Computed(Term.UNTYPED, bounds::print));
        } else {
            convert(sides, DataType.INSTANT);
        }
    }

    private void convert(List<Expression> sides, DataType target) throws SQLException {
        for (Expression side : sides) {
            convert(side, target);
        }
    }

    /** Rows are compared item by item. */
    private void alignRows(List<Expression> sides) throws SQLException {
        int width = !sides.isEmpty() && sides.get(0).bare() instanceof Row first
                ? first.items().size()
                : 0;
        for (int i = 0; i < width; i++) {
            List<Expression> items = new ArrayList<>();
            for (Expression side : sides) {
                if (side.bare() instanceof Row row && row.items().size() == width) {
                    items.add(row.items().get(i));
                }
            }
            align(Optional.empty(), items, /* keepsFirst= */ false);
        }
    }

    /** Constants keep the conversion of earlier releases. */
    private void requireConstants(List<Expression> besideUndeclared) throws SQLException {
        for (Expression side : besideUndeclared) {
            if (expressions.operand(side).constant().isEmpty()) {
                expressions.casts.times.requireOneZone();
            }
        }
    }

    private DataType target(List<Expression> instants, List<Expression> locals) throws SQLException {
        DataType local = DataType.INSTANT;
        for (Expression side : instants.stream().anyMatch(TimeComparisons::varies) ? List.<Expression>of() : locals) {
            DataType type = expressions.types.of(side).unrounded();
            if (varies(side) && !local.isInstant() && !local.equals(type)) {
                return DataType.INSTANT;
            } else if (varies(side)) {
                local = type;
            }
        }
        return local;
    }

    private static boolean varies(Expression value) {
        return !(value.bare() instanceof Subquery)
                && !value.all(Reference.class).isEmpty();
    }

    /** Beside dates, a time keeps its time of day unless that is midnight. */
    private void convert(Expression side, DataType target) throws SQLException {
        Operand value = expressions.operand(side);
        boolean isBesideDates =
                target.is(Kind.DATE) && !value.type().is(Kind.DATE) && !side.isLiteral(Literal.Kind.TEXT);
        DataType type = isBesideDates ? DataType.WALL_TIME : target;
        Coercion coercion = Coercion.UNCHANGED;
        if (side.bare() instanceof Parameter parameter) {
            expressions.context.takesType(parameter, target);
            expressions.context.dependsOnType(parameter);
            isBesideDates &= value.type().is(Kind.TIMESTAMP);
        } else if (value.type().is(Kind.DATE, Kind.TIMESTAMP) || value.text().isPresent()) {
            coercion = expressions.casts.conversion(value, type);
        }
        expressions.implicit.cast(side, type, isBesideDates ? coercion.then(ImplicitCasts.BESIDE_DATES) : coercion);
    }

    /** Like {@link #align}, for {@code IN (SELECT …)}. Instants are compared. */
    boolean align(Expression value, Subquery rows) throws SQLException {
        List<Expression> items = value.bare() instanceof Row row ? row.items() : List.of(value);
        List<Names.Column> columns = expressions.names.columns(rows);
        TimeCasts casts = expressions.casts.times;
        List<Conversion> conversions = new ArrayList<>();
        boolean hasConverted = false;
        for (int i = 0; items.size() == columns.size() && i < items.size(); i++) {
            DataType own = expressions.types.of(items.get(i));
            DataType selected = expressions.types.typed(columns.get(i)).type();
            conversions.add(Coercion.UNCHANGED);
            if (items.get(i).bare() instanceof Parameter parameter && selected.is(Kind.DATE, Kind.TIMESTAMP)) {
                expressions.context.takesType(parameter, selected.unrounded());
            } else if (areInOtherZones(own, selected)) {
                hasConverted = true;
                if (own.isInstant()) {
                    conversions.set(i, casts.conversion(Operand.of(selected), DataType.INSTANT));
                } else {
                    expressions.implicit.assign(items.get(i), DataType.INSTANT);
                }
            }
        }
        if (!conversions.stream().allMatch(Coercion.UNCHANGED::equals)) {
            expressions.terms.castColumns(rows.query(), conversions);
        }
        return hasConverted;
    }

    /** USING and NATURAL have no SQL that could be converted. */
    void checkJoins(From from) throws SQLException {
        List<Names.Column> earlier = new ArrayList<>();
        boolean joinsByName = from.joins().stream()
                .anyMatch(join -> join.isNatural() || !join.using().isEmpty());
        for (Join join : joinsByName ? from.joins() : List.<Join>of()) {
            List<Names.Column> own = expressions.names.columns(join.source());
            for (Names.Column right : own) {
                boolean isCompared = join.isNatural() || join.using().stream().anyMatch(name -> name.is(right.name()));
                for (Names.Column left : isCompared ? earlier : List.<Names.Column>of()) {
                    if (SqlNames.same(left.name(), right.name())) {
                        requireOneZone(
                                expressions.types.typed(left).type(),
                                expressions.types.typed(right).type(),
                                join,
                                "Join with ON.");
                    }
                }
            }
            earlier.addAll(own);
        }
    }

    /** Refuses a place where values of these types meet, and can't be converted. */
    void requireOneZone(DataType one, DataType other, Syntax place, String advice) throws SQLException {
        if (areInOtherZones(one, other)) {
            throw expressions.refusal(place, "An instant meets a date or a timestamp without a zone here. " + advice);
        }
    }

    /** Fails if that depends on an undeclared column. */
    private boolean areInOtherZones(DataType one, DataType other) throws SQLException {
        if (!one.is(Kind.DATE, Kind.TIMESTAMP) || !other.is(Kind.DATE, Kind.TIMESTAMP)) {
            return false;
        } else if (one.isUndeclared() != other.isUndeclared()) {
            expressions.casts.times.requireOneZone();
        }
        return expressions.casts.times.crossesZones(one, other);
    }
}
