package io.lightraft.sql.feed;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.sqlite.Function;
import org.sqlite.core.Codes;

/** An SQL function that gets its texts as they are stored, in the values of {@link RowCodec}. */
public abstract class RawFunction extends Function {

    protected final @Nullable Object argument(int i) throws SQLException {
        return switch (value_type(i)) {
            case Codes.SQLITE_INTEGER -> Long.valueOf(value_long(i));
            case Codes.SQLITE_FLOAT -> Double.valueOf(value_double(i));
            case Codes.SQLITE_TEXT -> new RowCodec.Text(RawStatements.orEmpty(value_blob(i)));
            case Codes.SQLITE_BLOB -> RawStatements.orEmpty(value_blob(i));
            default -> null;
        };
    }

    protected final List<@Nullable Object> arguments() throws SQLException {
        int count = args();
        List<@Nullable Object> values = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            values.add(argument(i));
        }
        return values;
    }
}
