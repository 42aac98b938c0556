package io.lightraft.jdbc.postgres;

import static io.lightraft.jdbc.text.SqlNames.quote;

import io.lightraft.jdbc.keys.RebuildScript;
import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.text.ColumnReferences;
import io.lightraft.jdbc.text.CreateTable;
import io.lightraft.jdbc.text.CreateTable.Column;
import io.lightraft.jdbc.text.CreateTable.Constraint;
import io.lightraft.jdbc.text.SqlNames;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Runs the actions of ALTER TABLE, one after the other. It rebuilds the table for those that SQLite lacks. */
final class AlterTable {

    private static final String[] CONSTRAINTS = {"CONSTRAINT", "PRIMARY KEY", "UNIQUE", "CHECK", "FOREIGN KEY"};

    /** These change only how PostgreSQL stores or plans, or who may do what. */
    private static final String[] WITHOUT_EFFECT = {
        "OWNER TO",
        "CLUSTER ON",
        "SET WITHOUT",
        "SET TABLESPACE",
        "SET (",
        "RESET (",
        "SET LOGGED",
        "SET UNLOGGED",
        "REPLICA IDENTITY",
        "VALIDATE CONSTRAINT",
        "SET STATISTICS",
        "SET STORAGE",
        "SET COMPRESSION"
    };

    private final Tables tables;
    private final Schema schema;
    private final String name;

    AlterTable(Tables tables, String name) {
        this.tables = tables;
        this.name = name;
        schema = tables.schema;
    }

    void run(Cursor actions) throws SQLException {
        for (Cursor action : actions.items()) {
            if (action.accept("ADD")) {
                add(action);
            } else if (action.accept("DROP CONSTRAINT")) {
                dropConstraint(action);
            } else if (action.accept("DROP PRIMARY KEY")) { // H2's
                dropConstraint(key -> key.kind().equals("PRIMARY"), "primary key", false);
            } else if (action.accept("DROP COLUMN", "DROP")) {
                dropColumn(action);
            } else if (action.accept("ALTER COLUMN", "ALTER")) {
                alterColumn(action.word(), action);
            } else if (action.accept("RENAME")) {
                rename(action);
            } else if (!action.sees(WITHOUT_EFFECT)) {
                throw action.refusal("Write ADD, DROP, ALTER COLUMN or RENAME.");
            }
        }
    }

    private void alter(String action) throws SQLException {
        schema.run("ALTER TABLE " + quote(name) + " " + action);
    }

    private void add(Cursor action) throws SQLException {
        if (action.sees("(")) { // H2's list
            for (Cursor item : action.group().items()) {
                add(item);
            }
            action.expectEnd();
        } else if (action.sees(CONSTRAINTS)) {
            addConstraint(Constraint.of(action.rest()));
        } else {
            action.accept("COLUMN");
            boolean ifMissing = action.accept("IF NOT EXISTS");
            addColumn(Column.of(action.rest()), ifMissing);
        }
    }

    private void addConstraint(Constraint written) throws SQLException {
        TableEdit edit = tables.edit(name);
        if (!written.name().isEmpty() && edit.table.allConstraints().stream().anyMatch(named(written.name()))) {
            throw Schema.invalid("The table " + name + " has a constraint " + written.name() + " already.");
        }
        Constraint constraint = Constraint.of(edit.translate(written));
        requireParent(constraint);
        edit.table.constraints().add(constraint);
        if (constraint.kind().equals("PRIMARY")) {
            edit.completeKey();
        }
        tables.rebuild(edit);
    }

    /** SQLite wouldn't check that it exists. */
    private void requireParent(Constraint constraint) throws SQLException {
        if (constraint.isForeignKey()) {
            schema.table(constraint.parent());
        }
    }

    private static Predicate<Constraint> named(String wanted) {
        return constraint -> SqlNames.same(constraint.name(), wanted);
    }

    private void addColumn(Column written, boolean ifMissing) throws SQLException {
        TableEdit edit = tables.edit(name);
        if (ifMissing && edit.table.findColumn(written.name()).isPresent()) {
            return;
        }
        edit.table.columns().add(written);
        Column column = edit.translate(written);
        for (Constraint constraint : column.constraints()) {
            requireParent(constraint);
        }
        Optional<String> sequence = Sequences.of(column);
        if (sequence.isPresent()) {
            edit.conversions.put(column.name(), tables.sequences.numberRows(sequence.get(), name));
        }
        if (column.has("PRIMARY")) {
            edit.completeKey();
        }
        ObjectNames.assign(name, edit.table);
        if (sequence.isPresent() || needsRebuild(column)) {
            tables.rebuild(edit);
        } else {
            alter("ADD COLUMN " + column.sql());
        }
    }

