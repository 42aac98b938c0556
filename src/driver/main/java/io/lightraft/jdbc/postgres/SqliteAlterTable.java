package io.lightraft.jdbc.postgres;

import static io.lightraft.jdbc.text.SqlNames.quote;

import io.lightraft.jdbc.keys.RebuildScript;
import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.text.CreateTable;
import io.lightraft.jdbc.text.CreateTable.Column;
import io.lightraft.jdbc.text.CreateTable.Constraint;
import io.lightraft.jdbc.text.ParsedSql;
import io.lightraft.jdbc.text.SqlNames;
import io.lightraft.jdbc.value.DateTimes;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Predicate;

/**
 * Reads the ALTER TABLE that Liquibase and Hibernate send without {@code compatibility=postgresql-15}, for the same {@link
 * PendingChange} as {@link AlterTable}. Types, defaults and constraints are SQLite's, and are stored as they are written.
 */
public final class SqliteAlterTable {

    /** In an ALTER TABLE, this comment has the driver run it, and not a node. */
    public static final String MAY_REBUILD = "/* may rebuild */";

    private final Tables tables;
    private final String name;
    private final CreateTable table;
    private final PendingChange change;

    private SqliteAlterTable(Tables tables, String name) throws SQLException {
        this.tables = tables;
        this.name = name;
        table = tables.schema.table(name);
        change = new PendingChange(tables, new TableEdit(name, table, tables));
    }

    public static boolean isAskedFor(ParsedSql sql) {
        return sql.firstWord().equals("ALTER") && sql.text().contains("ALTER TABLE " + MAY_REBUILD);
    }

    /** The caller holds the write lock, and rolls back if this fails. */
    public static void run(String sql, Compatibility.Session session, DateTimes dateTimes) throws SQLException {
        Schema schema = new Schema(session);
        Cursor words = new Cursor(sql);
        words.expect("ALTER TABLE");
        String name = words.name();
        if (schema.findTemporaryTable(name).isPresent()) { // it gets only what SQLite can do
            schema.run(sql);
            return;
        }
        Tables tables = new Tables(schema, new Casts(dateTimes), new SearchPath(List.of(), ""), Dialect.SQLITE);
        tables.lock(List.of(name));
        new SqliteAlterTable(tables, name).run(words.items());
    }

    private void run(List<Cursor> actions) throws SQLException {
        for (Cursor action : actions) {
            runOne(action);
            action.expectEnd();
        }
        change.apply();
        if (table.columns().size() < change.before.columns().size()) { // a key may have gone with an index
            tables.schema.run(RebuildScript.checkReferencesTo(name));
        }
    }

    private void runOne(Cursor action) throws SQLException {
        if (action.sees("ADD CONSTRAINT", "ADD PRIMARY KEY", "ADD FOREIGN KEY")) {
            action.expect("ADD");
            addKey(Constraint.of(action.rest()));
        } else if (action.accept("ADD COLUMN", "ADD")) {
            Column column = Column.of(action.rest());
            table.columns().add(column);
            change.added(column);
        } else if (action.accept("DROP COLUMN")) {
            Column column = change.edit.column(action.word());
            change.drop(column);
            tables.dependents.dropIndexes(name, column.name());
        } else if (action.accept("ALTER COLUMN")) {
            alterColumn(change.edit.column(action.word()), action);
        } else {
            action.expect("DROP");
            dropKey(action);
        }
    }

    private void addKey(Constraint key) throws SQLException {
        if (key.isForeignKey()) {
            tables.schema.table(key.parent()); // SQLite wouldn't check that it exists
        } else {
            for (String column : key.columns()) {
                TableEdit.requireValue(change.edit.column(column));
                // An INTEGER key would replace NULL with a new id.
                tables.schema.runAll(RebuildScript.checkNoRows(
                        quote(name) + " WHERE " + quote(column) + " IS NULL",
                        "the primary key of " + name + " must be NOT NULL"));
            }
        }
        table.constraints().add(key);
        change.byCopy();
    }

    /** The kind is part of the action, since keys of several kinds may have one name. */
    private void dropKey(Cursor action) throws SQLException {
        if (action.accept("PRIMARY KEY")) {
            dropKeys(key -> key.kind().equals("PRIMARY"), "primary key");
        } else if (action.accept("REFERENCES")) {
            String parent = action.word();
            dropKeys(key -> key.references(parent), "foreign key to " + parent);
        } else if (action.accept("FOREIGN KEY")) {
            String wanted = action.word();
            Predicate<Constraint> which = key -> key.isForeignKey() && SqlNames.same(key.name(), wanted);
            // Liquibase asks once for each key without a name, and the first time all of them go.
            if (!wanted.isEmpty() || table.allConstraints().stream().anyMatch(which)) {
                dropKeys(which, "foreign key " + wanted);
            }
        } else {
            action.expect("UNIQUE");
            dropUnique(action.word());
        }
    }

    private void dropUnique(String wanted) throws SQLException {
        Indexes indexes = new Indexes(tables);
        if (indexes.isOn(wanted, name)) {
            indexes.drop(wanted);
        } else {
            dropKeys(
                    key -> key.kind().equals("UNIQUE") && SqlNames.same(key.name(), wanted),
                    "unique constraint " + wanted);
        }
    }

    private void dropKeys(Predicate<Constraint> which, String description) throws SQLException {
        if (!table.remove(which)) {
            throw Schema.invalid("The table " + name + " has no " + description + ".");
        }
        change.byCopy();
    }

    private void alterColumn(Column column, Cursor action) throws SQLException {
        if (action.accept("TYPE")) {
            String type = action.rest();
            // An INTEGER key has 64 bits already, and would not be generated under another name.
            boolean staysRowid = table.isRowid(column) && type.matches("(?is).*INT.*");
            change.redeclare(column, staysRowid ? column.type() : type);
        } else if (action.accept("ADD AUTOINCREMENT")) {
            if (!List.of(column).containsAll(table.primaryKey())) {
                throw Schema.invalid("SQLite generates values only for a primary key of one column, which "
                        + column.name() + " is not. Remove autoIncrement, or change the key.");
            }
            table.makeAutoincrement(column);
            change.byCopy();
        } else {
            Column old = Column.of(column.sql());
            column.remove("DEFAULT");
            if (!action.accept("DROP DEFAULT")) {
                action.expect("SET");
                column.add(action.rest());
            }
            change.defaultChanged(old, column);
        }
    }
}
