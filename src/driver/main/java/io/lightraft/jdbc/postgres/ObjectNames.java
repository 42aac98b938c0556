package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.text.CreateTable;
import io.lightraft.jdbc.text.CreateTable.Column;
import io.lightraft.jdbc.text.CreateTable.Constraint;
import io.lightraft.jdbc.text.SqlNames;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;

/** The names that PostgreSQL gives to constraints, indexes and sequences. Later migrations drop them by these. */
final class ObjectNames {

    private static final int MAX_LENGTH = 63;

    /** Tells whether a name is in use. */
    interface Taken {
        boolean test(String name) throws SQLException;
    }

    private ObjectNames() {}

    /** Joins the parts. While the name is too long, the longer of the first two is cut. */
    static String of(String table, String columns, String suffix) {
        int room = MAX_LENGTH - suffix.length() - (columns.isEmpty() ? 1 : 2);
        int first = table.length();
        int second = columns.length();
        while (first + second > room) {
            if (first > second) {
                first--;
            } else {
                second--;
            }
        }
        String middle = columns.isEmpty() ? "" : columns.substring(0, second) + "_";
        return (table.substring(0, first) + "_" + middle + suffix).toLowerCase(Locale.ROOT);
    }

    /** Numbers the suffix until the name is free. */
    static String unused(String table, String columns, String suffix, Taken taken) throws SQLException {
        String name = of(table, columns, suffix);
        for (int number = 1; taken.test(name); number++) {
            name = of(table, columns, suffix + number);
        }
        return name;
    }

    /**
     * Names the keys and checks that have no name.
     *
     * @param elsewhere whether another table has a constraint of that name
     */
    static void assign(String name, CreateTable table, Taken elsewhere) throws SQLException {
        Taken taken = wanted -> table.allConstraints().stream().anyMatch(other -> SqlNames.same(other.name(), wanted))
                || elsewhere.test(wanted);
        for (Column column : table.columns()) {
            assign(name, table, column.constraints(), List.of(column.name()), taken);
        }
        assign(name, table, table.constraints(), List.of(), taken);
    }

    private static void assign(
            String name, CreateTable table, List<Constraint> constraints, List<String> owner, Taken taken)
            throws SQLException {
        for (int i = 0; i < constraints.size(); i++) {
            Constraint constraint = constraints.get(i);
            if (constraint.name().isEmpty() && constraint.kind().matches("PRIMARY|UNIQUE|FOREIGN|REFERENCES|CHECK")) {
                String given = switch (constraint.kind()) {
                    case "PRIMARY" -> unused(name, "", "pkey", taken);
                    case "CHECK" -> unused(name, checkedColumn(table, constraint), "check", taken);
                    default ->
                        unused(
                                name,
                                String.join("_", owner.isEmpty() ? constraint.columns() : owner),
                                constraint.isForeignKey() ? "fkey" : "key",
                                taken);
                };
                constraints.set(i, constraint.named(given));
            }
        }
    }

    /** A check is named after its column only if it uses no other. */
    private static String checkedColumn(CreateTable table, Constraint check) {
        List<String> used =
                table.columns().stream().map(Column::name).filter(check::covers).toList();
        return used.size() == 1 ? used.get(0) : "";
    }
}
