package io.lightraft.jdbc.postgres;

import static io.lightraft.jdbc.text.SqlNames.quote;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.postgres.Times.Interval;
import io.lightraft.jdbc.text.OperandTypes;
import io.lightraft.jdbc.text.Tokens;
import io.lightraft.jdbc.text.Tokens.Range;
import java.sql.SQLException;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Rewrites what SQLite would read differently in the expressions of a statement: LIKE, casts, date arithmetic, the
 * current time, and names of schemas. It finds operands and their types, and passes over all other words. What it doesn't
 * know stays, for SQLite to run or refuse.
 */
final class Expressions {

    /** Where the SQL stands. */
    interface Context {
        /** Returns the type of a column or subquery, or {@link DataType#UNKNOWN}. */
        DataType typeOf(Range operand) throws SQLException;

        /** Returns a built-in type or an enum, and refuses others. */
        DataType typeNamed(String written) throws SQLException;

        /** Returns the offset of the current time. */
        ZoneOffset offset(String construct) throws SQLException;

        /** Returns what stands for a call of {@code nextval}, {@code currval} or {@code setval}. */
        String sequenceCall(String function, String sequence, List<String> arguments) throws SQLException;

        /** Whether {@code types=declared} passes over the SQL, so that comparisons and divisions are converted here. */
        boolean isDefinition();

        boolean likeRespectsCase();
    }

    /** @param interval present for an interval, which only {@code +} and {@code -} can consume */
    private record Operand(Range range, DataType type, Optional<Interval> interval) {

        Operand(int first, int last, DataType type) {
            this(new Range(first, last), type, Optional.empty());
        }

        int next() {
            return range.last() + 1;
        }
    }

    private static final Set<String> KEYWORDS =
            Set.of(("ALL AND ANY AS BETWEEN BY CHECK COLLATE DISTINCT ELSE END ESCAPE"
                            + " EXISTS FROM HAVING IN INTO IS JOIN LIKE LIMIT NOT OFFSET ON OR REFERENCES RETURNING SELECT SET THEN"
                            + " UPDATE USING VALUES WHEN WHERE")
                    .split(" "));

    private static final String[] COMPARISONS = {"=", "<>", "!=", "<", "<=", ">", ">="};

    private final Tokens tokens;
    private final Context context;
    private final Casts casts;

    /** The types of the operands found so far, by their tokens. */
    private final Map<Range, DataType> types = new HashMap<>();

    /** The intervals that are alone in parentheses, by the opening one. */
    private final Map<Integer, Interval> enclosedIntervals = new HashMap<>();

    Expressions(Tokens tokens, Context context, Casts casts) {
        this.tokens = tokens;
        this.context = context;
        this.casts = casts;
    }

    /** Edits all tokens, and returns the result. */
    Value rewrite() throws SQLException {
        Range all = new Range(0, tokens.size() - 1);
        scan(all);
        return value(all);
    }

    /** Edits only some tokens, and returns their type. */
    DataType typeOf(Range expression) throws SQLException {
        scan(expression);
        return value(expression).type();
    }

    /** Returns some tokens after {@link #rewrite}. They have a type if they are one operand. */
    Value value(Range range) {
        return new Value(tokens.output(range), types.getOrDefault(range, DataType.UNKNOWN));
    }

    private Value value(Operand operand) {
        return new Value(tokens.output(operand.range), operand.type);
    }

    private Operand replace(int first, int last, String sql, DataType type) {
        if (!sql.equals(tokens.output(new Range(first, last)))) {
            tokens.replace(first, last, sql);
        }
        return new Operand(first, last, type);
    }

    private Refusal refusal(int first, int last, String advice) {
        return new Refusal(tokens.source(new Range(first, last)), advice);
    }

    private void scan(Range range) throws SQLException {
        int at = range.first();
        while (at <= range.last()) {
            at = startsOperand(at) ? comparison(at).next() : keyword(at);
        }
    }

    private void scanInside(int open) throws SQLException {
        scan(new Range(open + 1, tokens.partner(open) - 1));
    }

