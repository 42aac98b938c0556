package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.keys.TableKeys;
import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.syntax.Expression.Parameter;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Expression.Star;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Span;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.CreateTable;
import io.lightraft.jdbc.text.CreateTable.Column;
import io.lightraft.jdbc.text.Insert;
import io.lightraft.jdbc.text.ParsedSql;
import io.lightraft.jdbc.text.TableColumn;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * An INSERT that returns a column which a trigger fills from a sequence. RETURNING would show the row before that, so it
 * takes two statements.
 *
 * @param insert returns the rowids
 * @param query selects what was to be returned, and then the rowid. It takes the INSERT's values, and then the rowids as
 *     a JSON array
 */
public record FilledReturning(String insert, String query) {

    /** Finds the columns whose values are known only after the trigger: those it fills, and those computed from any. */
    private record LateColumns(String sql) implements TableKeys.Derivation<List<String>> {
        @Override
        public List<String> from(TableColumn.Catalog catalog) throws SQLException {
            for (String definition : catalog.definitions(sql)) {
                CreateTable table = CreateTable.parse(definition);
                if (table != null && table.columns().stream().anyMatch(column -> isFilled(table, column))) {
                    return table.columns().stream()
                            .filter(column -> isFilled(table, column) || column.isGenerated())
                            .map(Column::name)
                            .toList();
                }
            }
            return List.of();
        }

        private static boolean isFilled(CreateTable table, Column column) {
            return Sequences.of(column).isPresent() && !table.isRowid(column);
        }
    }

    /** Whether a statement inserts into a table with such a column. This doesn't parse it. */
    public static boolean mayBe(ParsedSql sql, TableKeys cache, TableKeys.Query lookups) throws SQLException {
        return !lateColumns(sql, cache, lookups).isEmpty();
    }

    private static List<String> lateColumns(ParsedSql sql, TableKeys cache, TableKeys.Query lookups)
            throws SQLException {
        Insert insert = sql.insert();
        return insert == null ? List.of() : cache.derive(new LateColumns(insert.table()), lookups);
    }

    /** Splits a statement in SQLite's SQL, if it is such an INSERT. */
    public static Optional<FilledReturning> of(ParsedSql sql, TableKeys cache, TableKeys.Query lookups)
            throws SQLException {
        Insert text = sql.insert();
        List<String> late = text != null && text.returning() ? lateColumns(sql, cache, lookups) : List.of();
        Optional<SyntaxTree> tree = late.isEmpty() ? Optional.empty() : sql.tree(Dialect.SQLITE);
        return tree.isPresent() && tree.get().root() instanceof Syntax.Insert insert && returnsAny(insert, late)
                ? Optional.of(split(tree.get(), insert, sql.parameterCount()))
                : Optional.empty();
    }

    private static boolean returnsAny(Syntax.Insert insert, List<String> columns) {
        return insert.returning().stream()
                .anyMatch(item -> item.value() instanceof Star
                        || item.all(Reference.class).stream()
                                .anyMatch(reference -> columns.stream().anyMatch(reference.name()::is)));
    }

    private static FilledReturning split(SyntaxTree tree, Syntax.Insert insert, int parameters) throws SQLException {
        Span items = spanOf(insert.returning());
        Rewriter numbered = new Rewriter(tree, new Names(tree, table -> List.of()));
        for (Parameter parameter : tree.parameters()) {
            numbered.replace(parameter, "?" + parameter.number());
        }
        String with = insert.with().isEmpty() ? "" : "WITH " + numbered.sql(spanOf(insert.with())) + " ";
        return new FilledReturning(
                tree.source(new Span(0, items.start())) + " _rowid_",
                "%sSELECT %s, _rowid_ FROM %s WHERE _rowid_ IN (SELECT value FROM json_each(?%d))"
                        .formatted(
                                with,
                                numbered.sql(items),
                                tree.source(insert.table().name().whole()),
                                parameters + 1));
    }

    private static Span spanOf(List<? extends Syntax> nodes) {
        return nodes.get(0).span().through(nodes.get(nodes.size() - 1).span());
    }
}
