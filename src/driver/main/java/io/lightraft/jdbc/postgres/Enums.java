package io.lightraft.jdbc.postgres;

import static io.lightraft.jdbc.keys.RebuildScript.literal;
import static io.lightraft.jdbc.text.SqlNames.quote;

import io.lightraft.jdbc.postgres.Dependents.Dependent;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Syntax.Create.Kind;
import io.lightraft.jdbc.text.CreateTable.Column;
import io.lightraft.jdbc.text.CreateTable.Constraint;
import io.lightraft.jdbc.text.SqlNames;
import io.lightraft.jdbc.text.TableColumn;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Keeps each enum type as a view of its labels. A column of that type is text, with a CHECK that lists them. */
final class Enums {

    static final String LABEL = "enum_label";

    /** Between the column and the type, in the name of a column's CHECK. */
    private static final String FITS = " fits ENUM ";

    private final Tables tables;
    private final Schema schema;

    Enums(Tables tables) {
        this.tables = tables;
        schema = tables.schema;
    }

    static boolean isEnum(List<TableColumn> columns) {
        return columns.size() == 1 && columns.get(0).name().equals(LABEL);
    }

    Optional<DataType> find(String name) throws SQLException {
        boolean exists = schema.columns(name).equals(List.of(LABEL));
        return exists ? Optional.of(DataType.ofEnum(name, labels(name))) : Optional.empty();
    }

    private List<String> labels(String name) throws SQLException {
        return schema.names("SELECT " + LABEL + " FROM " + quote(name));
    }

    private void require(String name) throws SQLException {
        if (find(name).isEmpty()) {
            throw Schema.invalid("no such enum type: " + name);
        }
    }

    /** @param comment see {@link SearchPath#commentFor} */
    void create(String name, String comment, List<String> labels) throws SQLException {
        if (Set.copyOf(labels).size() < labels.size()) {
            throw Schema.invalid("The enum " + name + " would have a label twice.");
        }
        String rows = labels.stream().map(label -> "(" + literal(label) + ")").collect(Collectors.joining(", "));
        schema.run("CREATE VIEW " + quote(name) + comment + "(" + LABEL + ") AS "
                + (labels.isEmpty() ? "SELECT NULL WHERE 0" : "VALUES " + rows));
    }

    void drop(String name) throws SQLException {
        require(name);
        List<String> users = users(name);
        if (!users.isEmpty()) {
            throw Schema.invalid("The table " + users.get(0) + " uses the type " + name
                    + ". Drop its columns of that type, or change their type, first.");
        }
        schema.run("DROP VIEW " + quote(name));
    }

    void alter(String name, Cursor action) throws SQLException {
        require(name);
        List<String> labels = new ArrayList<>(labels(name));
        if (action.accept("ADD VALUE")) {
            boolean ifMissing = action.accept("IF NOT EXISTS");
            String label = action.word();
            if (!ifMissing || !labels.contains(label)) {
                labels.add(positionOfLabel(name, labels, action), label);
                addLabel(name, labels);
            }
        } else if (action.accept("RENAME VALUE")) {
            String old = action.word();
            action.expect("TO");
            String label = action.word();
            if (!labels.contains(old)) {
                throw Schema.invalid("The enum " + name + " has no label " + literal(old) + ".");
            } else if (labels.contains(label)) {
                throw Schema.invalid("The enum " + name + " has the label " + literal(label) + " already.");
            }
            labels.set(labels.indexOf(old), label);
            renameLabel(new RenamedLabel(schema, name, old, label), labels);
        } else if (action.accept("RENAME TO")) {
            replace(name, action.word(), labels, Optional.empty());
        } else {
            throw action.refusal("Add or rename a label, or rename the type.");
        }
    }

    private static int positionOfLabel(String name, List<String> labels, Cursor place) throws SQLException {
        boolean isAfter = place.sees("AFTER");
        if (!place.accept("BEFORE", "AFTER")) {
            return labels.size();
        }
        String neighbor = place.word();
        if (!labels.contains(neighbor)) {
            throw Schema.invalid("The enum " + name + " has no label " + literal(neighbor) + ".");
        }
        return labels.indexOf(neighbor) + (isAfter ? 1 : 0);
    }

    private void addLabel(String name, List<String> labels) throws SQLException {
        List<String> users = users(name);
        tables.lock(users);
        replaceView(name, name, labels);
        for (String user : users) {
            PendingChange change = new PendingChange(tables, tables.edit(user));
            for (Column column : change.edit.table.columns()) {
                if (hasType(column, name)) {
                    change.widen(column, DataType.ofEnum(name, labels));
                }
            }
            change.apply();
        }
    }

    private void replaceView(String name, String newName, List<String> labels) throws SQLException {
        String comment = SearchPath.commentOf(schema.definition("view", name).orElse(""));
        schema.run("DROP VIEW " + quote(name));
        create(newName, comment, labels);
    }