    /** Handles a token that begins no operand, and returns the next one to look at. */
    private int keyword(int at) throws SQLException {
        boolean isCall = tokens.is(at + 1, "(") && tokens.split(at + 1, ",").size() > 1;
        if (tokens.is(at, "LIKE") && startsOperand(at + 1) && !isCall) {
            return like(at);
        } else if (tokens.is(at, "COLLATE")) {
            int name = tokens.is(at + 2, ".") ? at + 3 : at + 1;
            if (tokens.name(name).matches("default|C|POSIX")) {
                tokens.replace(at, name, "");
            }
            return name + 1;
        } else if (tokens.is(at, "ANY") && tokens.is(at - 1, "=") && tokens.is(at + 1, "(")) {
            return anyOfArray(at);
        } else if (tokens.is(at, "~") && context.isDefinition() && !tokens.is(at + 1, "~") && !tokens.is(at - 1, "~")) {
            return regularExpression(at);
        }
        return at + 1;
    }

    private int like(int at) throws SQLException {
        Operand pattern = concatenation(at + 1);
        boolean escapes = tokens.is(pattern.next(), "ESCAPE") && startsOperand(pattern.next() + 1);
        Operand last = escapes ? concatenation(pattern.next() + 1) : pattern;
        if (!context.likeRespectsCase()) {
            if (escapes && value(last).text().equals(Optional.of(""))) { // SQLite's way to say that none escapes
                tokens.replace(pattern.next(), last.range.last(), "");
            }
            return last.next();
        }
        String glob = LikePatterns.toGlob(value(pattern), escapes ? value(last) : LikePatterns.DEFAULT_ESCAPE);
        return replace(at, last.range.last(), "GLOB " + glob, DataType.BOOLEAN).next();
    }

    /** {@code = ANY (ARRAY[…])} is how pg_dump writes IN. */
    private int anyOfArray(int any) throws SQLException {
        int array = any + 1;
        while (tokens.is(array, "(")) {
            array++;
        }
        if (!isArray(array)) {
            return any + 1;
        }
        return replace(any - 1, tokens.partner(any + 1), "IN (" + items(array) + ")", DataType.BOOLEAN)
                .next();
    }

    private boolean isArray(int at) {
        return tokens.is(at, "ARRAY") && tokens.word(at + 1).startsWith("[");
    }

    /** The scanner takes the brackets for one name. */
    private String items(int array) throws SQLException {
        return new Expressions(new Tokens(tokens.name(array + 1)), context, casts)
                .rewrite()
                .sql();
    }

    private int regularExpression(int tilde) {
        int first = tokens.is(tilde - 1, "!") ? tilde - 1 : tilde;
        String operator = first < tilde ? "NOT REGEXP" : "REGEXP";
        if (tokens.is(tilde + 1, "*")) {
            return replace(first, tilde + 1, operator + " '(?i)' ||", DataType.BOOLEAN)
                    .next();
        }
        return replace(first, tilde, operator, DataType.BOOLEAN).next();
    }

    private boolean startsOperand(int at) {
        String word = tokens.word(at);
        if (word.isEmpty() || KEYWORDS.contains(word)) {
            return false;
        } else if (tokens.is(at, "(", "CASE")) {
            return tokens.partner(at) > at;
        } else if (tokens.is(at, "+", "-")) {
            return startsOperand(at + 1);
        }
        char first = word.charAt(0);
        return Character.isLetterOrDigit(first) || "_'\"`[".indexOf(first) >= 0 || tokens.parameter(at) > 0;
    }

    private boolean continues(Operand left, String... operators) {
        return tokens.is(left.next(), operators) && startsOperand(left.next() + 1);
    }

