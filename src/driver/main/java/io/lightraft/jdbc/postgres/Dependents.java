package io.lightraft.jdbc.postgres;

import static io.lightraft.jdbc.text.SqlNames.quote;

import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Span;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Create.Kind;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.CreateTable;
import io.lightraft.jdbc.text.CreateTable.Constraint;
import io.lightraft.jdbc.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds what depends on a table, a view or a column. Definitions are parsed, and their names resolved by scope. */
final class Dependents {

    /** A view, index or trigger. */
    record Dependent(Kind kind, String name, SyntaxTree tree, Names names) {

        boolean reads(String table, String column) throws SQLException {
            return names.readColumns().stream()
                    .anyMatch(read -> read.table().name().is(table) && SqlNames.same(read.column(), column));
        }

        String description() {
            return "the " + kind.name().toLowerCase(Locale.ROOT) + " " + name;
        }
    }

    private final Schema schema;

    Dependents(Schema schema) {
        this.schema = schema;
    }

    /** Returns the objects of one kind that name a table or view. Refuses if one that may do so can't be parsed. */
    List<Dependent> of(String table, Kind kind) throws SQLException {
        Map<String, List<String>> columns = new HashMap<>();
        List<Dependent> found = new ArrayList<>();
        String candidates = "SELECT name, sql FROM sqlite_schema WHERE type = lower(?)"
                + " AND instr(lower(replace(sql, '\"', '')), lower(replace(?, '\"', ''))) ORDER BY rowid";
        for (@Nullable Object[] row : schema.rows(candidates, kind.name(), table)) {
            String name = String.valueOf(row[0]);
            String sql = String.valueOf(row[1]);
            Optional<SyntaxTree> tree = SyntaxTree.parse(sql, Dialect.SQLITE);
            if (tree.isPresent()) {
                Names names = new Names(tree.get(), read -> columnsOf(read, columns));
                if (names.tables().stream().anyMatch(read -> read.name().is(table))) {
                    found.add(new Dependent(kind, name, tree.get(), names));
                }
            } else if (CreateTable.mentions(sql, table) && !SqlNames.same(name, table)) {
                throw unreadable(table, name);
            }
        }
        return found;
    }

    Dependent view(String name) throws SQLException {
        SyntaxTree tree = SyntaxTree.parse(schema.definition("view", name).orElse(""), Dialect.SQLITE)
                .orElseThrow(() -> unreadable(name, name));
        return new Dependent(Kind.VIEW, name, tree, new Names(tree, schema::columns));
    }

    private static Refusal unreadable(String changed, String dependent) {
        return new Refusal(
                "Changing " + changed, "The driver can't read the definition of " + dependent + ". Drop that first.");
    }

    private List<String> columnsOf(String table, Map<String, List<String>> known) throws SQLException {
        if (!known.containsKey(table)) {
            known.put(table, schema.columns(table));
        }
        return known.getOrDefault(table, List.of());
    }

    /** Returns the objects of one kind that read a column. */
    List<Dependent> of(String table, String column, Kind kind) throws SQLException {
        List<Dependent> found = new ArrayList<>();
        for (Dependent dependent : of(table, kind)) {
            if (dependent.reads(table, column)) {
                found.add(dependent);
            }
        }
        return found;
    }

    /** Whether a view, and each view on it, only selects a column or sorts by it, so that its SQL suits any type. */
    boolean onlySelects(Dependent view, String column) throws SQLException {
        SyntaxTree tree = view.tree;
        if (tree.all(Syntax.Select.class).size() != 1
                || tree.all(Syntax.Query.class).size() != 1
                || tree.all(Syntax.Join.class).stream()
                        .anyMatch(join -> join.isNatural() || !join.using().isEmpty())) {
            return false;
        }
        Set<Span> selected = tree.all(Syntax.Item.class).stream()
                .map(item -> item.value().span())
                .collect(Collectors.toSet());
        Set<String> labels = new HashSet<>(Set.of(SqlNames.upper(column)));
        for (Names.Column result : view.names.columns(tree.root())) {
            for (Names.Origin origin : result.origins()) {
                if (comesFrom(origin, column)) {
                    labels.add(SqlNames.upper(result.name()));
                }
            }
        }
        if (tree.all(Reference.class).stream()
                .anyMatch(name -> labels.contains(name.name().key()) && !selected.contains(name.span()))) {
            return false;
        }
        for (String label : labels) {
            for (Dependent further : of(view.name, label, Kind.VIEW)) {
                if (!SqlNames.same(further.name, view.name) && !onlySelects(further, label)) {
                    return false;
                }
            }
        }
        return true;
    }

