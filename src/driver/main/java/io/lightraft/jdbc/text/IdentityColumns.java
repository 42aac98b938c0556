package io.lightraft.jdbc.text;

import io.lightraft.jdbc.text.CreateTable.Column;
import io.lightraft.jdbc.text.CreateTable.Constraint;
import io.lightraft.jdbc.text.Tokens.Range;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;

/**
 * Translates the identity columns of other databases in CREATE TABLE. SQLite would take {@code BIGINT AUTO_INCREMENT}
 * or {@code SERIAL} for the name of a type, and store NULL ids.
 */
public final class IdentityColumns {

    private static final int ON_CONFLICT_WORDS = 3;

    private final CreateTable table;
    private final Tokens tokens;

    private IdentityColumns(CreateTable table) {
        this.table = table;
        tokens = table.tokens;
    }

    /**
     * Returns one statement with its identity column as {@code INTEGER PRIMARY KEY AUTOINCREMENT}.
     *
     * @throws SQLException if SQLite can't generate the column's values
     */
    public static String translate(String statement) throws SQLException {
        CreateTable table = CreateTable.parse(statement);
        if (table == null || !table.hasRowid()) {
            return statement;
        }
        IdentityColumns translation = new IdentityColumns(table);
        for (Column column : table.columns()) {
            translation.translate(column);
        }
        return table.tokens.output();
    }

    private void translate(Column definition) throws SQLException {
        Range column = definition.range;
        Range marker = definition.identityRange().orElse(null);
        if (marker == null) {
            return;
        }
        String name = tokens.name(column.first());
        int endOfKey = endOfPrimaryKey(column);
        if (endOfKey < 0) {
            int not = find(column, "NOT");
            if (not >= 0 && tokens.is(not + 1, "NULL")) {
                return; // the program has to supply the values, and is told if it doesn't
            }
            throw refused(name, "it is not the table's only primary key column");
        }
        for (int i = marker.first(); i <= marker.last(); i++) {
            if (tokens.word(i).matches("\\d+|-") && !tokens.is(i, "1")) {
                throw refused(name, "only a start and an increment of 1 are supported");
            }
        }
        tokens.replace(marker.first(), marker.last(), "");
        tokens.replace(definition.typeRange.first(), definition.typeRange.last(), "");
        tokens.append(column.first(), " INTEGER");
        if (!tokens.is(endOfKey + 1, "AUTOINCREMENT")) {
            tokens.append(endOfKey, " AUTOINCREMENT");
        }
    }

    private static SQLException refused(String column, String reason) {
        return new SQLSyntaxErrorException(
                "SQLite can't generate values for column " + column + ": " + reason
                        + ". Declare it INTEGER PRIMARY KEY, or give it a plain type and supply the values.",
                "42000");
    }

    private int find(Range definition, String... words) {
        return tokens.find(definition.first() + 1, definition.last() + 1, words);
    }

    /** Returns the token that AUTOINCREMENT has to follow, or -1 if the column is not the whole primary key. */
    private int endOfPrimaryKey(Range column) {
        int primary = find(column, "PRIMARY");
        if (primary >= 0) {
            return endOfColumnKey(primary);
        }
        for (Constraint constraint : table.constraints()) {
            int open = constraint.kindAt() + 2; // after PRIMARY KEY
            if (constraint.kind().equals("PRIMARY") && listsOnly(open, column)) {
                int last = tokens.partner(open) - 1;
                return tokens.is(last, "AUTOINCREMENT") ? last - 1 : last;
            }
        }
        return -1;
    }

    /** Returns the last token of {@code PRIMARY KEY [ASC | DESC] [ON CONFLICT action]}. */
    private int endOfColumnKey(int primary) {
        int key = primary + 1;
        int end = tokens.is(key + 1, "ASC", "DESC") ? key + 1 : key;
        return tokens.is(end + 1, "ON") ? end + ON_CONFLICT_WORDS : end;
    }

    /** Whether a list in parentheses begins at this token, and has the column as its only item. */
    private boolean listsOnly(int open, Range column) {
        return tokens.is(open, "(")
                && tokens.split(open, ",").size() == 1
                && SqlNames.same(tokens.name(open + 1), tokens.name(column.first()));
    }
}
