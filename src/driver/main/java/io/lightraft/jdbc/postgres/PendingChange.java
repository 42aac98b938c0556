package io.lightraft.jdbc.postgres;

import static io.lightraft.jdbc.text.SqlNames.quote;

import io.lightraft.jdbc.keys.RebuildScript;
import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.postgres.Dependents.Dependent;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Create;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.CreateTable;
import io.lightraft.jdbc.text.CreateTable.Column;
import io.lightraft.jdbc.text.CreateTable.Constraint;
import io.lightraft.jdbc.text.FormCheck;
import io.lightraft.jdbc.text.SqlNames;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What the actions of an ALTER TABLE have asked for. SQLite's own ALTERs do it if they can do all of it, or else one rebuild. */
final class PendingChange {

    /** @param mayNeedCopy whether a node may refuse it for this table or its rows */
    private record Step(String action, boolean mayNeedCopy) {}

    final CreateTable before;
    final TableEdit edit;

    private final Tables tables;
    private final Schema schema;
    private final String name;
    private final List<Step> steps = new ArrayList<>();
    private final List<String> releasedSequences = new ArrayList<>();
    private final List<String> sequencesOfDefaults = new ArrayList<>();
    private final List<String> convertedColumns = new ArrayList<>();

    /** The statements that create the indexes which were translated again. */
    private final List<String> indexes = new ArrayList<>();

    private int droppedColumns;
    private boolean copies;

    PendingChange(Tables tables, TableEdit edit) throws SQLException {
        this.tables = tables;
        this.edit = edit;
        name = edit.name;
        schema = tables.schema;
        before = schema.table(name);
    }

    /** Notes an edit of the definition, and the action of SQLite's that makes it. */
    private void inPlace(String action) {
        steps.add(new Step(action, false));
    }

    /** Notes a change of a constraint. If SQLite refuses to edit the definition, a rebuild makes it. */
    void constraintInPlace(String action) {
        steps.add(new Step(action, true));
    }

    /** Notes a column's new default or type, which a node can set unless rows depend on the old one. */
    private void inPlaceIfPossible(Column column, String action) {
        steps.add(new Step("ALTER COLUMN " + quote(column.name()) + " " + action, true));
    }

    /** Notes an edit for which SQLite has no action. */
    void byCopy() {
        copies = true;
    }

    /** Notes a new column, whose default fills the existing rows. */
    void added(Column column) throws SQLException {
        Optional<String> sequence = Sequences.of(column);
        edit.conversions.put(
                column.name(),
                sequence.isPresent() ? tables.sequences.numberRows(sequence.get(), name) : defaultOf(column));
        if (sequence.isPresent() || needsCopy(column)) {
            byCopy();
        } else {
            inPlace("ADD COLUMN " + column.sql());
        }
    }

    /** SQLite's ADD COLUMN refuses these, at least if the table has rows. */
    private static boolean needsCopy(Column column) {
        return column.has("PRIMARY")
                || hasNameOfRowid(column)
                || column.has("UNIQUE")
                || (column.isGenerated() && CreateTable.mentions(column.sql(), "STORED"))
                || column.defaultValue().matches("(?is)\\(.*|CURRENT_\\w+")
                || (column.has("REFERENCES") && column.has("DEFAULT"));
    }

    /** Since 3.55 SQLite neither adds nor drops such a column. */
    private static boolean hasNameOfRowid(Column column) {
        return column.name().matches("(?i)rowid|_rowid_|oid");
    }

    void dropped(Constraint constraint) {
        if (constraint.kind().equals("CHECK") && !constraint.name().isEmpty() && storedWithNameOf(constraint) == 1) {
            constraintInPlace("DROP CONSTRAINT " + quote(constraint.name()));
        } else {
            byCopy();
        }
    }

    private long storedWithNameOf(Constraint constraint) {
        return before.allConstraints().stream()
                .filter(stored -> SqlNames.same(stored.name(), constraint.name()))
                .count();
    }

    /** Notes a column's new default. One from a sequence takes the limit of the type away, and may make a key the rowid. */
    void defaultChanged(Column old, Column column) {
        Sequences.of(old).ifPresent(sequencesOfDefaults::add);
        Sequences.of(column).ifPresent(sequencesOfDefaults::add);
        if (limitsOf(column).isEmpty()) {
            dropLimits(old);
        }
        if (!old.type().equals(column.type())
                || isAutoincrement(old) != isAutoincrement(column)
                || old.isGenerated() != column.isGenerated()) {
            byCopy();
        } else if (!defaultOf(old).equals(defaultOf(column))) {
            inPlaceIfPossible(column, "SET DEFAULT " + defaultOf(column));
        }
    }

