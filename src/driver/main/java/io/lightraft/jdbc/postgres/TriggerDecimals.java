package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.Dependents.Dependent;
import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.DecimalSql;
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
 * Rounds what a trigger stores in a decimal column. The column's {@link FormCheck} would otherwise refuse a sum of two
 * amounts now and then, for the error of floating point.
 */
final class TriggerDecimals {

    private final Schema schema;

    TriggerDecimals(Schema schema) {
        this.schema = schema;
    }

    /** Returns the definition with its values rounded, if it is that of a trigger. */
    String round(String sql) throws SQLException {
        SyntaxTree tree = SyntaxTree.parse(sql, Dialect.SQLITE).orElse(null);
        if (tree == null) {
            return sql;
        }
        Rewriter out = new Rewriter(tree, new Names(tree, schema::columns));
        for (Writes.StoredValue stored : decimalsIn(tree)) {
            out.convert(
                    stored.value(),
                    value -> DecimalSql.stored(value, stored.column().type().scale()));
        }
        return out.sql();
    }

    /** Whether a trigger has been given the rounding for a column's present scale. */
    boolean rounds(Dependent trigger, String table, String column) throws SQLException {
        return decimalsIn(trigger.tree()).stream()
                .anyMatch(stored -> SqlNames.same(stored.column().table(), table)
                        && SqlNames.same(stored.column().name(), column)
                        && trigger.tree()
                                .source(stored.value())
                                .contains(")/1e" + stored.column().type().scale()));
    }

    private List<Writes.StoredValue> decimalsIn(SyntaxTree tree) throws SQLException {
        List<Writes.StoredValue> all = new ArrayList<>();
        for (Syntax statement : tree.root().children()) {
            Writes writes = new Writes(statement, this::columnsOf);
            all.addAll(writes.values);
            writes.queries.forEach(stored -> addResults(stored, all));
        }
        all.removeIf(stored -> !stored.column().type().hasScale());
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
