package io.lightraft.sql.transaction.rewrite;

import io.lightraft.sql.text.SqlText;
import java.sql.Connection;
import java.sql.SQLException;
import org.sqlite.Function;
import org.sqlite.core.Codes;

/** The SQL function by which a {@link QueryPlan} with SKIP LOCKED leaves out rows. Confined to its connection's user. */
public final class FreeRowFilter extends Function {

    static final String NAME = SqlText.RESERVED_PREFIX + "_is_free";

    public interface Test {
        /** Whether a row of one of the plan's sources can be locked at once. */
        boolean isFree(int source, long rowid);
    }

    private Test test = (source, rowid) -> true;

    public void defineOn(Connection connection) throws SQLException {
        create(connection, NAME, this, 2, 0);
    }

    public void use(Test newTest) {
        test = newTest;
    }

    @Override
    protected void xFunc() throws SQLException {
        boolean hasRow = value_type(1) != Codes.SQLITE_NULL; // an outer join may have none
        result(!hasRow || test.isFree(value_int(0), value_long(1)) ? 1 : 0);
    }
}
