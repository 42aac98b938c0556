package io.lightraft.sql.oldentries;

import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.guard.ExhaustedTables;
import io.lightraft.sql.guard.LargestRowid;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.Token;
import java.sql.SQLException;
import java.util.Optional;

/** What {@link LargestRowid} is before version 4 of the rules: a look at the one table that a statement names. */
public final class OlderRowidCheck {

    private OlderRowidCheck() {}

    /** Checks a statement that has just succeeded. Returns an error message if it must be undone. */
    public static Optional<String> violation(
            WriteConnection writer, StatementResult.Changed counts, SqlHead head, Statement statement)
            throws SQLException {
        String table = head.table();
        if (table == null || !head.countsRows() || counts.rowsAffected() == 0) {
            return Optional.empty();
        }
        boolean suspect = counts.lastInsertRowid() == Long.MAX_VALUE
                || counts.rowsAffected() > 1
                || statement.positional().contains(Long.MAX_VALUE)
                || statement.named().containsValue(Long.MAX_VALUE)
                || statement.sql().contains(Long.toString(Long.MAX_VALUE));
        boolean found = suspect
                && ExhaustedTables.finds(writer, ExhaustedTables.probe(Token.quoted(table), "rowid"))
                && !mentionsAutoincrement(writer, table);
        return found ? Optional.of(LargestRowid.cantBeUsedIn(table)) : Optional.empty();
    }

    /** These rules take the word anywhere in the definition, even in a comment. */
    private static boolean mentionsAutoincrement(WriteConnection writer, String name) throws SQLException {
        SchemaObject table = SchemaReader.of(writer.connection()).findTable(name);
        return table != null && AsciiCase.contains(table.sql(), " autoincrement");
    }
}
