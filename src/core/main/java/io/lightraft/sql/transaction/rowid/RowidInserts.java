package io.lightraft.sql.transaction.rowid;

import io.lightraft.sql.command.Statement;
import io.lightraft.sql.connection.StatementCache;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.schema.SchemaReader;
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
    private final Map<String, Optional<RowidTable>> tables = new HashMap<>();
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
        if (inserts.size() + tables.size() > MAX_KNOWN) {
            inserts.clear();
            tables.values().removeIf(Optional::isEmpty);
        }
        RowidInsert insert = inserts.get(statement.sql());
        if (insert == null) {
            RowidTable table = table(name);
            if (table == null) {
                return null;
            }
            insert = new RowidInsert(table, InsertText.of(statement.sql()));
            if (StatementCache.accepts(statement.sql())) {
                inserts.put(statement.sql(), insert);
            }
        }
        return insert.hasOwnRowid(statement) ? null : insert;
    }

    @Nullable
    RowidTable table(String name) throws SQLException {
        Optional<RowidTable> table = tables.get(name);
        if (table == null) {
            table = Optional.ofNullable(RowidTable.read(SchemaReader.of(writer.connection()), name));
            tables.put(name, table);
        }
        return table.orElse(null);
    }

    /** Returns the rowid after which SQLite would continue, in a table that takes a given rowid. */
    long lastRowid(RowidTable table) throws SQLException {
        return writer.number(Objects.requireNonNull(table.lastRowidQuery()));
    }
}