    private Operand comparison(int at) throws SQLException {
        Operand left = concatenation(at);
        int operator = tokens.is(left.next(), "NOT") ? left.next() + 1 : left.next();
        List<Range> sides = new ArrayList<>(List.of(left.range));
        Operand last;
        if (tokens.is(operator, "IN") && tokens.is(operator + 1, "(") && startsOperand(operator + 1)) {
            last = group(operator + 1);
            sides.addAll(tokens.split(operator + 1, ","));
        } else if ((tokens.is(operator, COMPARISONS) || tokens.is(operator, "BETWEEN"))
                && startsOperand(operator + 1)) {
            last = concatenation(operator + 1);
            sides.add(last.range);
            if (tokens.is(operator, "BETWEEN") && continues(last, "AND")) {
                last = concatenation(last.next() + 1);
                sides.add(last.range);
            }
        } else {
            return left;
        }
        makeComparable(sides);
        return remember(new Operand(at, last.range.last(), DataType.BOOLEAN));
    }

    /** Gives literals the type of what they are compared with, and a date that of a timestamp. */
    private void makeComparable(List<Range> sides) throws SQLException {
        DataType type = widest(sides);
        if (!type.is(Kind.BOOLEAN) && (!context.isDefinition() || type.isNumber())) {
            return;
        }
        for (Range side : sides) {
            Value value = value(side);
            if (value.text().isPresent() || value.type().is(Kind.DATE)) {
                replace(side.first(), side.last(), casts.convert(value, type), type);
            }
        }
    }

    private Operand remember(Operand operand) {
        types.put(operand.range, operand.type);
        return operand;
    }

    /** PostgreSQL joins texts after it has computed, and SQLite before. */
    private Operand concatenation(int at) throws SQLException {
        Operand first = sum(at);
        if (first.interval.isPresent() && tokens.is(at - 1, "(") && tokens.partner(at - 1) == first.next()) {
            enclosedIntervals.put(at - 1, first.interval.get());
            return first;
        }
        Operand last = withoutInterval(first);
        while (continues(last, "||")) {
            if (last.equals(first)) {
                asPart(first);
            }
            last = withoutInterval(sum(last.next() + 1));
            asPart(last);
        }
        return remember(last.equals(first) ? first : new Operand(at, last.range.last(), DataType.TEXT));
    }

    private void asPart(Operand part) throws SQLException {
        replace(part.range.first(), part.range.last(), casts.assign(value(part), DataType.TEXT), DataType.TEXT);
        if (tokens.find(part.range.first(), part.next(), "+", "-", "*", "/", "%") >= 0) {
            tokens.wrap(part.range, sql -> "(" + sql + ")");
        }
    }

    private Operand withoutInterval(Operand operand) throws SQLException {
        if (operand.interval.isPresent()) {
            throw refusal(
                    operand.range.first(),
                    operand.range.last(),
                    "An interval can only be added to a date or timestamp.");
        }
        return operand;
    }

    private Operand sum(int at) throws SQLException {
        Operand left = product(at);
        while (continues(left, "+", "-")) {
            left = add(left, tokens.word(left.next()), product(left.next() + 1));
        }
        return left;
    }

    private Operand add(Operand left, String operator, Operand right) throws SQLException {
        int first = left.range.first();
        int last = right.range.last();
        Optional<Value> computed;
        if (right.interval.isPresent()) {
            computed = Times.plus(value(left), right.interval.get().times(operator + "1"));
        } else if (left.interval.isPresent()) {
            computed = Times.plus(value(right), left.interval.get()).filter(sum -> operator.equals("+"));
        } else if (left.type.isTemporal() || right.type.isTemporal()) {
            computed = Times.compute(value(left), operator, value(right));
        } else {
            return new Operand(first, last, common(left.type, right.type));
        }
        Value result = computed.orElseThrow(() -> refusal(
                first,
                last,
                "Add days or an interval to a date, or an interval to a timestamp. Otherwise write"
                        + " datetime(x, '+1 day'), or unixepoch(x) - unixepoch(y)."));
        return replace(first, last, result.sql(), result.type());
    }

    /** Returns the type of a number that is computed from two others. */
    private static DataType common(DataType one, DataType other) {
        if (!one.isNumber() || !other.isNumber()) {
            return DataType.UNKNOWN;
        } else if (one.is(Kind.FLOAT) || other.is(Kind.FLOAT)) {
            return one.is(Kind.FLOAT) ? one : other;
        }
        return one.is(Kind.INTEGER) && other.is(Kind.INTEGER) ? DataType.BIGINT : DataType.NUMERIC;
    }

