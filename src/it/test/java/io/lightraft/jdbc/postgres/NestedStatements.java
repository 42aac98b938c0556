package io.lightraft.jdbc.postgres;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Generates queries and writes in PostgreSQL's SQL, with nested expressions and correlated subqueries. It uses only two
 * aliases, so that they hide each other. Its usual forms avoid the differences that the manual lists.
 */
public final class NestedStatements {

    public record Generated(String sql, List<Object> values) {}

    public static final String COLUMNS =
            "(id int PRIMARY KEY, n int, price numeric(12, 2), due date, at timestamp, name text, paid boolean)";

    private static final String TYPES = "IMDTSB";
    private static final List<String> NAMES = List.of("n", "price", "due", "at", "name", "paid");
    /** Leaves out the type before a text. Without it, the driver goes by the text's use where PostgreSQL refuses. */
    private static final Pattern TOKEN = Pattern.compile("\\b[a-z_]+\\b(?! ')|[(),]");

    private static final Pattern HOLE = Pattern.compile("\\{(.)}");

    /** For each type, the forms of its expressions. A letter in braces is an operand, with X for one of the same type. */
    private static final List<List<String>> FORMS = List.of(
            forms("({I} + {I});({I} * 2 - {I});({I} / 2);({I} % 3);abs({I});length({S});({D} - {D});({M})::int"
                    + ";CAST({M} * 1.5 AS integer);extract(day FROM {T})::int;({B})::int;(({I})::text)::int"),
            forms("({M} + {M});({M} - 0.1);({M} * {I});({M} * 1.1)::numeric(12, 2);round({M} * 0.5, 2);({M} % 0.3)"
                    + ";floor({M} * 10);({I})::numeric(12, 2);({M} / 4)::numeric(12, 2)"),
            forms("({D} + {I});({D} - 1);({I} + {D});({T})::date;CAST({T} AS date);(({D})::text)::date"),
            forms("({T} + interval '1 month');({T} - {I} * interval '12 hours');({D} + interval '1 day')"
                    + ";({D})::timestamp;coalesce({D}, {T});({D} + time '12:00')"),
            forms("({S} || {I} + 1);({S} || {D});upper({S});({B})::text;concat({S}, {I});({T})::text;substr({S}, 2)"),
            forms("({I} < {I});({M} = {M});({M} + 0.1 >= {M});({D} >= {T});({T} = {D});({T} > {T});({T} = {T})"
                    + ";({D} BETWEEN {D} AND {T});({T} BETWEEN {D} AND {T});({D} IN ({D}, '2026-3-2'))"
                    + ";({T} IN ({D}, '2026-03-02'));({T} <= '2026-03-02');({S} LIKE 'A%');({S} NOT LIKE {S})"
                    + ";CASE {T} WHEN {D} THEN true WHEN {T} THEN false END;(nullif({T}, {D}) IS NULL)"
                    + ";({D} IN (SELECT at - interval '12 hours' FROM b));({T} IN (SELECT due + 1 FROM b))"
                    + ";({T} IN (SELECT at + interval '1 day' FROM b))"
                    + ";({B} AND {B});({B} OR NOT {B});({I} = {I} IS NULL);({D} IS DISTINCT FROM {T});({B} = 't')"));

    /** Like {@link #FORMS}. These may meet a difference that the manual lists, or be refused. */
    private static final List<List<String>> FURTHER_FORMS = List.of(
            forms("({I} / {I});({I} & 3);(- {I});mod({I}, 3);extract(year FROM {D})::int;char_length({S});('2' + {I})"
                    + ";coalesce({I}, '0');(SELECT count(*) FROM b WHERE {B})::int;ceil({M})::int"
                    + ";('{\"n\": 2}'::jsonb ->> 'n')::int"),
            forms("({M} * {M});abs({M});(- {M});round({M}, 1);round({M}, -1);trunc({M});(sign({M}) / 2)"
                    + ";(SELECT sum(n::bigint) / 4 FROM b);coalesce({M}, '0.5')"),
            forms("date({T});('2026-03-05'::date - {I});coalesce({D}, '2026-3-9')"),
            forms("({T} + '1 day');({T} - interval '90' minute);CAST({D} AS timestamp)"),
            forms("lower({S});trim({S});replace({S}, 'n', 'm');({S})::varchar(2);concat_ws('-', {S}, {D}, {B})"
                    + ";regexp_replace({S}, 'n', 'x');substring({S}, 1, 2);({S} || {T})"),
            forms("({I} > '1');({M} = '0.30');({M} IN (0.3, {M}));({M} BETWEEN {M} AND 3);({S} = {S});({B} IS TRUE)"
                    + ";(({I}, {D}) > ({I}, {D}));({I} NOT IN (SELECT n FROM b));({I} = ANY (ARRAY[1, 2]))"
                    + ";({S} LIKE '%n' ESCAPE '!');({M} < {I});coalesce({B}, 'f')"));

