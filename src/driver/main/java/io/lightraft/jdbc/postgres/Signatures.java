package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.Types.Typed;
import io.lightraft.jdbc.syntax.Expression.Call;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;

/**
 * The functions that the driver knows: the type of each one's result, and its SQL for SQLite. To add a function, add a
 * row. One without a row is sent as it is, and has the type of the arguments among which it chooses, or none.
 */
final class Signatures {
    /** Infers the type of a call. */
    interface Result {
        Typed of(Types types, Call call) throws SQLException;
    }

    /** Replaces a call, or parts of it. */
    interface Translation {
        void write(Invocation call) throws SQLException;
    }

    record Signature(Result result, Translation translation) {}

    private static final Result CHOSEN = (types, call) -> types.oneOf(call.choices());
    private static final Result OF_ARGUMENT = (types, call) -> types.oneOf(call.arguments());
    private static final Translation KEPT = Invocation::keep;
    private static final Translation CLOCK = Clocks::now;
    private static final Signature UNKNOWN = new Signature(CHOSEN, KEPT);
    private static final Map<String, Signature> ROWS = new HashMap<>();

    static {
        // Choices
        row("COALESCE", CHOSEN, Choices::coalesce);
        row("NULLIF", CHOSEN, Choices::nullif);
        row("GREATEST", CHOSEN, call -> Choices.extreme(call, "max"));
        row("LEAST", CHOSEN, call -> Choices.extreme(call, "min"));

        // Numbers
        row("ABS", OF_ARGUMENT, KEPT);
        row("SIGN", OF_ARGUMENT, NumberFunctions::ofExactValue);
        row("FLOOR CEIL CEILING TRUNC", Types::ofRounded, NumberFunctions::ofExactValue);
        row("ROUND", Types::ofRounded, NumberFunctions::round);
        row("MOD", Types::ofRemainder, NumberFunctions::mod);
        row("SQRT POWER EXP LN", DataType.DOUBLE, KEPT);
        row("RANDOM", DataType.DOUBLE, NumberFunctions::random);

        // Aggregates and windows
        row("COUNT", DataType.BIGINT, NumberFunctions::ofExactValue);
        row("SUM", Types::ofSum, KEPT);
        row("AVG", Types::ofAverage, KEPT);
        row("ROW_NUMBER RANK DENSE_RANK", DataType.BIGINT, KEPT);

        // Texts
        row("LOWER", DataType.TEXT, renamed("unicode_lower"));
        row("UPPER", DataType.TEXT, renamed("unicode_upper"));
        row("LENGTH", DataType.INTEGER, KEPT);
        row("CHAR_LENGTH CHARACTER_LENGTH", DataType.INTEGER, renamed("length"));
        row("TRIM SUBSTR REPLACE", DataType.TEXT, KEPT);
        row("BTRIM LTRIM RTRIM", DataType.TEXT, TextFunctions::trim);
        row("SUBSTRING", DataType.TEXT, TextFunctions::substring);
        row("CONCAT CONCAT_WS", DataType.TEXT, TextFunctions::concat);
        row("REGEXP_REPLACE", DataType.TEXT, TextFunctions::regexpReplace);

        // Dates and times
        row("NOW CURRENT_TIMESTAMP LOCALTIMESTAMP SYSDATE", DataType.TIMESTAMP, CLOCK);
        row("CLOCK_TIMESTAMP STATEMENT_TIMESTAMP TRANSACTION_TIMESTAMP", DataType.TIMESTAMP, CLOCK);
        row("CURRENT_DATE", DataType.DATE, CLOCK);
        row("CURRENT_TIME LOCALTIME", DataType.TIME, CLOCK);
        row("TIMEZONE", DataType.TIMESTAMP, Clocks::timezone);
        row("DATE", (types, call) -> Typed.of(call.arguments().size() == 1 ? DataType.DATE : DataType.UNKNOWN), KEPT);
        row("EXTRACT", DataType.NUMERIC, Times::extract);

        // Arrays and JSON
        row("ARRAY", DataType.ARRAY, call -> {
            call.expressions().arrays.put(call.node(), call.list());
            call.replace("json_array(" + call.list() + ")");
        });

        // Keys
        row("GEN_RANDOM_UUID UUID_GENERATE_V4 RANDOM_UUID UUIDV4 UUID", DataType.UUID, renamed("uuid4"));
        row("UUIDV7", DataType.UUID, renamed("uuid7"));
        row("NEXTVAL CURRVAL SETVAL", DataType.BIGINT, SequenceFunctions::translate);
    }

    private Signatures() {}

    static Signature of(Call call) {
        return ROWS.getOrDefault(call.function(), UNKNOWN);
    }

    /** Whether it gives the current time. */
    static boolean isClock(Call call) {
        return of(call).translation.equals(CLOCK);
    }

    private static void row(String functions, DataType result, Translation translation) {
        row(functions, (types, call) -> Typed.of(result), translation);
    }

    /** @param functions in upper case, with spaces between them */
    private static void row(String functions, Result result, Translation translation) {
        for (String function : functions.split(" ", -1)) {
            ROWS.put(function, new Signature(result, translation));
        }
    }

    private static Translation renamed(String function) {
        return call -> call.rename(function);
    }
}
