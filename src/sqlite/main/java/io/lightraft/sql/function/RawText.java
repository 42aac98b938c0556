package io.lightraft.sql.function;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.sql.SQLException;
import org.sqlite.Function;
import org.sqlite.core.DB;
import org.sqlite.core.NativeDB;

/**
 * Returns text with arbitrary bytes from an SQL function. SQLite accepts any bytes, and old programs have stored text
 * that is not UTF-8. The driver can pass bytes internally, but its public API takes only strings.
 */
final class RawText {

    private RawText() {}

    /**
     * Sets the result of a call to a text with these bytes.
     *
     * @throws SQLException if reflection can't reach the driver, for example because it is in its own module
     */
    static void answer(Function call, DB database, byte[] text) throws SQLException {
        try {
            Field context = Function.class.getDeclaredField("context");
            Method result = NativeDB.class.getDeclaredMethod("result_text_utf8", long.class, byte[].class);
            context.setAccessible(true);
            result.setAccessible(true);
            result.invoke(database, context.getLong(call), text);
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw new SQLException("a text is not UTF-8", e);
        }
    }
}
