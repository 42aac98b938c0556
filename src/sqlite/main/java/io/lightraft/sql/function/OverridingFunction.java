package io.lightraft.sql.function;

import io.lightraft.sql.command.SqlErrors;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.sqlite.Function;
import org.sqlite.SQLiteConnection;

/** An SQL function written in Java. Whatever it throws is passed on to the caller as an SQL error. */
public class OverridingFunction extends Function {

    public interface Body {
        @Nullable
        Object answer(Arguments arguments) throws SQLException;
    }

    /** The arguments of one call. Each is fetched from SQLite on demand. */
    public final class Arguments {

        private Arguments() {}

        /** Returns an argument as a Long, Double, String, byte[] or null. */
        public @Nullable Object get(int index) throws SQLException {
            return switch (value_type(index)) {
                case INTEGER -> value_long(index);
                case REAL -> value_double(index);
                case 3 -> new String(bytes(index), StandardCharsets.UTF_8); // value_text() takes five times as long
                case 4 -> bytes(index);
                default -> null;
            };
        }

        public List<@Nullable Object> all() throws SQLException {
            @Nullable Object[] all = new Object[args()];
            for (int i = 0; i < all.length; i++) {
                all[i] = get(i);
            }
            return Arrays.asList(all);
        }

        /** Returns an argument converted to text as SQLite does it: the digits of a number, and null for NULL. */
        byte @Nullable [] text(int index) throws SQLException {
            return value_type(index) == NULL ? null : bytes(index);
        }

        public double real(int index) throws SQLException {
            return value_double(index);
        }

        /** Returns an argument converted to an integer as SQLite does it: 16 for '16 or so', and 0 for NULL. */
        long integer(int index) throws SQLException {
            return value_long(index);
        }
    }

    /**
     * SQLite's flag for a deterministic function. Without it, a schema that indexes a date can't be opened. CURRENT_*
     * and random() must not have it.
     */
    public static final int DETERMINISTIC = 0x800;

    private static final int INNOCUOUS = 0x200000;

    /**
     * SQLite's flag for UTF-8. Without it the driver's own functions, which are registered for UTF-8, would win over
     * ours.
     */
    private static final int UTF8 = 1;

    static final int INTEGER = 1;
    static final int REAL = 2;
    static final int NULL = 5;

    private static final String FAULT = "a function failed on this node: ";

    /** The message of this thread's last fault. An error's text alone proves nothing: RAISE can produce any text. */
    private static final ThreadLocal<String> LAST_FAULT = new ThreadLocal<>();

    private static final String INTERRUPTED = "a function was interrupted";

    /** What interrupted a function on this thread. The driver can only report it to SQLite as an ordinary error. */
    private static final ThreadLocal<SQLException> INTERRUPTION = new ThreadLocal<>();

    /** An empty blob, for which the driver gives null. */
    private static final byte[] NO_BYTES = {};

    private final String name;
    private final Body body;
    private final Arguments arguments = new Arguments();

    OverridingFunction(String name, Body body) {
        this.name = name;
        this.body = body;
    }

    /**
     * Defines a function on a connection.
     *
     * @param arguments the number of arguments; -1 for any number
     */
    public static void define(SQLiteConnection connection, String name, int arguments, int flags, Body body)
            throws SQLException {
        new OverridingFunction(name, body).define(connection, arguments, flags);
    }

    final void define(SQLiteConnection connection, int count, int flags) throws SQLException {
        Function.create(connection, name, this, count, flags | INNOCUOUS | UTF8);
    }

    /**
     * Whether a statement failed because a function hit a fault of this node. To SQLite that is an ordinary error. Call
     * it once, on the thread that ran the statement.
     */
    public static boolean isFault(SQLException e) {
        String fault = LAST_FAULT.get();
        LAST_FAULT.remove();
        return SqlErrors.message(e).equals(fault);
    }

    /** Returns a statement's failure as SQLITE_INTERRUPT if one of its functions was interrupted, or else unchanged. */
    public static SQLException restoreInterruption(SQLException e) {
        SQLException interruption = INTERRUPTION.get();
        INTERRUPTION.remove();
        return interruption != null && SqlErrors.message(e).equals(INTERRUPTED) ? interruption : e;
    }

    @Override
    protected final void xFunc() throws SQLException {
        try {
            if (!tryFastPath()) {
                answer(body.answer(arguments));
            }
        } catch (SQLException e) {
            if (SqlErrors.isPrimary(e, SqlErrors.INTERRUPT)) {
                INTERRUPTION.set(e);
                error(INTERRUPTED);
            } else {
                error(SqlErrors.isDeterministic(e) ? SqlErrors.message(e) : fault(e));
            }
        } catch (RuntimeException e) {
            error(name + "() can't take this value"); // fails the same way on every node
        } catch (Throwable e) {
            error(fault(e));
        }
    }

    /** Records a fault of this node, and returns the error message for it. */
    static String fault(Throwable cause) {
        String message = FAULT + cause;
        LAST_FAULT.set(message);
        return message;
    }

    /** Sets the result through a fast path, if the function has one for these arguments. Returns whether it did. */
    boolean tryFastPath() throws SQLException {
        return false;
    }

    private byte[] bytes(int i) throws SQLException {
        return Objects.requireNonNullElse(value_blob(i), NO_BYTES);
    }

    private void answer(@Nullable Object value) throws SQLException {
        if (value == null) {
            result();
        } else if (value instanceof Number number && !(value instanceof Double)) {
            result(number.longValue());
        } else if (value instanceof Double number) {
            result(number);
        } else if (value instanceof byte[] blob) {
            result(blob);
        } else {
            result(value.toString());
        }
    }
}
