package io.lightraft.jdbc.postgres;

import static io.lightraft.jdbc.text.SqlNames.quote;

import io.lightraft.jdbc.text.ParsedSql;
import io.lightraft.jdbc.text.TableColumn;
import java.sql.SQLException;
import java.util.Optional;

/**
 * A CREATE TEMP TABLE … AS. Unlike other DDL it stays one statement, so that its query can have parameters.
 *
 * @param head SQLite's words before the query
 */
record TemporaryCopy(String head, String query) {

    static Optional<TemporaryCopy> of(ParsedSql sql) throws SQLException {
        if (!sql.firstWord().equals("CREATE") || sql.mayCallSequences()) {
            return Optional.empty();
        }
        Cursor words = new Cursor(sql.text());
        if (!Statements.acceptTemporaryTable(words)) {
            return Optional.empty();
        }
        String ifMissing = words.accept("IF NOT EXISTS") ? "IF NOT EXISTS " : "";
        String head = "CREATE TEMP TABLE " + ifMissing + quote(words.name()) + " AS ";
        words.accept("ON COMMIT DROP");
        return words.accept("AS") && !words.sees("(")
                ? Optional.of(new TemporaryCopy(head, words.rest()))
                : Optional.empty();
    }

    /** SQLite erases the types of such a table, so nothing would say what a timestamp holds. */
    void refuseTimestamps(TableColumn.Catalog catalog) throws SQLException {
        if (new ResultTypes(query, ParameterTypes.NONE)
                .forCopy(catalog).stream()
                        .map(ResultTypes.Copied::type)
                        .anyMatch(type -> type.isInstant() || type.isWallTime())) {
            throw new Refusal(
                    "CREATE TEMP TABLE … AS with a timestamp, outside the URL's zone",
                    "Create the table with its columns, and fill it with INSERT … SELECT.");
        }
    }
}