    /** SQLite's ADD COLUMN refuses these, at least if the table has rows. */
    private static boolean needsRebuild(Column column) {
        return column.has("PRIMARY")
                || column.has("UNIQUE")
                || column.isGenerated()
                || column.defaultValue().startsWith("(")
                || (column.has("REFERENCES") && column.has("DEFAULT"));
    }

    private static boolean cascades(Cursor action) throws SQLException {
        boolean cascades = action.accept("CASCADE");
        action.accept("RESTRICT");
        action.expectEnd();
        return cascades;
    }

    private void dropConstraint(Cursor action) throws SQLException {
        boolean ifExists = action.accept("IF EXISTS");
        String constraint = action.word();
        boolean cascades = cascades(action);
        boolean isDeclared = tables.edit(name).table.allConstraints().stream().anyMatch(named(constraint));
        // Hibernate, and Liquibase without this option, make an index for a unique constraint.
        if (!isDeclared && schema.indexes(name).stream().anyMatch(index -> SqlNames.same(index, constraint))) {
            schema.run("DROP INDEX " + quote(constraint));
            schema.run(RebuildScript.checkReferencesTo(name));
        } else if (isDeclared || !ifExists) {
            dropConstraint(named(constraint), "constraint " + constraint, cascades);
        }
    }

    private void dropConstraint(Predicate<Constraint> which, String description, boolean cascades) throws SQLException {
        CreateTable table = tables.edit(name).table;
        Constraint constraint = table.allConstraints().stream()
                .filter(which)
                .findFirst()
                .orElseThrow(() -> Schema.invalid("The table " + name + " has no " + description + "."));
        if (constraint.kind().matches("PRIMARY|UNIQUE")) {
            Set<String> key = upper(table.columnsOf(constraint));
            dropReferences(key::equals, constraint.name(), cascades);
        }
        tables.rebuild(name, edit -> edit.table.remove(which));
    }

    /** Drops the foreign keys to this table whose referenced columns, in upper case, match. */
    private void dropReferences(Predicate<Set<String>> which, String dropped, boolean cascades) throws SQLException {
        List<String> primaryKey =
                schema.table(name).primaryKey().stream().map(Column::name).toList();
        for (String child : schema.children(name)) {
            TableEdit edit = tables.edit(child);
            if (edit.table.remove(key -> key.references(name)
                    && which.test(upper(key.parentColumns().isEmpty() ? primaryKey : key.parentColumns())))) {
                Tables.checkCascades(cascades, "a foreign key of " + child, dropped);
                tables.rebuild(edit);
            }
        }
    }

    private static Set<String> upper(List<String> names) {
        return names.stream().map(SqlNames::upper).collect(Collectors.toSet());
    }

    /** A column takes its indexes and constraints with it. SQLite would refuse. */
    private void dropColumn(Cursor action) throws SQLException {
        boolean ifExists = action.accept("IF EXISTS");
        String dropped = action.word();
        boolean cascades = cascades(action);
        if (ifExists && schema.table(name).findColumn(dropped).isEmpty()) {
            return;
        }
        dropReferences(key -> key.contains(SqlNames.upper(dropped)), dropped, cascades);
        tables.dropViews(name, view -> cascades && CreateTable.mentions(view, dropped), cascades);
        for (String index : schema.indexes(name)) {
            if (ColumnReferences.inIndex(schema.definition("index", index).orElseThrow(), dropped)) {
                schema.run("DROP INDEX " + quote(index));
            }
        }
        TableEdit edit = tables.edit(name);
        Column column = edit.column(dropped);
        Optional<String> sequence = Sequences.of(column);
        boolean isKey = column.has("PRIMARY") || column.has("UNIQUE");
        column.constraints().clear();
        if (edit.table.remove(other -> other.kind().matches("PRIMARY|UNIQUE|CHECK|FOREIGN") && other.covers(dropped))
                || isKey
                || sequence.isPresent()) {
            tables.rebuild(edit);
        }
        alter("DROP COLUMN " + quote(dropped));
        if (sequence.isPresent()) {
            tables.sequences.release(sequence.get());
        }
    }

