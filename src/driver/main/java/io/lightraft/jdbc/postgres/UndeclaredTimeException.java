package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.TableColumn;
import io.lightraft.jdbc.text.Writes;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A result depends on whether a {@code timestamp} column of an earlier release holds instants or wall times. */
final class UndeclaredTimeException extends SQLFeatureNotSupportedException {

    private static final long serialVersionUID = 1;

    private static final String PROBLEM = "The result depends on whether it holds instants or local times. ";

    UndeclaredTimeException() {
        super("A timestamp column of an earlier release can't be used here. " + PROBLEM + advice("t", "c"), "HYC00");
    }

    private static String advice(String table, String column) {
        String alter = "ALTER TABLE " + table + " ALTER COLUMN " + column + " TYPE ";
        return "Run " + alter + "timestamptz if it was written with Instant, Timestamp or now(), or " + alter
                + "timestamp if with LocalDateTime.";
    }

    /** Returns a refusal that names the statement's undeclared columns. */
    static Refusal of(Binding binding) throws SQLException {
        List<TableColumn> used = new ArrayList<>();
        Writes writes = new Writes(binding.tree().root(), binding.catalog());
        writes.values.forEach(stored -> used.add(stored.column()));
        writes.queries.forEach(stored -> used.addAll(stored.columns()));
        addRead(binding.tree(), binding.names(), binding, used);
        Set<TableColumn> undeclared = new LinkedHashSet<>();
        for (TableColumn column : used) {
            if (binding.columns().typeOf(column).type().isUndeclared()) {
                undeclared.add(column);
            }
        }
        if (undeclared.isEmpty()) {
            return new Refusal(
                    "Using a view's timestamp of an earlier release here", PROBLEM + "Create the view again.");
        }
        return new Refusal(
                "Using a timestamp column of an earlier release here",
                PROBLEM
                        + undeclared.stream()
                                .map(column -> advice(column.table(), column.name()))
                                .collect(Collectors.joining(" "))
                        + " That changes no row, and needs the cluster's upgrade to be finished.");
    }

    private static void addRead(SyntaxTree tree, Names names, Binding binding, List<TableColumn> used)
            throws SQLException {
        Set<String> views = new LinkedHashSet<>();
        for (Reference name : tree.all(Reference.class)) {
            for (Names.Origin origin :
                    names.resolve(name).map(Names.Column::origins).orElse(List.of())) {
                if (origin instanceof Names.Stored stored) {
                    TableColumn column = binding.columns().column(stored);
                    if (binding.catalog().view(column.table()).isPresent()) {
                        views.add(column.table());
                    } else {
                        used.add(column);
                    }
                }
            }
        }
        for (String name : views) {
            Optional<SyntaxTree> view = binding.catalog().view(name);
            addRead(view.orElseThrow(), binding.catalog().names(view.get()), binding, used);
        }
    }
}
