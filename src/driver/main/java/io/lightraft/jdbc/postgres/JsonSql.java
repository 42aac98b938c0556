package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.syntax.Fragment;
import java.util.List;
import java.util.StringJoiner;

/**
 * SQLite's SQL for the operations of {@code jsonb}. It takes JSON in any spelling, as older rows and other clients have it.
 * In each template, {@code a_}, {@code b_} and so on are the operands; see {@link #of}.
 */
final class JsonSql {

    /** How deeply the right side of {@code @>} may be nested. */
    static final int MAX_CONTAINED_DEPTH = 6;

    /**
     * Lists all values with paths that sort as their keys do, and joins their tokens. {@code char(1)} marks the comma
     * before a first element. Of two keys alike the first stays, which is the one that {@code ->} finds.
     */
    private static final String TOKENS = """
            (WITH RECURSIVE nodes_(p_, k_, j_) AS (SELECT '', '', (%s) -> '$' UNION
            SELECT p_ || iif(typeof(e_.key) = 'text', format('%%08x', octet_length(e_.key)) || hex(e_.key),
            format('%%08x', e_.key)) || '.', ', ' || iif(typeof(e_.key) = 'text', json_quote(e_.key) || ': ', ''),
            j_ -> e_.fullkey FROM nodes_, json_each(iif(j_ GLOB '[[{]*', j_, '[]')) e_)
            SELECT replace(replace(group_concat(t_, '' ORDER BY o_), char(1) || ', ', ''), char(1), '') FROM
            (SELECT p_ AS o_, k_ || CASE WHEN j_ GLOB '[[{]*' THEN substr(j_, 1, 1) || char(1)
            WHEN j_ GLOB '"*' THEN json_quote(j_ ->> '$') WHEN j_ GLOB '[tfn]*' THEN j_ ELSE %s END AS t_ FROM nodes_
            UNION ALL SELECT p_ || '~', substr(j_, -1) FROM nodes_ WHERE j_ GLOB '[[{]*'))""";

    /** The stored form; see {@link JsonText}. */
    static final String CANONICAL = canonical("a_");

    /** Like {@link #CANONICAL}, with one spelling for 1.0 and 1. */
    static final String COMPARABLE = TOKENS.formatted("a_", "CAST(j_ AS NUMERIC)");

    /** Whether {@code b_} is a key of an object, a string of an array, or the string itself. */
    static final String HAS_KEY = "CASE WHEN a_ || b_ NOT NULL THEN " + hasKey("b_") + " END";

    static final String HAS_ANY_KEY = "CASE WHEN a_ || b_ NOT NULL THEN EXISTS (SELECT 1 FROM json_each(b_) k_ WHERE "
            + hasKey("k_.atom") + ") END";

    static final String HAS_ALL_KEYS = "CASE WHEN a_ || b_ NOT NULL THEN NOT EXISTS (SELECT 1 FROM json_each(b_) k_"
            + " WHERE k_.atom NOT NULL AND NOT " + hasKey("k_.atom") + ") END";

    /** The members of {@code b_} come first, so that they stay. What is not two objects is joined as arrays. */
    static final String CONCATENATED = canonical(
            """
            CASE WHEN json_type(a_) = 'object' AND json_type(b_) = 'object' THEN '{' || %s || '}'
            WHEN a_ || b_ NOT NULL THEN '[' || %s || ']' END""".formatted(joined(inside("json(b_)"), inside("json(a_)")), joined(elements("a_"), elements("b_"))));

    /** Removes the key or the strings {@code b_}, or the element at that position. */
    static final String WITHOUT = canonical("""
            CASE WHEN a_ || b_ IS NULL THEN NULL
            WHEN json_type(a_) = 'object' AND typeof(b_) = 'text' THEN json_remove(a_, '$.' || json_quote(b_))
            WHEN json_type(a_) <> 'array' THEN %s
            WHEN typeof(b_) = 'integer' THEN json_remove(a_, '$[' || iif(b_ < 0, '#', '') || b_ || ']')
            ELSE (SELECT '[' || coalesce(group_concat(a_ -> r_.fullkey), '') || ']' FROM json_each(a_) r_
            WHERE r_.type <> 'text' OR r_.atom <> b_) END""".formatted(
                    Failures.raise("22023", "Only a key can be removed from an object, and nothing from a scalar.")));

    /** SQLite's path for the steps in the array {@code b_}. It is NULL if one of them has nothing to step into. */
    private static final String PATH = """
            (WITH RECURSIVE steps_(i_, p_) AS (SELECT 0, '$' UNION ALL SELECT i_ + 1, p_ || CASE json_type(a_, p_)
            WHEN 'object' THEN '.' || json_quote('' || (b_ ->> i_))
            WHEN 'array' THEN CASE WHEN CAST(CAST(b_ ->> i_ AS INTEGER) AS TEXT) <> b_ ->> i_ THEN NULL
            WHEN (b_ ->> i_) + 0 >= json_array_length(a_, p_) THEN '[#]'
            ELSE '[' || iif((b_ ->> i_) + 0 < 0, '#', '') || (b_ ->> i_) || ']' END END
            FROM steps_ WHERE i_ < json_array_length(b_) AND p_ NOT NULL) SELECT p_ FROM steps_ ORDER BY i_ DESC LIMIT 1)""";