    private Operand product(int at) throws SQLException {
        Operand left = castOperand(at);
        while (continues(left, "*", "/", "%", "->", "->>")) {
            String operator = tokens.word(left.next());
            Operand right = castOperand(left.next() + 1);
            Operand factor = left.interval.isPresent() ? right : left;
            Optional<Interval> interval = left.interval.or(right::interval);
            if (interval.isPresent() && !(operator.equals("*") && factor.type.is(Kind.INTEGER))) {
                throw refusal(at, right.range.last(), "Multiply an interval by an integer.");
            }
            DataType type = common(left.type, right.type);
            if (operator.equals("/") && type.is(Kind.DECIMAL) && context.isDefinition()) {
                tokens.replace(left.next(), "* 1.0 /"); // SQLite stores 5.00 as an integer
            }
            left = new Operand(
                    new Range(at, right.range.last()),
                    type,
                    interval.map(unit -> unit.times(tokens.output(factor.range))));
        }
        return left;
    }

    private Operand castOperand(int at) throws SQLException {
        Operand operand = primary(at);
        while (tokens.is(operand.next(), "::")) {
            int last = endOfType(operand.next() + 1);
            operand = cast(at, last, value(operand), tokens.source(new Range(operand.next() + 1, last)));
        }
        return isAtTimeZone(operand.next()) ? inUtc(at, endOfUtc(operand.next() + 3), value(operand)) : operand;
    }

    private int endOfType(int first) {
        int last = endOfName(first);
        while (tokens.is(last + 1, "VARYING", "PRECISION", "(", "[]")) {
            last = tokens.skip(last + 1) - 1;
        }
        return tokens.is(last + 1, "WITH", "WITHOUT") && tokens.is(last + 2, "TIME") ? last + 3 : last;
    }

    private int endOfName(int first) {
        int last = first;
        while (tokens.is(last + 1, ".") && last + 2 < tokens.size()) {
            last += 2;
        }
        return last;
    }

    private Operand cast(int first, int last, Value value, String type) throws SQLException {
        if (type.equalsIgnoreCase("interval")) {
            return interval(first, last, value.text().orElse(""));
        }
        DataType target = type.equalsIgnoreCase("regclass") ? DataType.TEXT : context.typeNamed(type);
        if (target.isTemporal() && value.text().filter("now"::equalsIgnoreCase).isPresent()) {
            return now(first, last, target);
        }
        return replace(first, last, casts.cast(value, target), target);
    }

    private Operand interval(int first, int last, String text) throws SQLException {
        Interval interval = Interval.parse(text)
                .orElseThrow(() -> refusal(first, last, "Write whole units, as in n * INTERVAL '1 day 2 hours'."));
        return new Operand(new Range(first, last), DataType.UNKNOWN, Optional.of(interval));
    }

    private Operand primary(int at) throws SQLException {
        char first = tokens.word(at).charAt(0);
        if (tokens.is(at, "+", "-")) {
            Operand signed = withoutInterval(castOperand(at + 1));
            return new Operand(at, signed.range.last(), signed.type);
        } else if (tokens.is(at, "(", "CASE")) {
            return group(at);
        } else if (first == '\'' || tokens.parameter(at) > 0) {
            return new Operand(at, at, DataType.UNKNOWN);
        } else if (Character.isDigit(first)) {
            return number(at);
        } else if (isArray(at)) {
            return replace(at, at + 1, "json_array(" + items(at) + ")", DataType.ARRAY);
        }
        int literal = endOfType(at) + 1;
        if (tokens.word(literal).startsWith("'") && tokens.is(at, "INTERVAL")) {
            boolean hasUnit = tokens.is(literal + 1, "YEAR", "MONTH", "DAY", "HOUR", "MINUTE", "SECOND");
            String unit = hasUnit ? " " + tokens.word(literal + 1) : "";
            return interval(at, hasUnit ? literal + 1 : literal, tokens.name(literal) + unit);
        } else if (tokens.word(literal).startsWith("'")
                && tokens.is(at, "DATE", "TIME", "TIMESTAMP", "TIMESTAMPTZ", "UUID")) {
            return cast(at, literal, value(new Range(literal, literal)), tokens.source(new Range(at, literal - 1)));
        }
        int name = endOfName(at);
        return tokens.is(name + 1, "(") && tokens.partner(name + 1) > 0 ? call(at, name) : name(at, name);
    }