    /** Renames it in the rows, and in all that depends on them. */
    private void renameLabel(RenamedLabel label, List<String> labels) throws SQLException {
        checkArrays(label.oldLabel());
        Map<String, Dependent> dependents = new LinkedHashMap<>();
        for (String table : users(label.type())) {
            addDependents(table, dependents);
        }
        String casting = "SELECT name FROM sqlite_schema WHERE type = 'view' AND instr(sql, ?) AND instr(sql, ?)";
        for (String view : schema.names(casting, RenamedLabel.CASTS_TO_ENUM, literal(label.oldLabel()))) {
            Dependent dependent = tables.dependents.view(view);
            addDependents(view, dependents);
            dependents.putIfAbsent(dependent.description(), dependent);
        }
        Map<String, String> definitions = new LinkedHashMap<>();
        for (Map.Entry<String, Dependent> entry : dependents.entrySet()) {
            Dependent dependent = entry.getValue();
            String renamed = label.renameIn(dependent.tree(), dependent.names(), dependent.description());
            if (!renamed.equals(dependent.tree().sql())) {
                definitions.put(entry.getKey(), renamed);
            }
        }
        List<String> creation = new ArrayList<>();
        for (Map.Entry<String, Dependent> entry : dependents.entrySet()) {
            String renamed = definitions.get(entry.getKey());
            if (renamed != null) {
                creation.addAll(0, tables.dependents.dropForNow(entry.getValue(), renamed));
            }
        }
        replace(label.type(), label.type(), labels, Optional.of(label));
        schema.runAll(creation);
    }

    /** Adds them by their descriptions. A view comes after what depends on it. */
    private void addDependents(String table, Map<String, Dependent> found) throws SQLException {
        for (Kind kind : List.of(Kind.INDEX, Kind.TRIGGER, Kind.VIEW)) {
            for (Dependent dependent : tables.dependents.of(table, kind)) {
                if (kind == Kind.VIEW && !found.containsKey(dependent.description())) {
                    addDependents(dependent.name(), found);
                }
                found.putIfAbsent(dependent.description(), dependent);
            }
        }
    }

    /** An array doesn't record the type of its elements. */
    private void checkArrays(String label) throws SQLException {
        for (String table : schema.tablesWith(DataType.ARRAY.declared())) {
            for (Column column : schema.table(table).columns()) {
                String query = "SELECT 1 FROM %s t, json_each(t.%s) e WHERE e.value = ? LIMIT 1"
                        .formatted(quote(table), quote(column.name()));
                if (column.type().equals(DataType.ARRAY.declared())
                        && !schema.rows(query, label).isEmpty()) {
                    throw new Refusal(
                            "Renaming the label " + literal(label),
                            "The array " + table + "." + column.name() + " may have this label. Update it first.");
                }
            }
        }
    }

    private void replace(String name, String newName, List<String> labels, Optional<RenamedLabel> renamed)
            throws SQLException {
        List<String> users = new ArrayList<>(tables.dependents.childrenFirst(users(name)));
        Collections.reverse(users); // a child's new label must be in its parent
        tables.lock(users);
        replaceView(name, newName, labels);
        for (String user : users) {
            TableEdit edit = tables.edit(user);
            for (Column column : edit.table.columns()) {
                if (column.constraints().removeIf(check -> isLimitOf(name, check))) {
                    DataType.ofEnum(newName, labels).check(column.name()).ifPresent(column::add);
                    renamed.ifPresent(label -> edit.conversions.put(column.name(), rename(column, label)));
                }
            }
            if (renamed.isPresent()) {
                edit.rewriteExpressions(expression -> renamed.get()
                        .renameIn(
                                expression,
                                new Names(expression, schema::columns, Optional.of(user)),
                                "a constraint of " + user));
            }
            tables.rebuild(edit);
        }
    }

    /** Renames a label in a column's default, and returns the SQL that renames it in a row. */
    private static String rename(Column column, RenamedLabel label) {
        String old = literal(label.oldLabel());
        if (column.defaultValue().replaceAll("^\\(+|(?<!\\))\\)++$", "").equals(old)) {
            column.remove("DEFAULT");
            column.add("DEFAULT " + literal(label.newLabel()));
        }
        return "iif(%1$s = %2$s, %3$s, %1$s)".formatted(quote(column.name()), old, literal(label.newLabel()));
    }

    /** Returns the name of a column's enum. */
    static Optional<String> typeOf(Column column) {
        return column.constraints().stream()
                .map(Constraint::name)
                .filter(name -> name.contains(FITS))
                .map(name -> name.substring(name.lastIndexOf(FITS) + FITS.length()))
                .findFirst();
    }

    static boolean hasType(Column column, String name) {
        return column.constraints().stream().anyMatch(check -> isLimitOf(name, check));
    }

    private List<String> users(String name) throws SQLException {
        return schema.tablesWith(FITS + quote(name).substring(1));
    }

    private static boolean isLimitOf(String name, Constraint check) {
        return SqlNames.upper(check.name()).endsWith(SqlNames.upper(FITS + name));
    }
}
