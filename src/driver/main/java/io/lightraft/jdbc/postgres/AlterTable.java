package io.lightraft.jdbc.postgres;

import static io.lightraft.jdbc.text.SqlNames.quote;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Cast;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Fragment;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Create;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.CreateTable;
import io.lightraft.jdbc.text.CreateTable.Column;
import io.lightraft.jdbc.text.CreateTable.Constraint;
import io.lightraft.jdbc.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the actions of ALTER TABLE in PostgreSQL's order. They edit one definition, and {@link PendingChange} then gets the
 * table there, so each USING sees the row as it was before the statement.
 */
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

    /** The order in which PostgreSQL runs the actions of one statement. */
    private enum Pass {
        DROP,
        CHANGE_TYPE,
        ADD_COLUMN,
        OTHERS
    }

    private record Action(Pass pass, Cursor words) {}

    private final Tables tables;
    private final Schema schema;
    private final Dependents dependents;
    private final String name;

    /** Null while the table is as the actions so far want it. */
    private @Nullable PendingChange pending;

    AlterTable(Tables tables, String name) {
        this.tables = tables;
        this.name = name;
        schema = tables.schema;
        dependents = tables.dependents;
    }

    void run(Cursor words) throws SQLException {
        tables.lock(List.of(name));
        List<String> columns = schema.columns(name);
        List<Action> actions = new ArrayList<>();
        String dropping = "";
        for (Cursor item : words.items()) {
            Cursor rest = item.ahead();
            rest.word();
            // H2 lists further columns after DROP COLUMN.
            Cursor action = rest.isAtEnd() && !dropping.isEmpty() ? new Cursor(dropping + " " + item.rest()) : item;
            dropping = Stream.of("DROP COLUMN IF EXISTS", "DROP COLUMN")
                    .filter(action::sees)
                    .findFirst()
                    .orElse("");
            actions.add(new Action(passOf(action.ahead(), columns), action));
        }
        if (actions.stream().noneMatch(action -> action.words.sees("RENAME"))) { // PostgreSQL takes that only alone
            actions.sort(Comparator.comparing(Action::pass));
        }
        for (Action action : actions) {
            runOne(action.words);
        }
        finish();
    }

    /** An action on a column that the statement adds comes after that. */
    private static Pass passOf(Cursor action, List<String> columns) throws SQLException {
        if (action.accept("ADD")) {
            return action.sees(CONSTRAINTS) ? Pass.OTHERS : Pass.ADD_COLUMN;
        } else if (action.sees("DROP")) {
            return Pass.DROP;
        } else if (!action.accept("ALTER COLUMN", "ALTER") || !upper(columns).contains(SqlNames.upper(action.word()))) {
            return Pass.OTHERS;
        } else if (action.sees("DROP")) {
            return Pass.DROP;
        }
        return action.sees("TYPE", "SET DATA TYPE") ? Pass.CHANGE_TYPE : Pass.OTHERS;
    }

    private void runOne(Cursor action) throws SQLException {
        if (action.accept("ADD")) {
            add(action);
        } else if (action.accept("DROP CONSTRAINT")) {
            dropConstraint(action);
        } else if (action.accept("DROP PRIMARY KEY")) { // H2's
            dropConstraint(key -> key.kind().equals("PRIMARY"), "primary key", false);
        } else if (action.accept("DROP COLUMN", "DROP")) {
            boolean ifExists = action.accept("IF EXISTS");
            String column = action.word();
            boolean cascades = cascades(action);
            if (!ifExists || edit().table.findColumn(column).isPresent()) {
                dropColumn(column, cascades);
            }
        } else if (action.sees("ALTER CONSTRAINT")) {
            throw action.refusal("Drop the constraint, and add it again.");
        } else if (action.accept("ALTER COLUMN", "ALTER")) {
            alterColumn(action.word(), action);
        } else if (action.accept("RENAME")) {
            rename(action);
        } else if (!action.sees(WITHOUT_EFFECT)) {
            throw action.refusal("Write ADD, DROP, ALTER COLUMN or RENAME.");
        }
    }

    private PendingChange change() throws SQLException {
        if (pending == null) {
            pending = new PendingChange(tables, tables.edit(name));
        }
        return pending;
    }

    private TableEdit edit() throws SQLException {
        return change().edit;
    }

    private void finish() throws SQLException {
        if (pending != null) {
            CreateTable before = pending.before;
            pending.apply();
            if (pending.edit.table.columns().stream()
                    .anyMatch(column -> before.findColumn(column.name()).isEmpty())) {
                dependents.checkViewsOf(name);
            }
            pending = null;
        }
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
            Column column = Column.of(action.rest());
            if (edit().table.findColumn(column.name()).isEmpty()) {
                addColumn(column);
            } else if (!ifMissing) {
                throw Schema.invalid("duplicate column name: " + column.name());
            }
        }
    }

    private void addConstraint(Constraint written) throws SQLException {
        TableEdit edit = edit();
        requireFreeName(written.name());
        List<Constraint> constraints = edit.table.constraints();
        Constraint constraint = Constraint.of(edit.translate(written));
        requireParent(constraint);
        constraints.add(constraint);
        if (constraint.kind().equals("PRIMARY")) {
            edit.completeKey();
        }
        tables.nameConstraints(name, edit.table);
        if (constraint.kind().equals("CHECK")) {
            change().constraintInPlace(
                            "ADD " + constraints.get(constraints.size() - 1).sql());
        } else {
            change().byCopy();
        }
    }

    private void requireFreeName(String constraint) throws SQLException {
        if (!constraint.isEmpty() && edit().table.allConstraints().stream().anyMatch(named(constraint))) {
            throw Schema.invalid("The table " + name + " has a constraint " + constraint + " already.");
        }
    }

    /** SQLite wouldn't check that it exists. */
    private void requireParent(Constraint constraint) throws SQLException {
        if (constraint.isForeignKey()) {
            CreateTable own = edit().table;
            DefinitionChecks.requireKey(
                    own,
                    constraint,
                    SqlNames.same(constraint.parent(), name) ? own : schema.table(constraint.parent()));
        }
    }

    private static Predicate<Constraint> named(String wanted) {
        return constraint -> SqlNames.same(constraint.name(), wanted);
    }

    private void addColumn(Column written) throws SQLException {
        if (!written.identity().isEmpty() && change().releasesSequences()) { // it may need the name of one
            finish();
        }
        ViewNames.pin(tables, name, Optional.empty(), written.name());
        TableEdit edit = edit();
        edit.table.columns().add(written);
        Column column = edit.translate(written);
        for (Constraint constraint : column.constraints()) {
            requireParent(constraint);
        }
        if (column.has("PRIMARY")) {
            edit.completeKey();
        }
        tables.nameConstraints(name, edit.table);
        change().added(column);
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
        boolean isDeclared = edit().table.allConstraints().stream().anyMatch(named(constraint));
        Indexes indexes = new Indexes(tables);
        if (!isDeclared && indexes.isConstraint(constraint, name)) {
            indexes.drop(constraint);
        } else if (isDeclared || !ifExists) {
            dropConstraint(named(constraint), "constraint " + constraint, cascades);
        }
    }

    private void dropConstraint(Predicate<Constraint> which, String description, boolean cascades) throws SQLException {
        CreateTable table = edit().table;
        Constraint constraint = table.allConstraints().stream()
                .filter(which)
                .findFirst()
                .orElseThrow(() -> Schema.invalid("The table " + name + " has no " + description + "."));
        Set<String> key = upper(table.columnsOf(constraint));
        table.remove(which);
        if (constraint.kind().matches("PRIMARY|UNIQUE")) {
            boolean hasTwin = table.allConstraints().stream()
                    .anyMatch(other -> other.kind().matches("PRIMARY|UNIQUE")
                            && upper(table.columnsOf(other)).equals(key));
            dropReferences(key::equals, constraint.name(), cascades, hasTwin);
        }
        change().dropped(constraint);
    }

    /**
     * Drops the foreign keys to this table whose referenced columns, in upper case, match.
     *
     * @param hasTwin whether another key has these columns, so that PostgreSQL may have tied them to either
     */
    private void dropReferences(Predicate<Set<String>> which, String dropped, boolean cascades, boolean hasTwin)
            throws SQLException {
        List<String> primaryKey =
                change().before.primaryKey().stream().map(Column::name).toList();
        for (String child : hasTwin && !cascades ? List.<String>of() : dependents.children(name)) {
            boolean isOwn = SqlNames.same(child, name);
            TableEdit edit = isOwn ? edit() : tables.edit(child);
            if (edit.table.remove(key -> key.references(name)
                    && which.test(upper(key.parentColumns().isEmpty() ? primaryKey : key.parentColumns())))) {
                Dependents.checkCascades(cascades, "a foreign key of " + child, dropped);
                if (hasTwin) {
                    throw new Refusal(
                            "Dropping " + dropped + " with CASCADE",
                            "Another key has the same columns. Drop the foreign keys by their names.");
                } else if (isOwn) {
                    change().byCopy();
                } else {
                    tables.rebuild(edit);
                }
            }
        }
    }

    private static Set<String> upper(List<String> names) {
        return names.stream().map(SqlNames::upper).collect(Collectors.toSet());
    }

    /** A column takes its indexes and constraints with it. */
    private void dropColumn(String dropped, boolean cascades) throws SQLException {
        CreateTable table = edit().table;
        Column column = edit().column(dropped);
        for (Column other : List.copyOf(table.columns())) {
            for (Constraint constraint : List.copyOf(other.constraints())) {
                if (constraint.kind().matches("GENERATED|AS") && Dependents.uses(constraint, dropped)) {
                    Dependents.checkCascades(cascades, "the column " + other.name(), dropped);
                    dropColumn(other.name(), true);
                }
            }
        }
        change().drop(column);
        dropReferences(key -> key.contains(SqlNames.upper(dropped)), dropped, cascades, false);
        dependents.dropViews(dependents.of(name, dropped, Create.Kind.VIEW), dropped, cascades);
        dependents.dropIndexes(name, dropped);
    }

    private void alterColumn(String columnName, Cursor action) throws SQLException {
        TableEdit edit = edit();
        Column column = edit.column(columnName);
        if (action.accept("SET NOT NULL")) {
            setNotNull(column);
        } else if (action.accept("DROP NOT NULL", "SET NULL")) {
            dropNotNull(column);
        } else if (action.accept("SET DEFAULT")) {
            setDefault(column, action.rest());
        } else if (action.accept("DROP DEFAULT")) {
            setDefault(column, "NULL");
        } else if (action.accept("DROP IDENTITY IF EXISTS", "DROP IDENTITY")) {
            if (Sequences.of(column).isPresent()) {
                setAlwaysGenerated(column, false);
                change().release(column);
                setDefault(column, "NULL");
            }
        } else if (action.sees("ADD GENERATED")) {
            DefinitionChecks.requireNewIdentity(column);
            edit.makeIdentity(column, action);
            completeKey(column);
            change().byCopy();
        } else if (action.sees("RESTART", "SET INCREMENT", "SET START")) {
            action.accept("SET");
            tables.sequences.alter(sequenceOf(column), action);
        } else if (action.accept("RENAME TO")) { // H2's
            renameColumn(columnName, newColumnName(action));
        } else if (action.sees("SET GENERATED")) {
            sequenceOf(column);
            setAlwaysGenerated(column, action.sees("SET GENERATED ALWAYS"));
            action.accept("SET GENERATED ALWAYS", "SET GENERATED BY DEFAULT");
            if (!action.isAtEnd()) {
                alterColumn(columnName, action);
            }
        } else if (action.sees(WITHOUT_EFFECT)) {
            action.rest();
        } else if (action.accept("SET DATA TYPE", "TYPE") || !action.sees("SET", "DROP")) { // H2 needs no TYPE
            changeType(column.name(), action);
        }
        action.expectEnd();
    }

    private void setAlwaysGenerated(Column column, boolean isAlways) throws SQLException {
        if (TableEdit.setAlwaysGenerated(column, isAlways)) {
            change().byCopy();
        }
    }

    private String sequenceOf(Column column) throws SQLException {
        return Sequences.of(column)
                .orElseThrow(() -> Schema.invalid("The column " + name + "." + column.name() + " has no sequence."));
    }

    private void completeKey(Column changed) throws SQLException {
        if (edit().table.primaryKey().contains(changed)) {
            edit().completeKey();
        }
    }

    private void setNotNull(Column column) throws SQLException {
        TableEdit.requireValue(column);
        change().constraintInPlace("ALTER COLUMN " + quote(column.name()) + " SET NOT NULL");
    }

    private void dropNotNull(Column column) throws SQLException {
        if (edit().table.primaryKey().contains(column)) {
            throw Schema.invalid("The column " + column.name() + " is in the primary key, which can't be NULL.");
        }
        column.remove("NOT");
        change().constraintInPlace("ALTER COLUMN " + quote(column.name()) + " DROP NOT NULL");
    }

    private void setDefault(Column column, String value) throws SQLException {
        Column old = Column.of(column.sql());
        edit().stopGenerating(column);
        edit().setDefault(column, DataType.ofStored(column), value);
        if (Sequences.of(column).isPresent()) {
            completeKey(column);
        }
        change().defaultChanged(old, column);
    }

    private void changeType(String columnName, Cursor action) throws SQLException {
        if (edit().conversions.containsKey(columnName)) { // an earlier action has given it its values
            finish();
        }
        Column column = edit().column(columnName);
        String written = action.until("COLLATE", "USING", "NOT NULL", "NULL", "DEFAULT");
        DataType type = tables.typeNamed(written);
        String collation = action.sees("COLLATE") ? action.until("USING") : "";
        String value = action.accept("USING") ? action.rest() : quote(columnName);
        boolean isCollated = column.has("COLLATE") || !collation.isEmpty();
        if (type.widens(DataType.of(column.type())) && !isCollated && onlyCasts(value, columnName, type)) {
            change().widen(column, type);
        } else if (DataType.of(written).declares(DataType.ofStored(column)) && onlyCasts(value, columnName, type)) {
            declare(column, DataType.of(written));
        } else {
            convert(column, type, collation, value);
        }
        if (action.accept("DEFAULT")) { // H2 repeats the column's definition
            setDefault(column, action.until("NOT NULL"));
        }
        if (action.accept("NOT NULL")) {
            setNotNull(column);
        } else if (action.accept("NULL")) {
            dropNotNull(column);
        }
    }

    /** Records what a timestamp column holds. Its rows stay as they are, unless the type has fewer places. */
    private void declare(Column column, DataType type) throws SQLException {
        change().widen(column, type.unrounded());
        if (type.isWallTime() && column.has("DEFAULT")) {
            Column old = Column.of(column.sql());
            column.remove("DEFAULT");
            column.add("DEFAULT "
                    + Clocks.inLocalDefault(
                            old.defaultValue(), tables.castsOfDefaults().times.zones()));
            change().defaultChanged(old, column);
        }
        if (!type.equals(type.unrounded())) {
            finish();
            convert(edit().column(column.name()), type, "", quote(column.name()));
        }
    }

    /** Whether a USING is the column, or its cast to the new type, which Liquibase always writes. */
    private static boolean onlyCasts(String using, String column, DataType type) throws SQLException {
        List<Syntax> parts = SyntaxTree.parseDefinition(using, Dialect.POSTGRESQL)
                .map(tree -> tree.root().children())
                .orElse(List.of());
        if (parts.size() != 1 || !(parts.get(0) instanceof Expression value)) {
            return false;
        }
        Expression operand =
                value.bare() instanceof Cast cast && isSame(DataType.of(cast.type()), type) ? cast.value() : value;
        return operand.bare() instanceof Reference reference && reference.name().is(column);
    }

    private static boolean isSame(DataType one, DataType other) {
        return one.kind() == other.kind() && one.declared().equals(other.declared());
    }

    private void convert(Column column, DataType type, String collation, String using) throws SQLException {
        TableEdit edit = edit();
        CreateTable before = change().before;
        DataType oldType = DataType.ofStored(column);
        String converted = tables.casts.convert(tables.newValue(using, before), type);
        String values = type.isPadded() ? "rtrim(" + converted + ", ' ')" : converted;
        edit.conversions.put(
                column.name(),
                type.equals(DataType.JSONB)
                        ? JsonSql.converted(JsonSql.CANONICAL, Fragment.plain(values))
                                .sql()
                        : values);
        boolean staysRowid = edit.table.isRowid(column) && type.is(Kind.INTEGER); // which has 64 bits
        if (staysRowid && Types.isLong(type)) {
            column.constraints().removeIf(Constraint::isTypeLimit);
        } else if (!staysRowid) {
            edit.stopGenerating(column);
            Value old = new Value(column.defaultValue(), oldType);
            boolean isComputedTime =
                    oldType.isTemporal() && type.isTemporal() && old.sql().matches("(?is)\\(.*|CURRENT_\\w+");
            String value = isComputedTime ? tables.castsOfDefaults().convert(old, type) : old.sql();
            if (oldType.isInstant() && value.startsWith("'")) { // it is read again, in the session's zone
                value = SqlNames.literal(tables.casts.inSession(new Cursor(value).word(), type));
            }
            edit.setType(column, type);
            if (column.has("DEFAULT")) {
                edit.setDefault(column, type, value);
            }
            completeKey(column);
        }
        String collate = tables.expression(collation, before).sql();
        if (!collate.isBlank()) {
            column.add(collate);
        }
        change().converted(column.name(), oldType, type);
    }

    private void rename(Cursor action) throws SQLException {
        if (action.accept("TO")) {
            String newName = action.word();
            rename("TO " + quote(newName), newName);
            for (String sequence : schema.findTable(newName).map(Sequences::of).orElse(List.of())) {
                tables.sequences.connect(sequence);
            }
        } else {
            boolean isConstraint = action.accept("CONSTRAINT");
            action.accept("COLUMN");
            String old = action.word();
            action.expect("TO");
            if (isConstraint) {
                renameConstraint(old, action.word());
            } else {
                renameColumn(old, newColumnName(action));
            }
        }
        action.expectEnd();
    }

    /** SQLite carries the new name into all that depends on the table. */
    private void rename(String what, String tableAfterwards) throws SQLException {
        finish();
        UpdateTimes.dropTrigger(schema, name);
        schema.run("ALTER TABLE " + quote(name) + " RENAME " + what);
        UpdateTimes.createTrigger(tables, tableAfterwards);
    }

    private String newColumnName(Cursor action) throws SQLException {
        String written = action.ahead().rest();
        return tables.columnName(action.word(), written);
    }

    private void renameColumn(String old, String newName) throws SQLException {
        finish();
        ViewNames.pin(tables, name, Optional.of(old), newName);
        rename("COLUMN " + quote(old) + " TO " + quote(newName), name);
        if (schema.findTable(name).isPresent()) {
            change().renameFormCheck(edit().column(newName));
        }
    }

    private void renameConstraint(String old, String newName) throws SQLException {
        CreateTable table = edit().table;
        if (table.allConstraints().stream().noneMatch(named(old))) {
            throw Schema.invalid("The table " + name + " has no constraint " + old + ".");
        }
        requireFreeName(newName);
        UnaryOperator<Constraint> renaming =
                constraint -> named(old).test(constraint) ? constraint.named(newName) : constraint;
        table.constraints().replaceAll(renaming);
        table.columns().forEach(column -> column.constraints().replaceAll(renaming));
        change().byCopy();
    }
}
