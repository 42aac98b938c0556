package io.lightraft.jdbc.postgres;

import static io.lightraft.jdbc.text.SqlNames.quote;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.syntax.Fragment;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.CreateTable;
import io.lightraft.jdbc.text.CreateTable.Column;
import io.lightraft.jdbc.text.CreateTable.Constraint;
import io.lightraft.jdbc.text.Declaration;
import io.lightraft.jdbc.text.FormCheck;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A table's definition, while columns and constraints in PostgreSQL's SQL are added to it. */
final class TableEdit {

    /** Gives the new SQL for the expression of a constraint. */
    interface Rewriting {
        String of(SyntaxTree expression) throws SQLException;
    }

    private static final String[] OPTIONS_OF_KEYS = {
        "NOT VALID",
        "NOT DEFERRABLE",
        "INITIALLY IMMEDIATE",
        "NO INHERIT",
        "MATCH SIMPLE",
        "NULLS DISTINCT",
        "USING INDEX TABLESPACE",
        "MATCH FULL",
        "NULLS NOT"
    };

    final String name;
    final CreateTable table;

    private final Tables tables;

    /** By a column's name, the SQL of its values in the existing rows. */
    final Map<String, String> conversions = new HashMap<>();

    TableEdit(String name, CreateTable table, Tables tables) {
        this.name = name;
        this.table = table;
        this.tables = tables;
    }

    Column column(String column) throws SQLException {
        return table.findColumn(column).orElseThrow(() -> Schema.invalid("no such column: " + name + "." + column));
    }

    /** Rewrites the checks and the generated columns, but not the limits of types. */
    void rewriteExpressions(Rewriting rewriting) throws SQLException {
        List<List<Constraint>> lists = new ArrayList<>(List.of(table.constraints()));
        table.columns().forEach(column -> lists.add(column.constraints()));
        for (List<Constraint> constraints : lists) {
            for (int i = 0; i < constraints.size(); i++) {
                Constraint constraint = constraints.get(i);
                Optional<SyntaxTree> expression =
                        constraint.isTypeLimit() ? Optional.empty() : Dependents.expressionOf(constraint);
                if (expression.isPresent()) {
                    Cursor words = new Cursor(constraint.sql());
                    String head = words.until("(");
                    words.group();
                    constraints.set(
                            i, Constraint.of(head + " (" + rewriting.of(expression.get()) + ") " + words.rest()));
                }
            }
        }
    }

    /** Translates a column of {@link #table} in place. */
    Column translate(Column given) throws SQLException {
        Column written = UpdateTimes.marked(given);
        String identity = written.identity();
        Column plain = written.withoutIdentity();
        String type = plain.type().isEmpty() ? new Cursor(identity).until("(") : plain.type();
        Column column = Column.of(quote(tables.columnName(written.name(), written.nameSql())));
        table.columns().set(table.columns().indexOf(given), column);
        // Only SQLite has columns without a type.
        DataType dataType = type.isEmpty() ? DataType.UNKNOWN : tables.typeNamed(type);
        DefinitionChecks.requireColumn(written, dataType);
        boolean isSqlitesKey = plain.constraints().stream().anyMatch(Constraint::isAutoincrement)
                || table.constraints().stream().anyMatch(key -> key.isAutoincrement() && key.covers(column.name()));
        setType(column, isSqlitesKey && dataType.declared().equals("INTEGER") ? DataType.WIDE_INTEGER : dataType);
        for (Constraint constraint : plain.constraints()) {
            addTo(column, dataType, constraint);
        }
        if (!identity.isEmpty()) {
            makeIdentity(column, new Cursor(identity));
        }
        if (tables.dialect == Dialect.POSTGRESQL && Sequences.of(column).isPresent() && !Types.isLong(dataType)) {
            DataType.SERIAL.check(column.name()).ifPresent(column::add);
        }
        if (type.equalsIgnoreCase("IDENTITY") && table.primaryKey().isEmpty()) { // H2's type is the key too
            column.add("PRIMARY KEY");
        }
        return column;
    }

    void setType(Column column, DataType type) {
        column.setType(type.declared());
        column.constraints().removeIf(Constraint::isTypeLimit);
        column.remove("COLLATE");
        if (!type.collation().isEmpty()) {
            column.add("COLLATE " + type.collation());
        }
        if (Sequences.of(column).isEmpty()) {
            type.check(column.name()).ifPresent(column::add);
            FormCheck.constraint(
                            column.name(), type.declared(), Declaration.limitOf(column), tables.casts.dateTimes.zone())
                    .ifPresent(column::add);
        }
    }

    private void addTo(Column column, DataType type, Constraint constraint) throws SQLException {
        if (constraint.isTypeLimit()) { // SQLite's SQL, as an import writes it
            column.constraints().removeIf(own -> own.isTypeLimit() && FormCheck.is(own) == FormCheck.is(constraint));
            column.constraints().add(constraint);
        } else if (constraint.kind().equals("DEFAULT")) {
            setDefault(column, type, constraint.value());
        } else if (constraint.kind().matches("GENERATED|AS")) {
            Cursor words = new Cursor(constraint.sql());
            String head = words.until("(");
            Value value = tables.expression(words.group().rest(), table);
            column.add(head + " (" + stored(value, type, tables.castsOfRows()).sql() + ") " + words.rest());
        } else if (!constraint.kind().equals("NULL")) {
            String sql = translate(constraint);
            if (!sql.isBlank()) {
                column.add(sql);
            }
        }
    }

