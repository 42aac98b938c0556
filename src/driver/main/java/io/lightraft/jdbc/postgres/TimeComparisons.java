package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Parameter;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Expression.Row;
import io.lightraft.jdbc.syntax.Expression.Subquery;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Compares instants with wall times and dates. PostgreSQL makes instants of them all. Here a column stays as it is if the
 * other side is the same for all rows, so that its index serves.
 */
record TimeComparisons(Expressions expressions) {

    /**
     * Converts the sides, and returns true, if they are in different zones.
     *
     * @param keepsFirst whether the first side is also a result
     */
    boolean align(List<Expression> sides, boolean keepsFirst) throws SQLException {
        alignRows(sides);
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
        } else if (instants.isEmpty() || locals.isEmpty() || !casts.crossesZones(DataType.INSTANT, DataType.DATE)) {
            return false;
        }
        DataType target = keepsFirst ? expressions.types.of(sides.get(0)).unrounded() : target(instants, locals);
        for (Expression side : sides) {
            convert(side, target);
        }
        return true;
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
            align(items, /* keepsFirst= */ false);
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
        boolean isBesideDates = target.is(Kind.DATE) && !value.type().is(Kind.DATE);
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

    /** Like {@link #align}, for {@code IN (SELECT …)}. */
    boolean align(Expression value, Subquery rows) throws SQLException {
        DataType own = expressions.types.of(value);
        DataType selected = expressions.types.of(rows);
        if (!selected.is(Kind.DATE, Kind.TIMESTAMP)) {
            return false;
        } else if (value.bare() instanceof Parameter parameter) {
            expressions.context.takesType(parameter, selected.unrounded());
            return false;
        } else if (!own.is(Kind.DATE, Kind.TIMESTAMP)) {
            return false;
        }
        TimeCasts casts = expressions.casts.times;
        if (own.isUndeclared() != selected.isUndeclared()) {
            casts.requireOneZone();
        }
        if (!casts.crossesZones(own, selected)) {
            return false;
        } else if (own.isInstant()) {
            expressions.terms.castColumns(
                    rows.query(), List.of(casts.conversion(Operand.of(selected), DataType.INSTANT)));
        } else {
            expressions.implicit.assign(value, DataType.INSTANT);
        }
        return true;
    }
}
