package io.lightraft.sql.rows;

import io.lightraft.sql.text.Token;
import java.io.IOException;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks the foreign keys that one transaction's rows have changed. SQLite doesn't, as they are written through aliases. A
 * violation counts only if it is still there at the end of its statement or, if it is deferred, of the transaction.
 */
public interface ForeignKeyCheck extends AutoCloseable {

    /**
     * Call it once a row has changed. Either side is empty if the row is absent there.
     *
     * @param kept the columns of a row that is inserted again which have not changed
     */
    void changed(StoredTable table, List<@Nullable Object> before, List<@Nullable Object> after, BitSet kept)
            throws SQLException, IOException;

    /** Call it after a statement's rows. SQLite has checked its immediate keys on the leader, so a retry may succeed. */
    void afterRows() throws SQLException, IOException, RowApplier.Mismatch;

    /** Call it before a statement whose foreign keys SQLite checks itself. */
    void beforeStatement() throws SQLException, IOException;

    /** Whether the deferred keys hold. Call it at the end of the transaction. */
    boolean holds() throws SQLException, IOException;

    @Override
    void close();

    static RowApplier.Mismatch noLongerFits(ForeignKeyQueries key) {
        return new RowApplier.Mismatch("its rows no longer fit a foreign key that refers to "
                + Token.quoted(key.parent().name()));
    }
}
