package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.syntax.Name;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Assignment;
import io.lightraft.jdbc.syntax.Syntax.Delete;
import io.lightraft.jdbc.syntax.Syntax.Insert;
import io.lightraft.jdbc.syntax.Syntax.Item;
import io.lightraft.jdbc.syntax.Syntax.NamedQuery;
import io.lightraft.jdbc.syntax.Syntax.Table;
import io.lightraft.jdbc.syntax.Syntax.Update;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.CreateTable;
import io.lightraft.jdbc.text.CreateTable.Constraint;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Refuses a subquery that would see what its own statement has changed. SQLite computes RETURNING and DO UPDATE row by
 * row, after the row's cascades. PostgreSQL shows them the rows as they were before the statement.
 */
final class OwnChanges {

    private final Binding binding;
    private final Table target;
    private final List<Assignment> assignments;

    private OwnChanges(Binding binding, Table target, List<Assignment> assignments) {
        this.binding = binding;
        this.target = target;
        this.assignments = assignments;
    }

    static void refuseReading(Binding binding) throws SQLException {
        switch (binding.tree().root()) {
            case Insert insert -> {
                List<Assignment> updates = insert.upserts().stream()
                        .flatMap(upsert -> upsert.assignments().stream())
                        .toList();
                OwnChanges changes = new OwnChanges(binding, insert.table(), updates);
                changes.refuseInReturning(insert.returning());
                if (!insertsOneRow(insert)) {
                    changes.refuseIn(
                            insert.upserts(), "ON CONFLICT", "Select the value with the rows, and use excluded.");
                }
            }
            case Update update ->
                new OwnChanges(binding, update.table(), update.assignments()).refuseInReturning(update.returning());
            case Delete delete ->
                new OwnChanges(binding, delete.table(), List.of()).refuseInReturning(delete.returning());
            default -> {}
        }
    }

    private static boolean insertsOneRow(Insert insert) {
        return insert.rows().stream()
                .allMatch(rows -> rows.arms().size() == 1
                        && rows.arms().getFirst() instanceof Syntax.Values values
                        && values.rows().size() == 1);
    }

    private void refuseInReturning(List<Item> items) throws SQLException {
        refuseIn(items, "RETURNING", "Read those rows first, with SELECT … FOR UPDATE.");
    }

    private void refuseIn(List<? extends Syntax> clause, String name, String advice) throws SQLException {
        for (String table : tablesReadBy(clause)) {
            if (isChanged(table, new HashSet<>())) {
                throw new Refusal("A subquery in " + name + " that reads rows which its statement changes", advice);
            }
        }
    }

    /** Follows the queries of WITH, and views. */
    private Set<String> tablesReadBy(List<? extends Syntax> clause) throws SQLException {
        Set<String> read = new HashSet<>();
        Set<String> queries = new HashSet<>();
        Deque<Table> waiting = new ArrayDeque<>();
        clause.forEach(part -> waiting.addAll(part.all(Table.class)));
        while (!waiting.isEmpty()) {
            Table table = waiting.pop();
            Name name = table.name();
            if (!binding.names().isQuery(table) && read.add(name.key())) {
                Optional<SyntaxTree> view = binding.catalog().view(name.text());
                view.ifPresent(definition -> waiting.addAll(definition.all(Table.class)));
            } else if (binding.names().isQuery(table) && queries.add(name.key())) {
                binding.tree().all(NamedQuery.class).stream()
                        .filter(query -> query.name().is(name.text()))
                        .forEach(query -> waiting.addAll(query.all(Table.class)));
            }
        }
        return read;
    }

    private boolean isChanged(String table, Set<String> seen) throws SQLException {
        if (target.name().is(table)) {
            return true;
        }
        Optional<CreateTable> child =
                seen.add(Name.key(table)) ? binding.bases().table(table) : Optional.empty();
        for (Constraint key : child.map(CreateTable::allConstraints).orElse(List.of())) {
            if (key.isForeignKey() && passesChangeOn(key) && isChanged(key.parent(), seen)) {
                return true;
            }
        }
        return false;
    }

    private boolean passesChangeOn(Constraint key) throws SQLException {
        if (binding.tree().root() instanceof Delete) {
            return key.changesChildren("DELETE");
        } else if (!key.changesChildren("UPDATE")) {
            return false;
        }
        List<String> referenced = key.parentColumns().isEmpty() ? primaryKey() : key.parentColumns();
        return !target.name().is(key.parent())
                || assignments.stream()
                        .flatMap(assignment -> assignment.columns().stream())
                        .anyMatch(column -> referenced.stream().anyMatch(column::is));
    }

    private List<String> primaryKey() throws SQLException {
        return binding.bases().table(target.name().text()).stream()
                .flatMap(table -> table.primaryKey().stream())
                .map(CreateTable.Column::name)
                .toList();
    }
}
