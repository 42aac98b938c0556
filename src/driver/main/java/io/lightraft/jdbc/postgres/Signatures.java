package io.lightraft.jdbc.postgres;

import static io.lightraft.jdbc.postgres.TextFunctions.padding;

import io.lightraft.jdbc.postgres.Types.Typed;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.text.Term;
import io.lightraft.jdbc.value.CompatibilityMode;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/**
 * The functions that the driver knows: the type of each one's result, and its SQL for SQLite. To add a function, add a
 * row. One without a row is refused, unless it is among the {@link SqliteFunctions}. Those have the type of the arguments
 * among which they choose, or none.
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

    /** Makes the term of a call. */
    interface Rule {
        Term of(Invocation call) throws SQLException;
    }

    record Signature(Result result, Rule rule) {}

    private static final Result CHOSEN = (types, call) -> types.oneOf(call.choices());
    private static final Result OF_ARGUMENT = (types, call) -> types.oneOf(call.arguments());
    private static final Translation KEPT = Invocation::keep;
    private static final Rule CLOCK = call -> call.computed(Term.UNTYPED, Clocks::now);
    private static final Signature UNKNOWN = new Signature(CHOSEN, call -> call.respelled(KEPT));

    private static final String CUT = "substr($1, 1, max($2, 0))";
    private static final Map<String, Signature> ROWS = new HashMap<>();

    static {
        // Choices
        row("COALESCE", CHOSEN, Choices::coalesce);
        row("NULLIF", CHOSEN, Choices::nullif);
        row("GREATEST", CHOSEN, call -> Choices.extreme(call, "max"));
        row("LEAST", CHOSEN, call -> Choices.extreme(call, "min"));

        row("MIN MAX LAG LEAD FIRST_VALUE LAST_VALUE NTH_VALUE", CHOSEN, KEPT);
        row("ANY ALL SOME", DataType.UNKNOWN, ArrayFunctions::requireSearch);

        // Numbers
        row("ABS", OF_ARGUMENT, KEPT);
        row("SIGN", Types::ofSign, NumberFunctions::ofExactValue);
        row("FLOOR CEIL CEILING TRUNC", Types::ofRounded, NumberFunctions::ofExactValue);
        rule("ROUND", Types::ofRounded, NumberFunctions::round);
        rule("MOD", Types::ofRemainder, NumberFunctions::mod);
        row("SQRT POWER EXP LN LOG LOG10", Types::ofPower, KEPT);
        row("PI DEGREES RADIANS SIN COS TAN ASIN ACOS ATAN ATAN2", DataType.DOUBLE, KEPT);
        row("POW", DataType.UNKNOWN, KEPT); // Hibernate's dialect computes with it by SQLite's rules
        row("COT SINH COSH TANH ASINH ACOSH ATANH", DataType.DOUBLE, KEPT);
        rule("RANDOM", always(DataType.DOUBLE), call -> call.computed(Term.DECIMAL, NumberFunctions::random));

        // Aggregates and windows
        row("COUNT", DataType.BIGINT, NumberFunctions::ofExactValue);
        row("SUM", Types::ofSum, call -> call.expressions().decimals.sum(call));
        row("AVG", Types::ofAverage, call -> call.expressions().decimals.average(call));
        rule("BOOL_OR", always(DataType.BOOLEAN), call -> call.passingOn(Term.UNTYPED, renamed("max")));
        rule("BOOL_AND EVERY", always(DataType.BOOLEAN), call -> call.passingOn(Term.UNTYPED, renamed("min")));
        row("STRING_AGG", DataType.TEXT, TextFunctions::stringAgg);
        row("ROW_NUMBER RANK DENSE_RANK", DataType.BIGINT, KEPT);
        row("CUME_DIST PERCENT_RANK", DataType.DOUBLE, KEPT);
        row("PERCENTILE_CONT PERCENTILE_DISC MODE", DataType.UNKNOWN, KEPT); // without WITHIN GROUP they are SQLite's
        row("NTILE", DataType.INTEGER, KEPT);
        row("VARIANCE", DataType.UNKNOWN, NumberFunctions::variance);

        // Texts
        row("LOWER", DataType.TEXT, LetterCase.LOWER::translate);
        row("UPPER", DataType.TEXT, LetterCase.UPPER::translate);
        row("LENGTH", DataType.INTEGER, KEPT);
        row("OCTET_LENGTH", DataType.INTEGER, TextFunctions::octetLength);
        row("CHAR_LENGTH CHARACTER_LENGTH", DataType.INTEGER, renamed("length"));
        row("TRIM REPLACE REVERSE", DataType.TEXT, KEPT);
        row("SHA256 UNISTR", DataType.UNKNOWN, KEPT);
        row("SUBSTR", DataType.TEXT, TextFunctions::substr);
        row("BTRIM LTRIM RTRIM", DataType.TEXT, TextFunctions::trim);
        row("SUBSTRING", DataType.TEXT, TextFunctions::substring);
        row("LEFT", DataType.TEXT, sql(2, "substr($1, 1, iif($2 < 0, max(length($1) + $2, 0), $2))"));
        row("RIGHT", DataType.TEXT, sql(2, "substr($1, iif($2 < 0, 1 - $2, max(length($1) - $2, 0) + 1))"));
        row(
                "LPAD",
                DataType.TEXT,
                sql(2, "(" + padding("' '") + " || " + CUT + ")", "(" + padding("$3") + " || " + CUT + ")"));
        row(
                "RPAD",
                DataType.TEXT,
                sql(2, "(" + CUT + " || " + padding("' '") + ")", "(" + CUT + " || " + padding("$3") + ")"));
        row("SPLIT_PART", DataType.TEXT, sql(3, TextFunctions.SPLIT_PART));
        row("REPEAT", DataType.TEXT, sql(2, "CASE WHEN $2 NOT NULL THEN replace(hex(zeroblob($2)), '00', $1) END"));
        row("STARTS_WITH", DataType.BOOLEAN, sql(2, "(instr($1, $2) = 1)"));
        row("STRPOS", DataType.INTEGER, renamed("instr"));
        row("POSITION", DataType.INTEGER, sql(2, "instr($2, $1)"));
        row("TO_CHAR", DataType.TEXT, ToChar::translate);
        row("VERSION", DataType.TEXT, sql(0, "'PostgreSQL " + CompatibilityMode.POSTGRESQL_VERSION + " (Lightraft)'"));
        row("CONCAT CONCAT_WS", DataType.TEXT, TextFunctions::concat);
        row("FORMAT", DataType.UNKNOWN, TextFunctions::format);
        row("REGEXP_SUBSTR", DataType.TEXT, TextFunctions::regexpSubstr);
        row("REGEXP_REPLACE", DataType.TEXT, TextFunctions::regexpReplace);

        // Dates and times
        rule("NOW CURRENT_TIMESTAMP LOCALTIMESTAMP SYSDATE CURRENT_DATE CURRENT_TIME LOCALTIME", Clocks::typeOf, CLOCK);
        rule("CLOCK_TIMESTAMP STATEMENT_TIMESTAMP TRANSACTION_TIMESTAMP", Clocks::typeOf, CLOCK);
        rule("TIMEZONE", AtTimeZone::typeOf, AtTimeZone::timezone);
        rule(
                "DATE",
                (types, call) -> Typed.of(call.arguments().size() == 1 ? DataType.DATE : DataType.UNKNOWN),
                TimeFunctions::date);
        rule("EXTRACT", TimeFunctions::typeOfExtract, TimeFunctions::extract);
        row("DATE_PART", DataType.DOUBLE, TimeFunctions::datePart);
        row("DATE_TRUNC", Truncation::typeOf, Truncation::translate);
        row("AGE", DataType.UNKNOWN, refused("Subtract two dates, or compare born + INTERVAL '18 years' with a date."));
        row("MAKE_INTERVAL", DataType.INTERVAL, Intervals::make);

        // Arrays, JSON and rows
        row("ARRAY", DataType.ARRAY, ArrayFunctions::construct);
        row("ARRAY_AGG", DataType.ARRAY, ArrayFunctions::aggregate);
        row("CARDINALITY", DataType.INTEGER, renamed("json_array_length"));
        row("JSON_ARRAY_LENGTH JSONB_ARRAY_LENGTH", DataType.INTEGER, JsonFunctions::arrayLength);
        row("ARRAY_LENGTH", DataType.INTEGER, sql(2, "nullif(json_array_length($1) * ($2 = 1), 0)"));
        row("JSON_AGG JSONB_AGG", DataType.JSON, JsonFunctions::aggregate);
        row("JSON_BUILD_OBJECT JSONB_BUILD_OBJECT", DataType.JSON, JsonFunctions::buildObject);
        row("JSON_BUILD_ARRAY JSONB_BUILD_ARRAY", DataType.JSON, JsonFunctions::buildArray);
        row("TO_JSON TO_JSONB ROW_TO_JSON", DataType.JSON, JsonFunctions::toJson);
        row(
                "JSONB_SET",
                (types, call) -> Typed.of(JsonOperators.isSqlites(call) ? DataType.UNKNOWN : DataType.JSONB),
                call -> call.expressions().jsonb.set(call));
        row(
                "JSONB_EXTRACT_PATH",
                DataType.JSONB,
                call -> call.expressions().jsonb.extract(call));
        row("JSON_EXTRACT_PATH", DataType.JSON, call -> call.expressions().jsonb.extract(call));
        row(
                "JSONB_EXTRACT_PATH_TEXT JSON_EXTRACT_PATH_TEXT",
                DataType.TEXT,
                call -> call.expressions().jsonb.extract(call));
        row(
                "JSONB_EACH JSONB_OBJECT",
                DataType.UNKNOWN,
                refused("Select key and value from json_each, or write jsonb_build_object."));
        row("JSONB_INSERT", DataType.UNKNOWN, JsonFunctions::refusePath);
        row("JSON_ARRAY JSON_OBJECT JSON_GROUP_ARRAY", DataType.UNKNOWN, JsonFunctions::addOffsets);
        rule(
                "GENERATE_SERIES",
                Series::typeOf,
                call -> call.computed(
                        call.type().is(DataType.Kind.DECIMAL) ? Term.DECIMAL : Term.UNTYPED,
                        call.expressions().series::translate));

        // Keys
        row("GEN_RANDOM_UUID UUID_GENERATE_V4 RANDOM_UUID UUIDV4 UUID", DataType.UUID, renamed("uuid4"));
        row("UUIDV7", DataType.UUID, renamed("uuid7"));
        row("PG_GET_SERIAL_SEQUENCE", DataType.UNKNOWN, KEPT); // the call around it reads it
        row("NEXTVAL CURRVAL SETVAL", DataType.BIGINT, SequenceFunctions::translate);
    }

    private Signatures() {}

    static Signature of(Call call) {
        return ROWS.getOrDefault(call.function(), UNKNOWN);
    }

    static boolean has(Call call) {
        return ROWS.containsKey(call.function());
    }

    /** Whether it gives the current time. */
    static boolean isClock(Call call) {
        return of(call).rule.equals(CLOCK);
    }

    private static void row(String functions, DataType result, Translation translation) {
        row(functions, always(result), translation);
    }

    /** For a function that stays a call; see {@link Invocation#respelled}. */
    private static void row(String functions, Result result, Translation translation) {
        rule(functions, result, call -> call.respelled(translation));
    }

    /** @param functions in upper case, with spaces between them */
    private static void rule(String functions, Result result, Rule rule) {
        for (String function : functions.split(" ", -1)) {
            ROWS.put(function, new Signature(result, rule));
        }
    }

    private static Result always(DataType type) {
        return (types, call) -> Typed.of(type);
    }

    /** For a function of which SQLite would report another fault first. */
    private static Translation refused(String advice) {
        return call -> {
            throw call.refusal(advice);
        };
    }

    private static Translation renamed(String function) {
        return call -> call.rename(function);
    }

    /** @param templates for so many arguments, for one more, and so on; see {@link Invocation#fill} */
    private static Translation sql(int fewest, String... templates) {
        return call -> {
            if (call.count() < fewest || call.count() >= fewest + templates.length) {
                throw Schema.invalid("wrong number of arguments to function "
                        + call.function().toLowerCase(Locale.ROOT) + "()");
            }
            call.fill(templates[call.count() - fewest]);
        };
    }
}
