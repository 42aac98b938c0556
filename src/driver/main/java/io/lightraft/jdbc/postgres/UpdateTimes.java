package io.lightraft.jdbc.postgres;

import static io.lightraft.jdbc.text.SqlNames.quote;

import io.lightraft.jdbc.text.CreateTable;
import io.lightraft.jdbc.text.CreateTable.Column;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** H2's ON UPDATE CURRENT_TIMESTAMP. A CHECK that is always true marks the column, and one trigger per table sets it. */
final class UpdateTimes {

    private static final String NAME = "set on update";
    private static final String[] CLAUSES = {"ON UPDATE CURRENT_TIMESTAMP", "ON UPDATE LOCALTIMESTAMP", "ON UPDATE NOW"
    };

    private UpdateTimes() {}

    /** Returns a column that has the mark in place of the clause. */
    static Column marked(Column written) throws SQLException {
        Cursor words = new Cursor(written.sql());
        String before = words.until(CLAUSES);
        if (!words.accept(CLAUSES)) {
            return written;
        } else if (words.sees("(")) {
            words.group();
        }
        return Column.of(before + " " + words.rest() + " CONSTRAINT " + quote(NAME) + " CHECK (TRUE)");
    }

    static boolean isMarked(Column column) {
        return column.constraints().stream().anyMatch(check -> check.name().equals(NAME));
    }

    static void dropTrigger(Schema schema, String table) throws SQLException {
        schema.run("DROP TRIGGER IF EXISTS " + quote(NAME + " of " + table));
    }

    /** The trigger lists all columns, since H2 keeps the time if an UPDATE changes nothing. */
    static void createTrigger(Tables tables, String name) throws SQLException {
        List<String> changes = new ArrayList<>(List.of("FALSE"));
        List<String> assignments = new ArrayList<>();
        for (Column column :
                tables.schema.findTable(name).map(CreateTable::columns).orElse(List.of())) {
            String quoted = quote(column.name());
            if (isMarked(column)) {
                String now = tables.castsOfDefaults()
                        .assign(tables.defaultValue("CURRENT_TIMESTAMP"), DataType.ofStored(column));
                assignments.add("%1$s = iif(new.%1$s IS old.%1$s, %2$s, %1$s)".formatted(quoted, now));
            }
            // Filling a serial column is part of its INSERT.
            String filled = Sequences.of(column).isPresent() ? " AND typeof(old.%1$s) <> 'text'" : "";
            changes.add(("new.%1$s IS NOT old.%1$s COLLATE BINARY" + filled).formatted(quoted));
        }
        if (!assignments.isEmpty()) {
            tables.schema.run(
                    "CREATE TRIGGER %s AFTER UPDATE ON %s WHEN %s BEGIN UPDATE %2$s SET %s WHERE _rowid_ = new._rowid_; END"
                            .formatted(
                                    quote(NAME + " of " + name),
                                    quote(name),
                                    String.join(" OR ", changes),
                                    String.join(", ", assignments)));
        }
    }
}
