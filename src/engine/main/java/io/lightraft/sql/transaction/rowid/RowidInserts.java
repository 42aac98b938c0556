package io.lightraft.sql.transaction.rowid;

import io.lightraft.sql.command.Statement;
import io.lightraft.sql.connection.StatementCache;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.schema.TableDefinition;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.InsertText;
import io.lightraft.sql.text.SqlHead;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the INSERTs that leave the rowid to SQLite. It remembers the schema, so it is only good until that changes.
 * Confined to the connection's user.
 */
public final class RowidInserts {

    private static final int MAX_KNOWN = 200;

    private final WriteConnection writer;
    /** By name in lower case; empty if there is no such table, or it has no rowids. */
    private final Map<String, Optional<RowidTable>> tables = new HashMap<>();
    /** By SQL text. */
    private final Map<String, RowidInsert> inserts = new HashMap<>();

    public RowidInserts(WriteConnection writer) {
        this.writer = writer;
    }

    /** Returns null if the statement is no INSERT, or SQLite chooses no rowid for it. */
    @Nullable
    RowidInsert of(Statement statement, SqlHead head) throws SQLException {
        String name = head.table();
        if (name == null || !head.inserts()) {
            return null;
        }
        RowidInsert insert = inserts.get(statement.sql());
        if (insert == null) {
            RowidTable table = table(name);
            if (table == null) {
                return null;
            }
            insert = new RowidInsert(table, InsertText.of(statement.sql()));
            if (StatementCache.accepts(statement.sql())) {
                remember(statement.sql(), insert);
            }
        }
        return insert.hasOwnRowid(statement) ? null : insert;
    }

    private void remember(String sql, RowidInsert insert) {
        if (inserts.size() >= MAX_KNOWN) {
            inserts.clear();
        }
        inserts.put(sql, insert);
    }

    @Nullable
    RowidTable table(String name) throws SQLException {
        String key = AsciiCase.lower(name);
        Optional<RowidTable> table = tables.get(key);
        if (table == null) {
            if (tables.size() >= MAX_KNOWN) {
                tables.values().removeIf(Optional::isEmpty); // the schema limits the number of the others
            }
            table = Optional.ofNullable(RowidTable.read(SchemaReader.of(writer.connection()), name));
            tables.put(key, table);
        }
        return table.orElse(null);
    }

    /** Returns the rowid after which SQLite would continue, in a table that takes a given rowid. */
    long lastRowid(RowidTable table) throws SQLException {
        return writer.number(Objects.requireNonNull(table.lastRowidQuery()));
    }

    /** Returns a query for the rowid after which SQLite would continue, given a name for the rowid. */
    public static String lastRowidQuery(TableDefinition table, String rowid) {
        return RowidTable.lastRowidQuery(table.name(), rowid, table.hasAutoincrement());
    }
}
