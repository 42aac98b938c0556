package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.postgres.Types.Typed;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.SyntaxTree;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/** The types of arguments that functions take in PostgreSQL. SQLite would read a text as 0, and a date as its year. */
final class ArgumentTypes {

    private enum Takes {
        TEXT,
        STRING,
        /** Hibernate's dialect edits the texts of dates and times. */
        STORED_TEXT,
        INTEGER,
        POSITION_OR_PATTERN,
        NUMBER,
        AMOUNT,
        BOOLEAN,
        TIME,
        JSON,
        ANY;

        boolean fits(DataType type) {
            return switch (this) {
                case TEXT -> type.is(Kind.TEXT);
                case STRING -> type.is(Kind.TEXT, Kind.BYTES);
                case STORED_TEXT -> type.is(Kind.TEXT, Kind.BYTES) || type.isTemporal();
                case INTEGER -> type.is(Kind.INTEGER);
                case POSITION_OR_PATTERN -> type.is(Kind.INTEGER, Kind.TEXT);
                case NUMBER -> type.isNumber();
                case AMOUNT -> type.isNumber() || type.is(Kind.INTERVAL);
                case BOOLEAN -> type.is(Kind.BOOLEAN);
                case TIME -> type.isTemporal() || type.is(Kind.INTERVAL);
                case JSON -> type.is(Kind.JSON, Kind.ARRAY, Kind.TEXT);
                case ANY -> true;
            };
        }
    }

    private static final Map<String, List<Takes>> ROWS = new HashMap<>();

    static {
        row("ABS SIGN FLOOR CEIL CEILING SQRT EXP LN LOG10 DEGREES RADIANS VARIANCE", Takes.NUMBER);
        row("SIN COS TAN COT ASIN ACOS ATAN SINH COSH TANH ASINH ACOSH ATANH", Takes.NUMBER);
        row("MOD POWER POW LOG ATAN2", Takes.NUMBER, Takes.NUMBER);
        row("ROUND TRUNC", Takes.NUMBER, Takes.INTEGER);
        row("SUM AVG", Takes.AMOUNT);
        row("BOOL_OR BOOL_AND EVERY", Takes.BOOLEAN);
        row("NTILE", Takes.INTEGER);
        row("PI RANDOM VERSION GEN_RANDOM_UUID");
        row("LAG LEAD NTH_VALUE", Takes.ANY, Takes.INTEGER, Takes.ANY);
        row("TO_JSON TO_JSONB JSON_AGG JSONB_AGG ARRAY_AGG", Takes.ANY);
        row("LOWER UPPER CHAR_LENGTH CHARACTER_LENGTH REVERSE", Takes.TEXT);
        row("LENGTH OCTET_LENGTH", Takes.STORED_TEXT);
        row("TRIM BTRIM LTRIM STRING_AGG STRPOS POSITION STARTS_WITH", Takes.STRING, Takes.STRING);
        row("RTRIM", Takes.STORED_TEXT, Takes.STRING);
        row("REPLACE", Takes.STORED_TEXT, Takes.TEXT, Takes.TEXT);
        row("SUBSTR", Takes.STORED_TEXT, Takes.INTEGER, Takes.INTEGER);
        row("SUBSTRING", Takes.STRING, Takes.POSITION_OR_PATTERN, Takes.POSITION_OR_PATTERN);
        row("LEFT RIGHT REPEAT LPAD RPAD", Takes.TEXT, Takes.INTEGER, Takes.TEXT);
        row("SPLIT_PART", Takes.TEXT, Takes.TEXT, Takes.INTEGER);
        row("REGEXP_REPLACE REGEXP_SUBSTR", Takes.TEXT, Takes.TEXT, Takes.ANY, Takes.ANY, Takes.ANY, Takes.ANY);
        row("EXTRACT DATE_PART DATE_TRUNC", Takes.TEXT, Takes.TIME, Takes.TEXT);
        row("CARDINALITY ARRAY_LENGTH JSON_ARRAY_LENGTH JSONB_ARRAY_LENGTH", Takes.JSON, Takes.ANY);
    }

    private ArgumentTypes() {}

    private static void row(String functions, Takes... arguments) {
        for (String function : functions.split(" ", -1)) {
            ROWS.put(function, List.of(arguments));
        }
    }

    /** Whether it computes with its first argument, so that it matters whether that is a decimal. */
    static boolean takesNumber(Call call) {
        List<Takes> row = ROWS.getOrDefault(call.function(), List.of());
        return !row.isEmpty() && (row.getFirst() == Takes.NUMBER || row.getFirst() == Takes.AMOUNT);
    }

    /** Returns the arguments that it computes with. */
    static List<Expression> numbersOf(Call call) {
        List<Takes> row = ROWS.getOrDefault(call.function(), List.of());
        return IntStream.range(0, Math.min(row.size(), call.arguments().size()))
                .filter(i -> row.get(i).fits(DataType.INTEGER) && !row.get(i).fits(DataType.TEXT))
                .mapToObj(call.arguments()::get)
                .toList();
    }

    /** Returns the arguments that are booleans. */
    static List<Expression> conditionsOf(Call call) {
        return ROWS.getOrDefault(call.function(), List.of()).equals(List.of(Takes.BOOLEAN))
                ? call.arguments()
                : List.of();
    }

    /** The translation or the node refuses a call that has too few arguments. */
    static void require(Call call, Types types, SyntaxTree tree) throws SQLException {
        List<Takes> row = ROWS.get(call.function());
        if (row == null) {
            return;
        } else if (call.arguments().size() > row.size()) {
            throw Invalid.statement(
                    Invalid.UNDEFINED_FUNCTION,
                    "wrong number of arguments to function " + call.function().toLowerCase(Locale.ROOT)
                            + "(). Remove the last one.");
        }
        for (int i = 0; i < call.arguments().size(); i++) {
            Expression argument = call.arguments().get(i);
            Typed typed = types.typed(argument);
            Takes wanted = row.get(i);
            if (typed.isCertain() && !wanted.fits(typed.type())) {
                throw Invalid.statement(
                        Invalid.UNDEFINED_FUNCTION,
                        "The function " + call.function().toLowerCase(Locale.ROOT) + " does not exist for an argument"
                                + " of type " + typed.type().name() + ". Add a cast to "
                                + Refusal.shortened(tree.source(argument)) + ".");
            } else if (argument.bare() instanceof Literal text
                    && text.kind() == Literal.Kind.TEXT
                    && (wanted == Takes.INTEGER || wanted == Takes.NUMBER)) {
                Literals.require(text.value(), wanted == Takes.INTEGER ? DataType.INTEGER : DataType.DOUBLE);
            }
        }
    }
}