    /** Like {@link #FORMS}, for the functions that {@code Signatures} translates with SQL of several parts. */
    private static final List<List<String>> SIGNATURE_FORMS = List.of(
            forms(
                    "greatest({I}, {I});least({I}, {I}, 2);extract(quarter FROM {D})::int;date_part('month', {T})::int;strpos({S}, 'n')"
                            + ";(extract(epoch FROM {T} - {T}) / 3600)::int;(SELECT count(*) FROM generate_series(1, 3) s WHERE s < {I})::int"),
            forms("greatest({M}, {M});least({M}, {I}, 2.5);extract(epoch FROM {T} - {D})::numeric(12, 2)"),
            forms(
                    "greatest({D}, {D});date_trunc('week', {D}::timestamp)::date;({D} + make_interval(months => {I} % 9))::date"),
            forms(
                    "date_trunc('quarter', {T});date_trunc('hour', {T});least({T}, {D});({T} + make_interval(days => {I}, hours => 2))"
                            + ";({T} - (({I}) || ' minutes')::interval);({T} + ({T} - {T}))"),
            forms(
                    "left({S}, {I});right({S}, {I});lpad({S}, {I} % 9, {S});rpad({S}, 5);split_part({S}, 'n', 2);substring({S} FROM {I} FOR 2)"
                            + ";to_char({T}, 'YYYY-Q-MM HH24:MI.MS');to_char({M}, 'FM999999990.00');json_build_object('m', ({M})::numeric(12, 2), 'b', {B}, 't', {T})::text"),
            forms(
                    "({S} ILIKE {S});({S} NOT ILIKE 'a%');({T} - {T} > interval '12 hours');({I} = ANY ('{1,2}'));({D} = date_trunc('day', {T}))"
                            + ";({I} <> ALL (SELECT id FROM b));(SELECT bool_or(paid) FROM b z WHERE z.n < {I})"));

    /** Operators without parentheses, by the type that they have if their operands hold together. */
    private static final List<List<String>> CHAINS = List.of(
            forms("{I} + {I};{I} - {I};{I} * {I};{I} / 2;{I} % 3;- {I};~ {I};{I} & {I};{I} | {I};{B}::int"),
            forms("{M} + {M};{M} * {I};- {M};{I}::numeric(12, 2)"),
            forms("{D} + {I};{D} - 1;{T}::date"),
            forms("{T} + interval '1 day';{D}::timestamp;{T} - {I} * interval '12 hours'"),
            forms("{S} || {S};{S} || {I};{I} || {S};{B} || {S};{I}::text;{S} COLLATE \"C\""),
            forms("{I} = {I};{I} <> {I};{M} < {M};{D} >= {T};{S} = {S};{B} = {B};{B} <> {B};{B} < {B};NOT {B}"
                    + ";{B} AND {B};{B} OR {B};{I} IS NULL;{S} IS NOT NULL;{B} IS NULL;{D} ISNULL;{B} NOTNULL"
                    + ";{B} IS TRUE;{B} IS NOT FALSE;{I} IS DISTINCT FROM {I};{B} IS NOT DISTINCT FROM {B}"
                    + ";{B} IS DISTINCT FROM NULL;{I} BETWEEN {I} AND {I};{B} NOT BETWEEN {B} AND {B};{I} IN ({I}, 2)"
                    + ";{B} NOT IN ({B});{S} LIKE {S};{S} NOT LIKE {S} ESCAPE '!'"));

    private static final List<String> FOR_ANY_TYPE =
            forms("coalesce({X}, {X});coalesce({X});CASE WHEN {B} THEN {X} ELSE {X} END;nullif({X}, {X})");