    /** Returns a key, check, collation or generation clause as SQLite needs it. */
    String translate(Constraint constraint) throws SQLException {
        Cursor words = new Cursor(constraint.sql());
        StringBuilder kept = new StringBuilder(words.until(OPTIONS_OF_KEYS));
        while (!words.isAtEnd()) {
            if (words.sees("NULLS NOT")
                    || (words.sees("MATCH FULL") && constraint.columns().size() > 1)) {
                throw words.refusal("Remove it, and add a CHECK or a partial unique index for the rows with NULL.");
            } else if (words.accept("USING INDEX TABLESPACE")) {
                words.word();
            }
            words.accept(OPTIONS_OF_KEYS);
            kept.append(' ').append(words.until(OPTIONS_OF_KEYS));
        }
        if (constraint.defers() && !constraint.isForeignKey()) {
            throw new Refusal(constraint.sql(), "Only a foreign key can be deferred.");
        }
        String sql = kept.toString().replaceFirst("(?i)(?<!DEFERRABLE|\\s)\\s++INITIALLY\\s+DEFERRED", " DEFERRABLE$0");
        return tables.expression(sql, table).sql();
    }

    void setDefault(Column column, DataType type, String written) throws SQLException {
        column.remove("DEFAULT");
        Value value = tables.defaultValue(written);
        if (value.sql().matches("\\(\\s*'nextval\\(.*\\)'\\s*\\)")) {
            value = new Value(value.sql().substring(1, value.sql().length() - 1).strip(), value.type());
        }
        if (Sequences.ofDefault(value.sql()).isPresent() && type.isNumber()) {
            drawFrom(column, value.sql());
            return;
        } else if (value.sql().contains("'nextval(")) {
            throw new Refusal(written, "Make nextval() the whole default of an integer column.");
        }
        Fragment stored = stored(value, type, tables.castsOfDefaults());
        String sql = stored.sql();
        // SQLite would store an unknown word, and miss an unknown function until later.
        tables.schema.rows("SELECT " + sql);
        boolean isPlain = new Value(stored, type).text().isPresent() || sql.matches("(?i)-?[\\d.]+|TRUE|FALSE|NULL");
        column.add("DEFAULT " + (isPlain ? sql : "(" + sql + ")"));
    }

    /** {@code types=declared} doesn't see what SQLite computes for a column, so constants and scales are converted here. */
    private static Fragment stored(Value value, DataType type, Casts casts) throws SQLException {
        if (type.equals(DataType.NUMERIC)
                && value.type().is(Kind.DECIMAL)
                && value.constant().isEmpty()) {
            return DecimalRules.withoutError(value);
        }
        boolean needsForm =
                (value.text().isPresent() && !type.isPadded()) || type.size().hasScale();
        Coercion coercion = needsForm ? casts.conversion(value, type) : casts.assignment(value, type);
        return coercion.of(value.fragment());
    }

    /** @param clause SERIAL, AUTO_INCREMENT or GENERATED … AS IDENTITY, with its options */
    void makeIdentity(Column column, Cursor clause) throws SQLException {
        boolean isAlways = clause.sees("GENERATED ALWAYS");
        clause.until("(");
        List<Cursor> items = clause.isAtEnd() ? List.of() : clause.group().items();
        List<String> written = items.stream().map(Cursor::rest).toList();
        String options = String.join(" ", written);
        if (options.matches("[\\d ]+")) { // H2's (start, increment)
            options = "START " + String.join(" INCREMENT ", written);
        }
        column.remove("DEFAULT");
        drawFrom(
                column,
                Sequences.asDefault(tables.sequences.createOwned(
                        name, SearchPath.commentOf(table.sql()), column.name(), new Cursor(options))));
        setAlwaysGenerated(column, isAlways);
    }

    /** The name of a column's NOT NULL tells whether it is GENERATED ALWAYS. Returns whether that changes. */
    static boolean setAlwaysGenerated(Column column, boolean isAlways) {
        boolean changes = isAlways != Declaration.isAlwaysGenerated(column);
        if (changes) {
            column.remove("NOT");
        }
        if (changes && isAlways) {
            column.add("CONSTRAINT " + quote(Declaration.ALWAYS_GENERATED) + " NOT NULL");
        }
        requireValue(column);
        return changes;
    }

    /** The limit of the type would refuse the text that stands for the next value. */
    private static void drawFrom(Column column, String sequenceDefault) {
        column.constraints().removeIf(Constraint::isTypeLimit);
        column.add("DEFAULT " + sequenceDefault);
    }

    static void requireValue(Column column) {
        if (!column.has("NOT")) {
            column.add("NOT NULL");
        }
    }

    /** Keeps a key from being generated. SQLite does that for the type INTEGER, whether or not it is asked to. */
    void stopGenerating(Column column) {
        if (table.isRowid(column)) {
            column.setType(column.constraints().stream().anyMatch(Constraint::isAutoincrement) ? "BIGINT" : "INT");
            column.constraints().replaceAll(key -> Constraint.of(key.sql().replaceFirst("(?i) AUTOINCREMENT$", "")));
        }
    }

    /** Makes the primary key refuse NULL, and be generated if and only if it draws from a sequence. */
    void completeKey() throws SQLException {
        List<Column> key = table.primaryKey();
        if (table.allConstraints().stream()
                        .filter(other -> other.kind().equals("PRIMARY"))
                        .count()
                > 1) {
            throw Schema.invalid("The table " + name + " has a primary key already. Drop that first.");
        }
        key.forEach(TableEdit::requireValue);
        if (key.size() != 1 || table.allConstraints().stream().anyMatch(Constraint::isAutoincrement)) {
            return;
        }
        Optional<String> sequence = Sequences.of(key.get(0));
        if (sequence.isPresent() && tables.sequences.suitsAutoincrement(sequence.get(), name)) {
            table.makeAutoincrement(key.get(0));
        } else {
            stopGenerating(key.get(0));
        }
    }
}
