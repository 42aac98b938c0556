package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.text.CreateTable;
import io.lightraft.jdbc.text.CreateTable.Column;
import io.lightraft.jdbc.text.CreateTable.Constraint;
import io.lightraft.jdbc.text.Declaration;
import io.lightraft.jdbc.text.SqlNames;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Refuses the columns and keys that contradict themselves. SQLite would drop one half, or fail with the first row. */
final class DefinitionChecks {

    private DefinitionChecks() {}

    /** @param written the column in PostgreSQL's SQL, which has this type */
    static void requireColumn(Column written, DataType type) throws SQLException {
        Column plain = written.withoutIdentity();
        boolean isIdentity = !written.identity().isEmpty();
        long defaults = plain.constraints().stream()
                .filter(constraint -> constraint.kind().equals("DEFAULT"))
                .count();
        if (defaults + (isIdentity ? 1 : 0) > 1) {
            throw Invalid.statement(
                    Invalid.SYNTAX, "The column " + written.name() + " has two defaults. Remove one of them.");
        } else if (plain.has("NULL") && (isIdentity || plain.has("NOT"))) {
            throw Invalid.statement(
                    Invalid.SYNTAX, "The column " + written.name() + " is both NULL and NOT NULL. Remove NULL.");
        } else if (isIdentity) {
            requireCounting(written, type);
        }
    }

    /** Requires that a column of a table can become an identity column. */
    static void requireNewIdentity(Column column) throws SQLException {
        if (Sequences.of(column).isPresent()) {
            throw new SQLException(
                    "The column " + column.name()
                            + " draws from a sequence already. Drop its default or identity first.",
                    "55000");
        }
        requireCounting(column, DataType.of(column.type()));
    }

    /** H2 also counts in a decimal without places. */
    private static void requireCounting(Column column, DataType type) throws SQLException {
        if (!type.is(Kind.INTEGER, Kind.DECIMAL, Kind.UNKNOWN)) {
            throw Invalid.value(
                    "22023", "The identity column " + column.name() + " is not an integer. Change its type to bigint.");
        }
    }

    /** Checks the foreign keys of a new table. */
    static void requireKeys(String name, CreateTable table, Schema schema) throws SQLException {
        for (Constraint key : table.allConstraints()) {
            if (key.isForeignKey()) {
                Optional<CreateTable> parent =
                        SqlNames.same(key.parent(), name) ? Optional.of(table) : schema.findTable(key.parent());
                if (parent.isPresent()) { // it may be created later
                    requireKey(table, key, parent.get());
                }
            }
        }
    }

    /** Requires that each column of a foreign key has one in its parent, with which it can be compared. */
    static void requireKey(CreateTable child, Constraint key, CreateTable parent) throws SQLException {
        List<String> own = child.columnsOf(key);
        List<String> wanted = key.parentColumns().isEmpty() ? keyOf(parent) : key.parentColumns();
        if (own.size() != wanted.size()) {
            throw Invalid.statement(
                    "42830",
                    "The foreign key (" + String.join(", ", own) + ") does not match a key of " + key.parent()
                            + ". List as many columns of that table, which must be unique.");
        }
        for (int i = 0; i < own.size(); i++) {
            String name = wanted.get(i);
            Column referenced = parent.findColumn(name)
                    .orElseThrow(() -> Invalid.statement(
                            Invalid.UNDEFINED_COLUMN,
                            "The column " + key.parent() + "." + name + " does not exist. Correct the foreign key."));
            Optional<Column> column = child.findColumn(own.get(i));
            DataType from = column.isPresent() ? certainType(child, column.get()) : DataType.UNKNOWN;
            DataType to = certainType(parent, referenced);
            if (!canReference(from, to)) {
                throw Invalid.statement(
                        Invalid.TYPE_MISMATCH,
                        "The " + from.name() + " column " + own.get(i) + " can't reference the " + to.name()
                                + " column " + key.parent() + "." + name + ". Give both the same type.");
            }
        }
    }

    private static List<String> keyOf(CreateTable table) {
        return table.allConstraints().stream()
                .filter(key -> key.kind().equals("PRIMARY"))
                .findFirst()
                .map(table::columnsOf)
                .orElse(List.of());
    }

    /** In a table that SQLite's SQL has created, a declared type may stand for another. */
    private static DataType certainType(CreateTable table, Column column) {
        return Declaration.of(table, column, /* isKey= */ false).hasSchema()
                ? DataType.of(column.type())
                : DataType.UNKNOWN;
    }

    private static boolean canReference(DataType from, DataType to) {
        return from.is(Kind.UNKNOWN)
                || to.is(Kind.UNKNOWN)
                || from.kind() == to.kind()
                || (from.is(Kind.INTEGER, Kind.DECIMAL) && to.is(Kind.DECIMAL, Kind.FLOAT));
    }
}
