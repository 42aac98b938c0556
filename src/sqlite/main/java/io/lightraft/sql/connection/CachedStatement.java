package io.lightraft.sql.connection;

import io.lightraft.sql.text.SqlHead;
import java.sql.SQLException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.support.JdbcUtils;
import org.sqlite.SQLiteConnection;

/**
 * An entry of a {@link StatementCache}: all that a connection knows about one text. Its prepared statement is taken out
 * while it runs, so the entry may be evicted at any time. It then still works, but keeps nothing prepared.
 */
public final class CachedStatement {

    private final SQLiteConnection connection;
    private final String sql;
    private final Function<String, SqlHead> heads;
    private boolean stored;
    private @Nullable SqlHead head;
    private @Nullable Prepared idle;
    private @Nullable Object attachment;

    CachedStatement(SQLiteConnection connection, String sql, boolean stored, Function<String, SqlHead> heads) {
        this.heads = heads;
        this.connection = connection;
        this.sql = sql;
        this.stored = stored;
    }

    public String sql() {
        return sql;
    }

    public SqlHead head() {
        if (head == null) {
            head = heads.apply(sql);
        }
        return head;
    }

    /** Returns what the connection's user has found out about the statement under the current schema. */
    public @Nullable Object attachment() {
        return attachment;
    }

    public void attach(Object facts) {
        attachment = facts;
    }

    /** Whether {@link #take} returns a statement that has run before. */
    public boolean isPrepared() {
        return idle != null;
    }

    /** Takes the prepared statement out of the cache, or prepares one if there is none. */
    public Prepared take() throws SQLException {
        Prepared taken = idle;
        idle = null;
        return taken != null ? taken : prepare();
    }

    /** Prepares a fresh statement. */
    public Prepared prepare() throws SQLException {
        return new Prepared(connection, this);
    }

    /** Takes a statement back, and returns false if the caller has to close it instead. */
    boolean offer(Prepared prepared) {
        if (!stored || idle != null) {
            return false;
        }
        idle = prepared;
        return true;
    }

    void closePrepared() {
        JdbcUtils.closeStatement(idle);
        idle = null;
    }

    void evict() {
        stored = false;
        closePrepared();
    }
}
