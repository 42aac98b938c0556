package io.lightraft.jdbc.text;

import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Parameter;
import io.lightraft.jdbc.syntax.Expression.Row;
import io.lightraft.jdbc.syntax.Expression.Subquery;
import io.lightraft.jdbc.syntax.Name;
import io.lightraft.jdbc.syntax.Span;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Assignment;
import io.lightraft.jdbc.syntax.Syntax.Query;
import io.lightraft.jdbc.syntax.Syntax.Table;
import io.lightraft.jdbc.syntax.Syntax.Update;
import io.lightraft.jdbc.syntax.Syntax.Upsert;
import io.lightraft.jdbc.syntax.SyntaxTree;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** What a statement stores in which columns. */
public final class Writes {

    public record StoredValue(Expression value, TableColumn column) {}

    /** A query whose rows are stored. */
    public record StoredQuery(Query query, List<TableColumn> columns) {}

    public final List<StoredValue> values = new ArrayList<>();
    public final List<StoredQuery> queries = new ArrayList<>();

    private final TableColumn.Catalog catalog;

    public Writes(Syntax statement, TableColumn.Catalog catalog) throws SQLException {
        this.catalog = catalog;
        if (statement instanceof Syntax.Insert insert) {
            addRows(insert);
            for (Upsert upsert : insert.upserts()) {
                addAssignments(insert.table(), upsert.assignments());
            }
        } else if (statement instanceof Update update) {
            addAssignments(update.table(), update.assignments());
        }
    }

    private void addRows(Syntax.Insert insert) throws SQLException {
        List<TableColumn> columns = insert.columns().isEmpty()
                ? catalog.columns(insert.table().name().text()).stream()
                        .filter(column -> !column.isGenerated())
                        .toList()
                : columns(insert.table(), insert.columns());
        insert.rows().ifPresent(rows -> {
            if (rows.arms().size() == 1 && rows.arms().get(0) instanceof Syntax.Values listed) {
                listed.rows().forEach(row -> addRow(row, columns));
            } else {
                queries.add(new StoredQuery(rows, columns));
            }
        });
    }

    private void addAssignments(Table table, List<Assignment> assignments) throws SQLException {
        for (Assignment assignment : assignments) {
            List<TableColumn> columns = columns(table, assignment.columns());
            if (columns.size() == 1) {
                values.add(new StoredValue(assignment.value(), columns.get(0)));
            } else if (assignment.value().bare() instanceof Subquery subquery) {
                queries.add(new StoredQuery(subquery.query(), columns));
            } else if (assignment.value().bare() instanceof Row row) {
                addRow(row, columns);
            }
        }
    }

    private void addRow(Row row, List<TableColumn> columns) {
        for (int i = 0; i < row.items().size(); i++) {
            values.add(new StoredValue(
                    row.items().get(i), i < columns.size() ? columns.get(i) : ValueTarget.NONE.column()));
        }
    }

    /** A name that the table doesn't declare, such as {@code rowid}, gives a column without a type. */
    private List<TableColumn> columns(Table table, List<Name> names) throws SQLException {
        String owner = table.name().text();
        List<TableColumn> declared =
                catalog.columnsIncluding(owner, names.stream().map(Name::text).toList());
        return names.stream()
                .map(name -> declared.stream()
                        .filter(column -> name.is(column.name()))
                        .findFirst()
                        .orElseGet(() -> TableColumn.undeclared(owner, name.text())))
                .toList();
    }

    /** Returns the parameters, counted from 0, whose every use is a whole value in SET or VALUES. */
    static Set<Integer> storedParameters(SyntaxTree tree) throws SQLException {
        Set<Span> places = new HashSet<>();
        new Writes(tree.root(), table -> List.of())
                .values.stream()
                        .filter(stored -> stored.value instanceof Parameter)
                        .forEach(stored -> places.add(stored.value.span()));
        Set<Integer> stored = new HashSet<>();
        Set<Integer> others = new HashSet<>();
        for (Parameter parameter : tree.parameters()) {
            (places.contains(parameter.span()) ? stored : others).add(parameter.number() - 1);
        }
        stored.removeAll(others);
        return Set.copyOf(stored);
    }
}
