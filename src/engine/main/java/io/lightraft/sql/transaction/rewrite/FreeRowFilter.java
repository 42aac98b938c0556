package io.lightraft.sql.transaction.rewrite;

import io.lightraft.sql.text.SqlText;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.sqlite.Function;
import org.sqlite.core.Codes;

/** The SQL function by which a {@link QueryPlan} with SKIP LOCKED leaves out rows. Confined to its connection's user. */
public final class FreeRowFilter extends Function {

    static final String NAME = SqlText.RESERVED_PREFIX + "_is_free";

    public interface Test {
        /** Whether a row of one of the plan's sources can be locked at once. */
        boolean isFree(int source, List<@Nullable Object> key);
    }

    private Test test = (source, key) -> true;

    public void defineOn(Connection connection) throws SQLException {
        create(connection, NAME, this, /* nArgs= */ -1, 0);
    }

    public void use(Test newTest) {
        test = newTest;
    }

    @Override
    protected void xFunc() throws SQLException {
        List<@Nullable Object> key = new ArrayList<>(1);
        for (int i = 1; i < args(); i++) {
            key.add(
                    switch (value_type(i)) {
                        case Codes.SQLITE_INTEGER -> Long.valueOf(value_long(i));
                        case Codes.SQLITE_FLOAT -> Double.valueOf(value_double(i));
                        case Codes.SQLITE_TEXT -> value_text(i);
                        case Codes.SQLITE_BLOB -> Objects.requireNonNullElse(value_blob(i), new byte[0]);
                        default -> null;
                    });
        }
        boolean hasRow = key.get(0) != null; // an outer join may have none
        result(!hasRow || test.isFree(value_int(0), key) ? 1 : 0);
    }
}