    private static boolean isAutoincrement(Column column) {
        return column.constraints().stream().anyMatch(Constraint::isAutoincrement);
    }

    private static String defaultOf(Column column) {
        return column.has("DEFAULT") ? column.defaultValue() : "NULL";
    }

    /** Gives a column a type of SQLite's, which has no limit. Only its affinity converts values. */
    void redeclare(Column column, String type) {
        dropLimits(column);
        column.constraints().removeIf(Constraint::isTypeLimit);
        if (!column.type().equals(type)) {
            inPlaceIfPossible(column, "TYPE " + type);
        }
        column.setType(type);
    }

    /** Gives a column a type that stores values as its old one does, and so needs only another CHECK. */
    void widen(Column column, DataType type) {
        List<Constraint> old = limitsOf(column);
        redeclare(column, type.declared());
        edit.setType(column, type);
        if (type.isTemporal() || old.stream().noneMatch(FormCheck::is)) { // its rows may not have the new form
            column.constraints().removeIf(FormCheck::is);
            old.stream().filter(FormCheck::is).forEach(column.constraints()::add);
        }
        for (Constraint limit : limitsOf(column)) {
            if (storedWithNameOf(limit) > 0 && old.stream().noneMatch(one -> SqlNames.same(one.name(), limit.name()))) {
                byCopy(); // a renamed column has kept that name
            }
            constraintInPlace("ADD " + limit.sql());
        }
    }

    /** Puts a column's new name into the error for a wrong form. */
    void renameFormCheck(Column column) {
        for (Constraint old :
                column.constraints().stream().filter(FormCheck::is).toList()) {
            Constraint renamed = FormCheck.renamed(old, column.name());
            column.constraints().set(column.constraints().indexOf(old), renamed);
            dropped(old);
            constraintInPlace("ADD " + renamed.sql());
        }
    }

    private static List<Constraint> limitsOf(Column column) {
        return column.constraints().stream().filter(Constraint::isTypeLimit).toList();
    }

    private void dropLimits(Column column) {
        limitsOf(column).forEach(this::dropped);
    }

    /** Removes a column with its constraints. SQLite's DROP COLUMN writes all rows, so several cost more than a rebuild. */
    void drop(Column column) throws SQLException {
        edit.table.columns().remove(column);
        for (Constraint constraint : edit.table.allConstraints()) {
            if (Dependents.uses(constraint, column.name())) {
                if (constraint.kind().matches("GENERATED|AS")) {
                    throw Schema.invalid("A generated column uses " + column.name() + ". Drop that first.");
                }
                edit.table.remove(constraint::equals);
                dropped(constraint);
            }
        }
        release(column);
        dropLimits(column); // one may stand behind the columns
        inPlace("DROP COLUMN " + quote(column.name()));
        copies |= ++droppedColumns > 1
                || column.has("PRIMARY")
                || column.has("UNIQUE")
                || hasNameOfRowid(column)
                || releasesSequences();
    }

    /** Notes that a column no longer draws from its sequence. */
    void release(Column column) {
        Sequences.of(column).ifPresent(releasedSequences::add);
    }

    boolean releasesSequences() {
        return !releasedSequences.isEmpty();
    }