    private Operand number(int at) {
        if (!tokens.is(at + 1, ".")) {
            return new Operand(at, at, tokens.word(at).matches("\\d+") ? DataType.BIGINT : DataType.UNKNOWN);
        }
        return new Operand(at, tokens.word(at + 2).matches("\\d.*") ? at + 2 : at + 1, DataType.NUMERIC);
    }

    private Operand group(int open) throws SQLException {
        int close = tokens.partner(open);
        scanInside(open);
        DataType type;
        if (tokens.is(open, "CASE")) {
            type = oneOf(tokens.split(open, "WHEN", "THEN", "ELSE").stream()
                    .filter(part -> tokens.is(part.first() - 1, "THEN", "ELSE"))
                    .toList());
        } else if (tokens.is(open + 1, "SELECT")) {
            type = value(OperandTypes.selectedValue(tokens, open + 1)).type();
            if (type.is(Kind.UNKNOWN)) {
                type = context.typeOf(new Range(open, close));
            }
        } else {
            type = types.getOrDefault(new Range(open + 1, close - 1), DataType.UNKNOWN);
        }
        return new Operand(new Range(open, close), type, Optional.ofNullable(enclosedIntervals.get(open)));
    }

    /** Returns the type of an expression that chooses among others, and gives that type to those that differ. */
    private DataType oneOf(List<Range> choices) throws SQLException {
        DataType type = widest(choices);
        for (Range choice : type.isTemporal() ? choices : List.<Range>of()) {
            replace(choice.first(), choice.last(), casts.assign(value(choice), type), type);
        }
        return type;
    }

    private DataType widest(List<Range> values) {
        DataType type = DataType.UNKNOWN;
        for (Range value : values) {
            DataType next = types.getOrDefault(value, DataType.UNKNOWN);
            if (type.is(Kind.UNKNOWN) || next.is(Kind.TIMESTAMP)) {
                type = next;
            } else if (type.isNumber() && next.isNumber() && type.kind() != next.kind()) {
                type = common(type, next);
            }
        }
        return type;
    }

    private Operand name(int first, int last) throws SQLException {
        if (first < last && tokens.is(last, "NEXTVAL", "CURRVAL")) { // H2's
            return sequenceCall(first, last, tokens.word(last), tokens.name(last - 2), List.of());
        } else if (tokens.is(first, "NEXT") && tokens.is(first + 1, "VALUE") && tokens.is(first + 2, "FOR")) {
            int sequence = endOfName(first + 3);
            return sequenceCall(first, sequence, "NEXTVAL", tokens.name(sequence), List.of());
        }
        Optional<DataType> clock = first == last ? clock(tokens.word(first)) : Optional.empty();
        if (clock.isPresent()) {
            return now(first, last, clock.get());
        }
        DataType type = tokens.is(first, "TRUE", "FALSE") ? DataType.BOOLEAN : context.typeOf(new Range(first, last));
        rename(first, last);
        return new Operand(first, last, type);
    }

    /** Drops the schema of a name, and quotes the words that only SQLite reserves. */
    private void rename(int first, int last) {
        boolean isTable = tokens.is(first - 1, "FROM", "JOIN", "INTO", "UPDATE", "REFERENCES")
                && !tokens.is(first - 2, "DISTINCT")
                && !tokens.is(first, "MAIN", "TEMP", "INFORMATION_SCHEMA", "PG_CATALOG");
        if (first < last && (isTable || last - first > 2 || tokens.name(first).equalsIgnoreCase("public"))) {
            tokens.replace(first, first + 1, "");
        }
        for (int at = first; at <= last; at++) {
            if (tokens.is(at, "TRANSACTION", "INDEX", "COMMIT")) {
                tokens.replace(at, quote(tokens.name(at)));
            }
        }
    }

