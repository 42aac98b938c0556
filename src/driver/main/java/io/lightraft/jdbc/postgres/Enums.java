package io.lightraft.jdbc.postgres;

import static io.lightraft.jdbc.keys.RebuildScript.literal;
import static io.lightraft.jdbc.text.SqlNames.quote;

import io.lightraft.jdbc.text.CreateTable;
import io.lightraft.jdbc.text.CreateTable.Column;
import io.lightraft.jdbc.text.CreateTable.Constraint;
import io.lightraft.jdbc.text.SqlNames;
import io.lightraft.jdbc.text.TableColumn;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Keeps each enum type as a view of its labels. A column of that type is text, with a CHECK that lists them. */
final class Enums {

    private static final String LABEL = "enum_label";

    private final Schema schema;

    Enums(Schema schema) {
        this.schema = schema;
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

    void create(String name, List<String> labels) throws SQLException {
        if (Set.copyOf(labels).size() < labels.size()) {
            throw Schema.invalid("The enum " + name + " would have a label twice.");
        }
        String rows = labels.stream().map(label -> "(" + literal(label) + ")").collect(Collectors.joining(", "));
        schema.run("CREATE VIEW " + quote(name) + "(" + LABEL + ") AS "
                + (labels.isEmpty() ? "SELECT NULL WHERE 0" : "VALUES " + rows));
    }

    void drop(String name) throws SQLException {
        require(name);
        List<String> tables = users(name);
        if (!tables.isEmpty()) {
            throw Schema.invalid("The table " + tables.get(0) + " uses the type " + name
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
                labels.add(label); // BEFORE and AFTER mean nothing, since labels are sorted as text
                replace(name, name, labels, Map.of());
            }
        } else if (action.accept("RENAME VALUE")) {
            String old = action.word();
            action.expect("TO");
            String label = action.word();
            if (!labels.contains(old)) {
                throw Schema.invalid("The enum " + name + " has no label " + literal(old) + ".");
            }
            labels.set(labels.indexOf(old), label);
            replace(name, name, labels, Map.of(literal(old), literal(label)));
        } else if (action.accept("RENAME TO")) {
            replace(name, action.word(), labels, Map.of());
        } else if (!action.sees("OWNER TO")) {
            throw action.refusal("Add or rename a label, or rename the type.");
        }
    }

    /** @param renamed the new literal for each old one */
    private void replace(String name, String newName, List<String> labels, Map<String, String> renamed)
            throws SQLException {
        schema.run("DROP VIEW " + quote(name));
        create(newName, labels);
        for (String user : users(name)) {
            CreateTable table = schema.table(user);
            Map<String, String> conversions = new HashMap<>();
            for (Column column : table.columns()) {
                if (column.constraints().removeIf(check -> isLimitOf(name, check))) {
                    DataType.ofEnum(newName, labels).check(column.name()).ifPresent(column::add);
                    renamed.forEach((old, label) -> conversions.put(column.name(), rename(column, old, label)));
                }
            }
            schema.rebuild(user, table, conversions);
        }
    }

    /** Renames a label in a column's default, and returns the SQL that renames it in a row. */
    private static String rename(Column column, String old, String label) {
        if (column.defaultValue().equals(old)) {
            column.remove("DEFAULT");
            column.add("DEFAULT " + label);
        }
        return "iif(%1$s = %2$s, %3$s, %1$s)".formatted(quote(column.name()), old, label);
    }

    private List<String> users(String name) throws SQLException {
        return schema.tablesWith(" fits ENUM " + quote(name).substring(1));
    }

    private static boolean isLimitOf(String name, Constraint check) {
        return SqlNames.upper(check.name()).endsWith(SqlNames.upper(" fits ENUM " + name));
    }
}