    private void alterColumn(String columnName, Cursor action) throws SQLException {
        TableEdit edit = tables.edit(name);
        Column column = edit.column(columnName);
        if (action.accept("SET NOT NULL")) {
            alter("ALTER COLUMN " + quote(columnName) + " SET NOT NULL");
        } else if (action.accept("DROP NOT NULL", "SET NULL")) {
            if (edit.table.primaryKey().contains(column)) {
                throw Schema.invalid("The column " + columnName + " is in the primary key, which can't be NULL.");
            }
            alter("ALTER COLUMN " + quote(columnName) + " DROP NOT NULL");
        } else if (action.accept("SET DEFAULT")) {
            setDefault(edit, column, action.rest());
        } else if (action.accept("DROP DEFAULT")) {
            setDefault(edit, column, "NULL");
        } else if (action.accept("DROP IDENTITY IF EXISTS", "DROP IDENTITY")) {
            dropIdentity(edit, column);
        } else if (action.sees("ADD GENERATED")) {
            edit.makeIdentity(column, action);
            completeKey(edit, column);
            tables.rebuild(edit);
        } else if (action.sees("RESTART", "SET INCREMENT", "SET START")) {
            action.accept("SET");
            tables.sequences.alter(sequenceOf(column), action);
        } else if (action.accept("RENAME TO")) { // H2's
            renameColumn(columnName, action.word());
        } else if (action.sees(WITHOUT_EFFECT) || action.sees("SET GENERATED")) {
            action.rest();
        } else if (action.accept("SET DATA TYPE", "TYPE") || !action.sees("SET", "DROP")) { // H2 needs no TYPE
            changeType(edit, column, action);
        }
        action.expectEnd();
    }

    private String sequenceOf(Column column) throws SQLException {
        return Sequences.of(column)
                .orElseThrow(() -> Schema.invalid("The column " + name + "." + column.name() + " has no sequence."));
    }

    private static void completeKey(TableEdit edit, Column changed) throws SQLException {
        if (edit.table.primaryKey().contains(changed)) {
            edit.completeKey();
        }
    }

    private void setDefault(TableEdit edit, Column column, String value) throws SQLException {
        edit.stopGenerating(column);
        edit.setDefault(column, DataType.of(column.type()), value);
        completeKey(edit, column);
        tables.rebuild(edit);
    }

    private void dropIdentity(TableEdit edit, Column column) throws SQLException {
        Optional<String> sequence = Sequences.of(column);
        if (sequence.isPresent()) {
            setDefault(edit, column, "NULL");
            tables.sequences.release(sequence.get());
        }
    }

    private void changeType(TableEdit edit, Column column, Cursor action) throws SQLException {
        DataType type = tables.typeNamed(action.until("COLLATE", "USING", "NOT NULL", "NULL", "DEFAULT"));
        String collation = tables.expression(action.sees("COLLATE") ? action.until("USING") : "", edit.table)
                .sql();
        Value old = tables.expression(action.accept("USING") ? action.rest() : quote(column.name()), edit.table);
        edit.conversions.put(column.name(), tables.casts.convert(old, type));
        boolean staysRowid = edit.table.isRowid(column) && type.is(Kind.INTEGER); // which has 64 bits
        if (!staysRowid) {
            edit.stopGenerating(column);
            String value = column.defaultValue();
            edit.setType(column, type);
            if (column.has("DEFAULT")) {
                edit.setDefault(column, type, value);
            }
            completeKey(edit, column);
        }
        if (!collation.isBlank()) {
            column.add(collation);
        }
        if (action.accept("DEFAULT")) { // H2 repeats the column's definition
            edit.setDefault(column, type, action.until("NOT NULL"));
        }
        if (action.accept("NOT NULL")) {
            TableEdit.requireValue(column);
        } else if (action.accept("NULL")) {
            column.remove("NOT");
        }
        tables.rebuild(edit);
    }

    private void rename(Cursor action) throws SQLException {
        if (action.accept("TO")) {
            renameTable(action.word());
        } else {
            boolean isConstraint = action.accept("CONSTRAINT");
            action.accept("COLUMN");
            String old = action.word();
            action.expect("TO");
            if (isConstraint) {
                renameConstraint(old, action.word());
            } else {
                renameColumn(old, action.word());
            }
        }
        action.expectEnd();
    }

    private void renameTable(String newName) throws SQLException {
        alter("RENAME TO " + quote(newName));
        for (String sequence : schema.findTable(newName).map(Sequences::of).orElse(List.of())) {
            tables.sequences.connect(sequence);
        }
    }

    private void renameColumn(String old, String newName) throws SQLException {
        alter("RENAME COLUMN " + quote(old) + " TO " + quote(newName));
    }

    private void renameConstraint(String old, String newName) throws SQLException {
        TableEdit edit = tables.edit(name);
        if (edit.table.allConstraints().stream().noneMatch(named(old))) {
            throw Schema.invalid("The table " + name + " has no constraint " + old + ".");
        }
        UnaryOperator<Constraint> renaming =
                constraint -> named(old).test(constraint) ? constraint.named(newName) : constraint;
        edit.table.constraints().replaceAll(renaming);
        edit.table.columns().forEach(column -> column.constraints().replaceAll(renaming));
        tables.rebuild(edit);
    }
}
