package io.lightraft.jdbc.text;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What a table's definition says about a column, besides the name of its type.
 *
 * @param limit the "VARCHAR(20)" of its constraint "title fits VARCHAR(20)", or ""
 * @param collation in upper case, or ""
 * @param isKey whether it is a part of the primary key
 * @param isAutoincrement whether it is a key that SQLite generates, and never gives twice
 * @param hasSchema whether its table was created in PostgreSQL's SQL, so that a TEXT or INTEGER stands for no other type
 */
public record Declaration(
        String limit,
        String collation,
        boolean isKey,
        boolean isAutoincrement,
        boolean isAlwaysGenerated,
        boolean hasSchema) {

    /** For a column of a view, or of a virtual or temporary table. */
    public static final Declaration NONE = new Declaration("", "", false, false, false, false);

    /** The name of the NOT NULL constraint of a column that is GENERATED ALWAYS AS IDENTITY. */
    public static final String ALWAYS_GENERATED = "generated always";

    /** The {@link #collation} of a column that has that of a language, and the name of its COLLATE constraint. */
    public static final String DICTIONARY = "dictionary order";

    private static final String FITS = " fits ";

    /** Returns those of a table's columns by their names. */
    public static Map<String, Declaration> byColumn(CreateTable table) {
        List<CreateTable.Column> key = table.primaryKey();
        Map<String, Declaration> all = new HashMap<>();
        table.columns().forEach(column -> all.put(column.name(), of(table, column, key.contains(column))));
        return all;
    }

    public static Declaration of(CreateTable table, CreateTable.Column column, boolean isKey) {
        String collation = column.constraints().stream()
                .filter(constraint -> constraint.kind().equals("COLLATE"))
                .map(constraint ->
                        constraint.name().equals(DICTIONARY) ? DICTIONARY : SqlNames.upper(constraint.value()))
                .findFirst()
                .orElse("");
        return new Declaration(
                limitOf(column),
                collation,
                isKey,
                column.constraints().stream().anyMatch(CreateTable.Constraint::isAutoincrement),
                isAlwaysGenerated(column),
                table.head().contains("/* in schema "));
    }

    /** See {@link #limit}. */
    public static String limitOf(CreateTable.Column column) {
        return column.constraints().stream()
                .filter(constraint -> constraint.isTypeLimit() && !FormCheck.is(constraint))
                .map(limit -> limit.name().substring(limit.name().lastIndexOf(FITS) + FITS.length()))
                .findFirst()
                .orElse("");
    }

    public static boolean isAlwaysGenerated(CreateTable.Column column) {
        return column.constraints().stream()
                .anyMatch(constraint -> constraint.name().equals(ALWAYS_GENERATED));
    }
}
