package io.lightraft.sql.transaction.rewrite;

import io.lightraft.sql.text.SqlText;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.sqlite.Function;

/** The SQL function to which the triggers of a {@link RedoLog} report changes. Confined to its connection's user. */
public final class RedoCapture extends Function {

    static final String NAME = SqlText.RESERVED_PREFIX + "_changed";

    public interface Listener {
        /** Takes a JSON array that begins with its kind. Returns false if it wants no further changes. */
        boolean accept(int kind, byte[] change);
    }

    /** Null once it has refused a change. */
    private @Nullable Listener listener;

    public void defineOn(Connection connection) throws SQLException {
        create(connection, NAME, this, /* nArgs= */ 2, 0);
    }

    public void start(Listener newListener) {
        listener = newListener;
    }

    /** Returns whether the listener has taken all changes. */
    public boolean stop() {
        boolean hasAll = listener != null;
        listener = null;
        return hasAll;
    }

    @Override
    protected void xFunc() throws SQLException {
        if (listener != null && !listener.accept(value_int(0), value_blob(1))) {
            listener = null;
        }
    }
}
