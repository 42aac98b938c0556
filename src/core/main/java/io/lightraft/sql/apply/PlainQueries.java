package io.lightraft.sql.apply;

import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.connection.StatementCache;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.text.SqlHead;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;

/**
 * Tells which queries are plain: they can't write, and don't ask for the session's counts. They need no {@code PRAGMA
 * query_only}, which expires all prepared statements. A SELECT can write only through a virtual table, as {@code
 * optimize()} of a full-text index does. Confined to the thread that uses the writer.
 */
final class PlainQueries {

    private static final int MAX_KNOWN = 1_000;

    private final WriteConnection writer;
    private final Map<String, Boolean> known = new HashMap<>();

    PlainQueries(WriteConnection writer) {
        this.writer = writer;
    }

    /** Clears the cache. Call this after a schema change, or when one is undone. */
    void forgetSchema() {
        known.clear();
    }

    boolean isPlain(String sql) throws SQLException {
        Boolean answer = known.get(sql);
        if (answer != null) {
            return answer;
        }
        if (!StatementCache.accepts(sql) || !SqlHead.of(sql).verb().equals("SELECT")) {
            return false;
        }
        try {
            answer = SqliteConnections.program(writer.connection(), sql).stream()
                    .noneMatch(step -> step.opcode().equals("VOpen")
                            || step.p4().startsWith("last_insert_rowid(")
                            || step.p4().startsWith("changes("));
        } catch (SQLException e) {
            if (SqlErrors.isDeterministic(e)) {
                return false; // running the query reports the error
            }
            throw e;
        }
        if (known.size() == MAX_KNOWN) {
            known.clear();
        }
        known.put(sql, answer);
        return answer;
    }
}