    private static Optional<DataType> clock(String word) {
        return switch (word) {
            case "CURRENT_TIMESTAMP", "LOCALTIMESTAMP", "SYSDATE" -> Optional.of(DataType.TIMESTAMP);
            case "CURRENT_DATE" -> Optional.of(DataType.DATE);
            case "CURRENT_TIME", "LOCALTIME" -> Optional.of(DataType.TIME);
            default -> Optional.empty();
        };
    }

    private Operand now(int first, int last, DataType type) throws SQLException {
        if (isAtTimeZone(last + 1)) {
            int end = endOfUtc(last + 4);
            return replace(first, end, Times.now(type, ZoneOffset.UTC).sql(), type);
        }
        ZoneOffset offset = context.offset(tokens.source(new Range(first, last)));
        return replace(first, last, Times.now(type, offset).sql(), type);
    }

    private boolean isAtTimeZone(int at) {
        return tokens.is(at, "AT") && tokens.is(at + 1, "TIME") && tokens.is(at + 2, "ZONE");
    }

    /** Reads the name of a zone, which may have a cast. Timestamps are stored without one, so only UTC can be known. */
    private int endOfUtc(int zone) throws SQLException {
        if (!tokens.is(zone, "'UTC'")) {
            throw refusal(zone, zone, "Use the zone 'UTC', or add the offset as an interval.");
        }
        return tokens.is(zone + 1, "::") ? endOfType(zone + 2) : zone;
    }

    /** A conversion to or from UTC changes nothing while timestamps are stored in UTC. */
    private Operand inUtc(int first, int last, Value moment) throws SQLException {
        if (!casts.storesUtc()) {
            throw refusal(first, last, "Timestamps are stored in the URL's zone. Add its offset as an interval.");
        }
        return replace(first, last, casts.convert(moment, DataType.TIMESTAMP), DataType.TIMESTAMP);
    }

    private Operand call(int first, int name) throws SQLException {
        int open = name + 1;
        int close = tokens.partner(open);
        String function = tokens.is(first - 1, "INTO", "REFERENCES") ? "" : tokens.word(name);
        int as = tokens.find(open + 1, close, "AS");
        if (function.equals("CAST") && as > 0) {
            return standardCast(first, as, close);
        } else if (function.equals("EXTRACT") && tokens.is(open + 2, "FROM")) {
            return extract(first, open, close);
        }
        scanInside(open);
        List<Range> arguments = tokens.split(open, ",");
        Optional<DataType> clock = clock(function.matches("NOW|[A-Z]+_TIMESTAMP") ? "LOCALTIMESTAMP" : function);
        if (clock.isPresent() && !function.matches("(TO|MAKE)_TIMESTAMP")) {
            return now(first, close, clock.get());
        }
        return switch (function) {
            case "GEN_RANDOM_UUID", "UUID_GENERATE_V4", "RANDOM_UUID", "UUIDV4", "UUID" ->
                replace(first, close, "uuid4(" + tokens.output(new Range(open + 1, close - 1)) + ")", DataType.UUID);
            case "UUIDV7" -> renamed(first, name, "uuid7", DataType.UUID);
            case "LOWER", "UPPER" ->
                renamed(first, name, "unicode_" + function.toLowerCase(Locale.ROOT), DataType.TEXT);
            case "LENGTH", "CHAR_LENGTH", "CHARACTER_LENGTH" -> renamed(first, name, "length", DataType.BIGINT);
            case "BTRIM" -> renamed(first, name, "trim", DataType.TEXT);
            case "NEXTVAL", "CURRVAL", "SETVAL" -> sequenceFunction(first, close, function, arguments);
            case "COALESCE", "NULLIF", "MIN", "MAX", "ABS" -> new Operand(first, close, oneOf(arguments));
            case "ROUND", "FLOOR", "CEIL", "SUM" ->
                new Operand(first, close, common(oneOf(arguments), DataType.BIGINT));
            case "AVG" -> new Operand(first, close, common(oneOf(arguments), DataType.NUMERIC));
            case "SQRT", "POWER", "EXP", "LN" -> new Operand(first, close, DataType.DOUBLE);
            case "COUNT" -> new Operand(first, close, DataType.BIGINT);
            case "DATE" -> new Operand(first, close, arguments.size() == 1 ? DataType.DATE : DataType.UNKNOWN);
            case "SUBSTR", "SUBSTRING", "REPLACE", "TRIM" -> new Operand(first, close, DataType.TEXT);
            case "TIMEZONE" -> timeZone(first, open, close);
            case "CONCAT", "CONCAT_WS", "RANDOM", "REGEXP_REPLACE" -> {
                Value result = new Namesakes(casts)
                        .call(function, arguments.stream().map(this::value).toList());
                yield replace(first, close, result.sql(), result.type());
            }
            default -> {
                rename(first, name);
                yield new Operand(first, close, DataType.UNKNOWN);
            }
        };
    }

