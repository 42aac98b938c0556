package io.lightraft.sql.apply;

import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.schema.TableDefinition;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.InsertText;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * An INSERT ... SELECT, UPDATE or DELETE that changes each row once, in one table. If it succeeds, one lookup tells whether
 * it wrote the largest rowid. The update hook tells that too, but can take longer than the write itself.
 *
 * @param probe finds the largest rowid; empty with AUTOINCREMENT, where that is harmless
 */
record BulkWrite(Optional<String> probe) {

    /** With these, a conflict may change or delete a row, or roll back more than the statement. */
    private static final List<String> CONFLICT_WORDS = List.of("REPLACE", "CONFLICT", "ROLLBACK");

    /** Whether the text of a write fits. */
    static boolean mayBe(String sql, SqlHead head) {
        return (!head.inserts() || selectsRows(sql)) && !resolvesConflicts(sql) && !returnsRows(sql);
    }

    private static boolean selectsRows(String sql) {
        if (!AsciiCase.contains(sql, "select")) {
            return false; // without parsing each statement of a dump
        }
        InsertText insert = InsertText.of(sql);
        return insert.values().isEmpty() && !insert.oneRow();
    }

    /** Returns empty unless the table fits. The write must run no trigger, foreign key action or virtual table. */
    static Optional<BulkWrite> into(SchemaObject found, WriteConnection writer) throws SQLException {
        if (!found.isStoredTable() || resolvesConflicts(found.sql())) {
            return Optional.empty();
        }
        TableDefinition table = SchemaReader.of(writer.connection()).table(found);
        if (table.rowidNames().isEmpty()) {
            return Optional.empty();
        }
        String probe = "SELECT 1 FROM main." + Token.quoted(table.name()) + " WHERE "
                + Token.quoted(table.rowidNames().get(0)) + " = " + Long.MAX_VALUE;
        return Optional.of(new BulkWrite(table.hasAutoincrement() ? Optional.empty() : Optional.of(probe)));
    }

    /** Whether SQLite would now pick the table's rowids at random. */
    boolean isExhausted(WriteConnection writer) throws SQLException {
        return probe.isPresent() && writer.number(probe.get()) > 0;
    }

    /** Under older rules, the rows of a second run would count against the transaction's limit again. */
    private static boolean returnsRows(String sql) {
        return SqlLexer.tokens(sql).stream().anyMatch(token -> token.isWord("RETURNING"));
    }

    private static boolean resolvesConflicts(String sql) {
        return SqlLexer.tokens(sql).stream().anyMatch(token -> token.isAnyWord(CONFLICT_WORDS));
    }
}