    private static boolean comesFrom(Names.Origin origin, String column) {
        return switch (origin) {
            case Names.Selected selected -> uses(selected.value(), column);
            case Names.Stored stored -> SqlNames.same(stored.column(), column);
        };
    }

    /** Returns the expression of a CHECK or a generated column; empty for other constraints. */
    static Optional<SyntaxTree> expressionOf(Constraint constraint) throws SQLException {
        if (!constraint.kind().matches("CHECK|GENERATED|AS")) {
            return Optional.empty();
        }
        Cursor words = new Cursor(constraint.sql());
        words.until("(");
        return Optional.of(SyntaxTree.parseDefinition(words.group().rest(), Dialect.SQLITE)
                .orElseThrow(() -> new Refusal(constraint.sql(), "The driver can't read it. Drop it first.")));
    }

    /** Whether a constraint lists a column of its table, or computes with it. */
    static boolean uses(Constraint constraint, String column) throws SQLException {
        Optional<SyntaxTree> expression = expressionOf(constraint);
        if (expression.isPresent()) {
            return uses(expression.get().root(), column);
        }
        return constraint.kind().matches("PRIMARY|UNIQUE|FOREIGN")
                && constraint.columns().stream().anyMatch(listed -> SqlNames.same(listed, column));
    }

    /** For a part of a table's definition or of an index, where each name is a column of that table. */
    static boolean uses(Syntax expression, String column) {
        return expression.all(Reference.class).stream()
                .anyMatch(reference -> reference.name().is(column));
    }

    /** Drops views and the views on them, if CASCADE allows it. */
    void dropViews(List<Dependent> views, String dropped, boolean cascades) throws SQLException {
        for (Dependent view : views) {
            checkCascades(cascades, view.description(), dropped);
            List<Dependent> further = of(view.name, Kind.VIEW);
            schema.run("DROP VIEW IF EXISTS " + quote(view.name));
            dropViews(further, view.name, true);
        }
    }

    void dropIndexes(String table, String column) throws SQLException {
        for (Dependent index : of(table, column, Kind.INDEX)) {
            schema.run("DROP INDEX " + quote(index.name));
        }
    }

    /** Fails if a view on a table or view can no longer run. SQLite would find out only with its next query. */
    void checkViewsOf(String table) throws SQLException {
        for (Dependent view : of(table, Kind.VIEW)) {
            schema.rows("SELECT * FROM " + quote(view.name) + " LIMIT 0");
        }
    }

    static void checkCascades(boolean cascades, String dependent, String object) throws SQLException {
        if (!cascades) {
            throw new SQLException(
                    "Cannot drop " + object + ", because " + dependent
                            + " depends on it. Add CASCADE to drop that too.",
                    "2BP01");
        }
    }

    /** Drops an object, and returns the statements that create it with another definition, and a view's triggers. */
    List<String> dropForNow(Dependent dependent, String definition) throws SQLException {
        List<String> creation = new ArrayList<>(List.of(definition));
        if (dependent.kind == Kind.VIEW) {
            creation.addAll(schema.names(
                    "SELECT sql FROM sqlite_schema WHERE type = 'trigger' AND tbl_name = ? COLLATE NOCASE",
                    dependent.name));
        }
        schema.run("DROP " + dependent.kind + " " + quote(dependent.name));
        return creation;
    }

    /** Returns the tables that have a foreign key to a table, which may be itself. */
    List<String> children(String table) throws SQLException {
        return schema.names("""
                SELECT DISTINCT t.name FROM sqlite_schema t, pragma_foreign_key_list(t.name) k
                WHERE t.type = 'table' AND k."table" = ? COLLATE NOCASE""", table);
    }

    /** Sorts tables so that each comes after those that refer to it, as far as cycles allow. */
    List<String> childrenFirst(List<String> tables) throws SQLException {
        List<String> waiting = new ArrayList<>(tables);
        List<String> sorted = new ArrayList<>();
        while (!waiting.isEmpty()) {
            addAfterChildren(waiting.remove(0), waiting, sorted);
        }
        return sorted;
    }

    private void addAfterChildren(String table, List<String> waiting, List<String> sorted) throws SQLException {
        for (String child : children(table)) {
            if (waiting.removeIf(other -> SqlNames.same(other, child))) {
                addAfterChildren(child, waiting, sorted);
            }
        }
        sorted.add(table);
    }
}