    private Operand extract(int first, int open, int close) throws SQLException {
        Range moment = new Range(open + 3, close - 1);
        scan(moment);
        Value field = Times.extract(tokens.name(open + 1), value(moment))
                .filter(known -> !tokens.name(open + 1).equalsIgnoreCase("epoch") || casts.storesUtc())
                .orElseThrow(
                        () -> refusal(first, close, "Write CAST(strftime(format, x) AS integer), or unixepoch(x)."));
        return replace(first, close, field.sql(), field.type());
    }

    private Operand timeZone(int first, int open, int close) throws SQLException {
        return inUtc(first, close, value(new Range(endOfUtc(open + 1) + 2, close - 1)));
    }

    private Operand renamed(int first, int name, String function, DataType type) {
        if (!tokens.name(first).equalsIgnoreCase(function)) {
            tokens.replace(first, name, function);
        }
        return new Operand(first, tokens.partner(name + 1), type);
    }

    /** The SQL of Hibernate's dialect casts the results of SQLite's functions, and relies on SQLite's rules for them. */
    private Operand standardCast(int first, int as, int close) throws SQLException {
        Range operand = new Range(first + 2, as - 1);
        scan(operand);
        Value value = value(operand);
        String type = tokens.source(new Range(as + 1, close - 1));
        DataType target = DataType.of(type);
        boolean isSqlites =
                target.is(Kind.INTEGER, Kind.FLOAT, Kind.TEXT, Kind.BYTES) || target.equals(DataType.NUMERIC);
        if (isSqlites && value.type().is(Kind.UNKNOWN) && value.text().isEmpty()) {
            return new Operand(first, close, target.is(Kind.INTEGER, Kind.TEXT) ? target : DataType.UNKNOWN);
        }
        return cast(first, close, value, type);
    }

    private Operand sequenceFunction(int first, int close, String function, List<Range> arguments) throws SQLException {
        Cursor named = new Cursor(arguments.isEmpty() ? "" : tokens.output(arguments.get(0)));
        named.accept("PG_CATALOG .");
        String sequence;
        if (named.accept("PG_GET_SERIAL_SEQUENCE")) {
            Cursor column = named.group();
            String table = new Cursor(column.word()).name();
            column.expect(",");
            sequence = ObjectNames.of(table, column.word(), "seq");
        } else {
            sequence = new Cursor(named.word()).name();
        }
        named.expectEnd();
        List<String> others = arguments.stream().skip(1).map(tokens::output).toList();
        return sequenceCall(first, close, function, sequence, others);
    }

    private Operand sequenceCall(int first, int last, String function, String sequence, List<String> arguments)
            throws SQLException {
        return replace(first, last, context.sequenceCall(function, sequence, arguments), DataType.BIGINT);
    }
}