    private static final List<List<String>> CONSTANTS = List.of(
            forms("0;1;2;5;(-3)"),
            forms("0.10;0.20;0.30;2.67;5.00;(-1.15)"),
            forms("date '2026-03-01';'2026-03-02'::date;date '2026-01-31'"),
            forms("timestamp '2026-03-01 00:00';'2026-03-02'::timestamp;timestamp '2026-03-01 12:00:00.5'"),
            forms("'Ann'::text;'ann'::text;'A_n'::text;'7'::text"),
            forms("true;false"));

    private final Random random;

    /** The forms that take the place of about half of the usual ones. */
    private List<List<String>> otherForms;

    /** The aliases that the expression which is being written can see. */
    private final List<String> visible = new ArrayList<>();

    /** Whether it can have aggregates of the alias g. */
    private boolean isGrouped;

    public NestedStatements(long seed, boolean hasFurtherForms) {
        random = new Random(new Random(seed).nextLong());
        otherForms = hasFurtherForms ? FURTHER_FORMS : FORMS;
    }

    void addSignatureForms() {
        otherForms = SIGNATURE_FORMS;
    }

    private static List<String> forms(String all) {
        return List.of(all.split(";"));
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    public String row(int id) {
        StringBuilder row = new StringBuilder("(" + id);
        CONSTANTS.forEach(constants -> row.append(", ").append(random.nextInt(8) == 0 ? "NULL" : oneOf(constants)));
        return row + ")";
    }

    public Generated next() {
        visible.clear();
        visible.add("x");
        int type = random.nextInt(TYPES.length());
        // PostgreSQL converts these when it stores them.
        String column = NAMES.get(random.nextBoolean() && type < 4 ? type ^ 1 : type);
        String value = expression(type, 3);
        String condition = expression(TYPES.indexOf('B'), 2);
        String sql = switch (random.nextInt(9)) {
            case 0 -> "UPDATE a x SET " + column + " = " + value + " WHERE " + condition;
            case 1 -> "UPDATE a AS x SET (id, " + column + ") = (x.id, " + value + ")";
            case 2 -> "DELETE FROM a x WHERE " + expression(TYPES.indexOf('B'), 3);
            case 3 -> "INSERT INTO a(id, " + column + ") SELECT x.id + 10, " + value + " FROM b x WHERE " + condition;
            case 4 ->
                "UPDATE a SET " + column + " = v.it FROM (SELECT x.id, " + value
                        + " AS it FROM b x) v WHERE v.id = a.id";
            case 5 -> "UPDATE a x SET n = " + expression(0, 1) + " * ? WHERE " + condition;
            case 6 -> {
                String rows = "(SELECT x.id, " + value + " AS it FROM a x) UNION ALL (SELECT x.id, "
                        + expression(type, 1) + " AS it FROM b x)";
                String outer = fill(oneOf(FOR_ANY_TYPE).replaceFirst("\\{X}", "v.it"), type, 0)
                        .replace("x.", "a.");
                yield "SELECT " + outer + (type == 2 ? " + 7" : "") + " FROM (" + rows + ") v JOIN a ON a.id = v.id";
            }
            default -> "SELECT x.id, " + value + " FROM a x WHERE " + condition;
        };
        return new Generated(
                sql, sql.contains("?") ? List.of(oneOf(List.<Object>of(3, new BigDecimal("1.25"), 0.5))) : List.of());
    }

    /** Returns a query with deep expressions around aggregates. */
    public Generated nextGrouped() {
        visible.clear();
        visible.add("x");
        isGrouped = true;
        String rows = "SELECT x.id, " + expression(random.nextInt(TYPES.length()), 5) + " AS it FROM a x JOIN "
                + oneOf(List.of("b", "(SELECT * FROM b WHERE id > 1)")) + " g ON g.id <= x.id GROUP BY x.id"
                + (random.nextBoolean() ? " HAVING " + expression(TYPES.indexOf('B'), 3) : "");
        isGrouped = false;
        return new Generated(
                random.nextBoolean() ? rows : "SELECT * FROM (" + rows + ") v WHERE it IS NOT NULL", List.of());
    }

    /** Returns a query whose meaning only the precedence of its operators tells. Its types may not match. */
    public Generated nextChain() {
        return new Generated("SELECT x.id, " + chain(oneOf(List.of(0, 4, 5, 5, 5)), 3) + " FROM a x", List.of());
    }

    /** Returns a statement whose operands are columns of any types, so that it is mostly wrong. */
    Generated nextMistyped() {
        List<String> forms = Stream.of(FORMS, SIGNATURE_FORMS, CHAINS, List.of(FOR_ANY_TYPE))
                .flatMap(List::stream)
                .flatMap(List::stream)
                // Hibernate's dialect edits the texts of dates.
                .filter(form -> !form.matches(".*(length|substr)\\(.*"))
                .toList();
        String value = HOLE.matcher(oneOf(forms)).replaceAll(hole -> "x." + oneOf(NAMES));
        if (value.contains("||") && value.matches(".*x\\.(due|at)\\b.*")) { // and joins them
            return nextMistyped();
        }
        String other = oneOf(NAMES);
        String sql = switch (random.nextInt(7)) {
            case 0 -> "UPDATE a x SET " + other + " = " + value;
            case 1 -> "DELETE FROM a x WHERE " + value;
            case 2 -> "INSERT INTO a(id, " + other + ") SELECT x.id + 10, x." + oneOf(NAMES) + " FROM b x";
            case 3 -> "SELECT " + value + " FROM a x GROUP BY x." + other;
            case 4 -> "SELECT " + value + " FROM a x UNION SELECT " + other + " FROM b";
            default -> "SELECT " + value + " FROM a x";
        };
        return new Generated(sql, List.of());
    }

    /** Returns a right statement in which one name has been misspelt or quoted, or one token has been dropped or doubled. */
    Generated nextDamaged() {
        Generated right = next();
        MatchResult token = oneOf(TOKEN.matcher(right.sql()).results().toList());
        String damaged = oneOf(
                List.of(token.group() + "q", '"' + token.group() + "q\"", "", token.group() + " " + token.group()));
        return new Generated(
                right.sql().substring(0, token.start()) + damaged + right.sql().substring(token.end()), right.values());
    }

    private String chain(int type, int depth) {
        if (depth <= 0) {
            return random.nextInt(4) == 0 ? oneOf(CONSTANTS.get(type)) : "x." + NAMES.get(type);
        }
        return HOLE.matcher(oneOf(CHAINS.get(type)))
                .replaceAll(hole -> chain(TYPES.indexOf(hole.group(1)), depth - 1 - random.nextInt(3)));
    }

    private String expression(int type, int depth) {
        int choice = random.nextInt(10);
        if (depth <= 0 && isGrouped && visible.size() == 1 && choice > 4 && type != TYPES.indexOf('B')) {
            return (type == TYPES.indexOf('M') ? "sum(g." : "max(g.") + NAMES.get(type) + ")";
        } else if (depth <= 0) {
            return choice < 3 ? oneOf(CONSTANTS.get(type)) : oneOf(visible) + "." + NAMES.get(type);
        } else if (choice == 0) {
            return subquery(type, depth - 1);
        }
        List<String> own = (choice > 5 ? otherForms : FORMS).get(type);
        return fill(oneOf(choice < 3 ? FOR_ANY_TYPE : own), type, depth);
    }

    private String fill(String form, int type, int depth) {
        return HOLE.matcher(form)
                .replaceAll(hole -> Matcher.quoteReplacement(expression(
                        hole.group(1).equals("X") ? type : TYPES.indexOf(hole.group(1)),
                        depth - 1 - random.nextInt(2))));
    }

    private String subquery(int type, int depth) {
        String outer = oneOf(visible);
        String alias = outer.equals("x") ? "y" : "x";
        String from = " FROM " + oneOf(List.of("a ", "b ")) + alias + " WHERE " + alias + ".id ";
        visible.add(alias);
        String sql;
        if (type == TYPES.indexOf('B')) {
            sql = "EXISTS (SELECT 1" + from + "> " + outer + ".id AND " + expression(type, depth) + ")";
        } else if (type < 4 && random.nextBoolean()) {
            String function = type == 1 ? "sum" : "max";
            sql = "(SELECT " + function + "(" + alias + "." + NAMES.get(type) + ")" + from + "<= " + outer + ".id)";
        } else {
            sql = "(SELECT " + expression(type, depth) + from + "= " + outer + ".id - 1)";
        }
        visible.remove(visible.size() - 1);
        return sql;
    }
}