    static final String AT_PATH = "CASE WHEN b_ NOT NULL THEN a_ -> " + PATH + " END";

    /** Sets the value at the path {@code b_} to {@code c_}. {@code d_} tells whether its last step may be new. */
    static final String WITH_VALUE = canonical("""
            (SELECT CASE WHEN a_ || b_ || c_ || d_ IS NULL THEN NULL WHEN json_type(a_) NOT IN ('object', 'array') THEN %s
            WHEN path_ IS NULL OR path_ = '$' THEN a_ WHEN json_type(a_, path_) NOT NULL THEN json_set(a_, path_, json(c_))
            WHEN NOT d_ THEN a_ WHEN path_ GLOB '*[[]#-[0-9]*]' THEN %s ELSE json_set(a_, path_, json(c_)) END
            FROM (SELECT %s AS path_ LIMIT 1))""".formatted(
                    Failures.raise("22023", "jsonb_set cannot set a path in a scalar."),
                    Failures.raise("22023", "jsonb_set cannot add before an array. Join the two with ||."),
                    PATH));

    private JsonSql() {}

    private static String canonical(String json) {
        return TOKENS.formatted(json, "j_");
    }

    private static String hasKey(String key) {
        return "EXISTS (SELECT 1 FROM json_each(a_) e_ WHERE iif(typeof(e_.key) = 'text', e_.key, iif(e_.type = 'text',"
                + " e_.atom, NULL)) = " + key + ")";
    }

    private static String inside(String container) {
        return "substr(%1$s, 2, length(%1$s) - 2)".formatted(container);
    }

    private static String elements(String json) {
        return "iif(json_type(%1$s) = 'array', %2$s, json(%1$s))".formatted(json, inside("json(" + json + ")"));
    }

    /** JSON neither begins nor ends with a comma. */
    private static String joined(String first, String second) {
        return "trim(" + first + " || ',' || " + second + ", ',')";
    }

    /** Returns whether {@code a_} contains {@code b_}, which has at most so many levels. */
    static String contains(int depth) {
        return """
                CASE WHEN a_ || b_ IS NULL THEN NULL
                WHEN json_type(b_) IN ('object', 'array') THEN json_type(a_) = json_type(b_) AND %s
                ELSE json_type(a_) <> 'object' AND %s END""".formatted(hasAll("a_", "b_", depth), hasAll("a_", "b_", 0));
    }

    /** Each member of the part needs one of the whole that has its key if they are objects, and contains it. */
    private static String hasAll(String whole, String part, int depth) {
        String own = "w" + depth + "_";
        String wanted = "p" + depth + "_";
        String containsInner = depth > 1
                ? hasAll(own + ".value", wanted + ".value", depth - 1)
                : Failures.raise("54001", "The JSON after @> is nested too deeply. Step into it with -> first.");
        return """
                NOT EXISTS (SELECT 1 FROM json_each(%1$s) %2$s WHERE NOT EXISTS (SELECT 1 FROM json_each(%3$s) %4$s
                WHERE (typeof(%2$s.key) <> 'text' OR %2$s.key = %4$s.key) AND CASE WHEN %2$s.type IN ('integer', 'real')
                THEN %4$s.type IN ('integer', 'real') AND %2$s.atom = %4$s.atom WHEN %2$s.type <> %4$s.type THEN 0
                WHEN %2$s.type IN ('object', 'array') THEN %5$s ELSE %2$s.atom IS %4$s.atom END))""".formatted(part, wanted, whole, own, containsInner);
    }

    /**
     * Evaluates each operand once, outside the template, whose own names would hide a column such as {@code key}.
     *
     * @param operands none is pinned
     */
    static Fragment of(String template, List<Fragment> operands) {
        Fragment.Traits all =
                operands.stream().map(Fragment::traits).reduce(Fragment.Traits.PLAIN, Fragment.Traits::and);
        StringJoiner named = new StringJoiner(", ");
        for (int i = 0; i < operands.size(); i++) {
            named.add(operands.get(i).sql() + " AS " + (char) ('a' + i) + "_");
        }
        if (!all.anchor().isEmpty()) {
            named.add(all.anchor());
        }
        return new Fragment("(SELECT " + template.replace('\n', ' ') + " FROM (SELECT " + named + " LIMIT 1))", all);
    }

    /** Returns a value in another form, or as it is if it can't move into a subquery. */
    static Fragment converted(String template, Fragment json) {
        return json.traits().isPinned() ? json : of(template, List.of(json));
    }
}