    /** Notes a new type. What computes with the column was translated for the old one. */
    void converted(String column, DataType from, DataType to) throws SQLException {
        byCopy();
        convertedColumns.add(column);
        for (Dependent trigger : tables.dependents.of(name, Create.Kind.TRIGGER)) {
            if (new TriggerValues(tables).fitsOtherwise(trigger, name, column, to)) {
                throw refusal(column, trigger.description());
            }
        }
        boolean isSameScale = from.size().hasScale() == to.size().hasScale()
                && from.size().scale() == to.size().scale();
        if (from.kind() == to.kind() && (!to.is(Kind.DECIMAL) || isSameScale)) {
            return;
        }
        for (Dependent trigger :
                from.size().hasScale() ? tables.dependents.of(name, Create.Kind.TRIGGER) : List.<Dependent>of()) {
            if (new TriggerValues(tables).rounds(trigger, name, column)) {
                throw refusal(column, trigger.description());
            }
        }
        for (Dependent view : tables.dependents.of(name, column, Create.Kind.VIEW)) {
            boolean dependsOnType = from.kind() == to.kind()
                    ? view.tree().root().all(Expression.class).stream().anyMatch(part -> computes(part, column))
                    : !tables.dependents.onlySelects(view, column);
            if (dependsOnType) {
                throw refusal(column, view.description());
            }
        }
        edit.rewriteExpressions(expression -> translated(expression, expression.root(), column, from));
        for (Dependent index : tables.dependents.of(name, column, Create.Kind.INDEX)) {
            Rewriter definition = new Rewriter(index.tree(), index.names());
            for (Syntax part : ((Create) index.tree().root()).parts()) {
                Syntax value = part instanceof Syntax.Item term ? term.value() : part;
                definition.replace(value, translated(index.tree(), value, column, from));
            }
            if (!definition.sql().equals(index.tree().sql())) {
                indexes.addAll(tables.dependents.dropForNow(index, definition.sql()));
            }
        }
    }

    private String translated(SyntaxTree tree, Syntax expression, String column, DataType from) throws SQLException {
        if (expression instanceof Expression.Reference || !Dependents.uses(expression, column)) {
            return tree.source(expression);
        }
        Rewriter written = new Rewriter(tree, new Names(tree, table -> List.of()));
        for (Expression part : expression.all(Expression.class)) {
            Optional<Expression> operand = Expressions.adjustedBy(part);
            if (operand.isPresent()) {
                written.replace(part, written.sql(operand.get()));
            } else if ((from.is(Kind.DECIMAL) || from.isTemporal()) && computes(part, column)) {
                throw refusal(column, tree.source(expression));
            }
        }
        return tables.expression(written.sql(expression), edit.table).sql();
    }

    /** The functions that stand for the arithmetic of decimals and dates can't be told from the program's own. */
    private static boolean computes(Expression value, String column) {
        return value instanceof Expression.Call call
                && call.function().matches("ROUND|FORMAT|MOD|DATE|JULIANDAY")
                && Dependents.uses(call, column);
    }

    private static Refusal refusal(String column, String dependent) {
        return new Refusal(
                "Changing the type of " + column + " while " + dependent + " uses it",
                "Drop that, and create it again afterwards.");
    }

    void apply() throws SQLException {
        if (!copies && steps.isEmpty()) {
            return;
        }
        UpdateTimes.dropTrigger(schema, name);
        for (String sequence : sequencesOfDefaults) {
            tables.sequences.catchUp(sequence);
        }
        copies = copies || !tryInPlace();
        if (copies && droppedColumns > 0) {
            schema.resolveQuotedTexts();
        }
        if (copies) {
            tables.rebuild(edit);
        }
        schema.runAll(indexes);
        UpdateTimes.createTrigger(tables, name);
        for (String sequence : sequencesOfDefaults) {
            tables.sequences.connect(sequence);
        }
        for (String sequence : releasedSequences) {
            tables.sequences.release(sequence);
        }
        if (copies && droppedColumns > 0) {
            schema.checkViewsAndTriggers();
        }
        checkChildren();
    }

    /** Returns false if a rebuild has to do the rest. */
    private boolean tryInPlace() throws SQLException {
        for (Step step : steps) {
            try {
                schema.run("ALTER TABLE " + quote(name) + " " + step.action);
            } catch (SQLSyntaxErrorException e) {
                if (step.mayNeedCopy) {
                    return false;
                }
                throw e;
            }
        }
        return true;
    }

    /** A converted key may have lost the values that other rows refer to. */
    private void checkChildren() throws SQLException {
        for (String child : convertedColumns.isEmpty() ? List.<String>of() : tables.dependents.children(name)) {
            for (Constraint key : schema.table(child).allConstraints()) {
                if (key.references(name) && isConverted(key) && schema.isOn("foreign_keys")) {
                    schema.runAll(RebuildScript.checkReferencesFrom(child));
                }
            }
        }
    }

    private boolean isConverted(Constraint key) {
        List<String> referenced = key.parentColumns().isEmpty()
                ? before.primaryKey().stream().map(Column::name).toList()
                : key.parentColumns();
        return referenced.stream()
                .anyMatch(column -> convertedColumns.stream().anyMatch(other -> SqlNames.same(other, column)));
    }
}
