package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.Dependents.Dependent;
import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Fragment;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.DecimalSql;
import io.lightraft.jdbc.text.Declaration;
import io.lightraft.jdbc.text.FormCheck;
import io.lightraft.jdbc.text.SqlNames;
import io.lightraft.jdbc.text.TableColumn;
import io.lightraft.jdbc.text.Writes;
import io.lightraft.jdbc.value.DeclaredType;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Rounds or trims what a trigger stores. The column's {@link FormCheck} would otherwise refuse the current time in a {@code
 * timestamp(0)}, and now and then a sum of two amounts, for the error of floating point.
 */
final class TriggerValues {

    /** Marks a value that was given the form of a {@code real}, a {@code char(n)} or a time. */
    private static final String FITTED = "/* fitted */ ";

    private final Tables tables;
    private final Schema schema;

    TriggerValues(Tables tables) {
        this.tables = tables;
        schema = tables.schema;
    }

    /** Returns the definition with its values rounded, if it is that of a trigger. */
    String round(String sql) throws SQLException {
        SyntaxTree tree = SyntaxTree.parse(sql, Dialect.SQLITE).orElse(null);
        if (tree == null) {
            return sql;
        }
        Rewriter out = new Rewriter(tree, new Names(tree, schema::columns));
        for (Writes.StoredValue stored : valuesIn(tree)) {
            DeclaredType declared = stored.column().type();
            DataType type = typeOf(stored.column());
            if (declared.hasScale()) {
                out.convert(stored.value(), value -> DecimalSql.stored(value, declared.scale()));
            } else if (type.isSingle() || type.isPadded() || losesPlaces(type)) {
                out.convert(stored.value(), value -> fitted(value, type).map(fit -> "(" + FITTED + fit + ")"));
            }
        }
        return out.sql();
    }

    /** Rounding would drop the offset of a {@code timetz}, so there the CHECK refuses further places. */
    private static boolean losesPlaces(DataType type) {
        return !type.equals(type.unrounded()) && !TimeTypes.hasOffset(type);
    }

    private Fragment fitted(Fragment value, DataType type) throws SQLException {
        if (type.isSingle()) { // NaN and infinity stay as they are
            return Fragment.fill("iif($1 BETWEEN -1e39 AND 1e39, $2, $1)", List.of(value, Casts.toSingle(value)));
        } else if (type.isPadded()) {
            return value.in("rtrim($1, ' ')");
        }
        return tables.castsOfDefaults()
                .times
                .rounded(value, type, type.time().precision().orElseThrow());
    }

    private DataType typeOf(TableColumn stored) throws SQLException {
        return schema.findTable(stored.table())
                .flatMap(table -> table.findColumn(stored.name())
                        .map(column -> DataType.ofStored(column).with(Declaration.of(table, column, false))))
                .orElse(DataType.UNKNOWN);
    }

    /** Whether a trigger gives a column's values a form that its new type doesn't have. */
    boolean fitsOtherwise(Dependent trigger, String table, String column, DataType to) throws SQLException {
        for (Writes.StoredValue stored : valuesOf(trigger, table, column)) {
            if (trigger.tree().source(stored.value()).contains(FITTED)) {
                DataType from = typeOf(stored.column());
                return from.isSingle() != to.isSingle()
                        || from.isPadded() != to.isPadded()
                        || !from.time().equals(to.time());
            }
        }
        return false;
    }

    /** Whether a trigger has been given the rounding for a column's present scale. */
    boolean rounds(Dependent trigger, String table, String column) throws SQLException {
        return valuesOf(trigger, table, column).stream()
                .anyMatch(stored -> trigger.tree()
                        .source(stored.value())
                        .contains(")/1e" + stored.column().type().scale()));
    }

    private List<Writes.StoredValue> valuesOf(Dependent trigger, String table, String column) throws SQLException {
        return valuesIn(trigger.tree()).stream()
                .filter(stored -> SqlNames.same(stored.column().table(), table)
                        && SqlNames.same(stored.column().name(), column))
                .toList();
    }

    private List<Writes.StoredValue> valuesIn(SyntaxTree tree) throws SQLException {
        List<Writes.StoredValue> all = new ArrayList<>();
        for (Syntax statement : tree.root().children()) {
            Writes writes = new Writes(statement, this::columnsOf);
            all.addAll(writes.values);
            writes.queries.forEach(stored -> addResults(stored, all));
        }
        return all;
    }

    /** A star hides which value goes where, but it only copies columns. */
    private static void addResults(Writes.StoredQuery stored, List<Writes.StoredValue> all) {
        for (Syntax arm : stored.query().arms()) {
            if (arm instanceof Syntax.Select select
                    && select.items().stream().noneMatch(item -> item.value() instanceof Expression.Star)) {
                for (int i = 0;
                        i < Math.min(select.items().size(), stored.columns().size());
                        i++) {
                    all.add(new Writes.StoredValue(
                            select.items().get(i).value(), stored.columns().get(i)));
                }
            }
        }
    }

    private List<TableColumn> columnsOf(String table) throws SQLException {
        List<TableColumn> columns = new ArrayList<>();
        for (@Nullable Object[] row : schema.rows("SELECT name, type FROM pragma_table_info(?)", table)) {
            columns.add(TableColumn.undeclared(table, String.valueOf(row[0])).as(DeclaredType.of((String) row[1])));
        }
        return columns;
    }
}
