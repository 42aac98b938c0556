package io.lightraft.sql.text;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An estimate of what a query may do while it computes one row. SQLite checks for interrupts only in loops, so nothing
 * can stop that work, and it has to be limited in advance.
 *
 * @param values how many long values it may hold at once
 * @param slowCall whether it has a call that may take minutes by itself
 * @param depth an upper bound for how many levels SQLite recurses while it prepares and runs the query
 */
public record QueryCost(int values, boolean slowCall, int depth) {

    public static final QueryCost NONE = new QueryCost(0, false, 0);

    /** The depth of a query whose recursion depends on its values, or on the code of a virtual table. */
    public static final int ANY_DEPTH = 1 << 20;

    /** A level takes up to 800 bytes. This many fit into the 80 KB of any stack that the JVM keeps for native code. */
    private static final int MAX_SHALLOW_DEPTH = 80;

    /** A query that computes more values per row may take seconds between two checks for an interrupt. */
    private static final int MAX_ORDINARY_VALUES = 16;

    private static final int MAX_VALUES = 1 << 20;

    /** A write that calls one of these is heavy, so changing the list needs a new version of the rules. */
    public static final Set<String> FULL_TEXT_FUNCTIONS =
            Set.of("snippet", "highlight", "bm25", "offsets", "matchinfo");

    private static final Set<String> SLOW = Stream.concat(
                    FULL_TEXT_FUNCTIONS.stream(), Stream.of("match", "json_patch", "jsonb_patch"))
            .collect(Collectors.toUnmodifiableSet());

    /** Words that may precede a parenthesis without computing a text or blob. */
    private static final Set<String> NO_VALUE =
            Set.of(("in values as exists and or not on from join where having select"
                            + " over filter using case when then else by all union count sum avg total coalesce")
                    .split(" "));

    /**
     * Estimates a query's cost from its text.
     *
     * @param relations the cost of reading a view or table, by its lower-case name
     */
    public static QueryCost of(String sql, Function<String, QueryCost> relations) {
        long computed = 0;
        boolean slow = false;
        // The columns of a row share one length limit, so only selecting a column repeatedly takes more memory.
        Map<String, Integer> selected = new HashMap<>();
        int copies = 0;
        int bars = 0;
        long depth = 0;
        SqlLexer lexer = new SqlLexer(sql);
        Token token = lexer.next();
        while (token != null) {
            Token next = lexer.next();
            depth += levelsOf(token, next);
            if (token.isOther('|')) {
                bars++;
            } else if (isNameOrStar(token)) {
                String name = AsciiCase.lower(token.text());
                boolean isQualifier = next != null && next.isOther('.');
                QueryCost relation = isQualifier ? NONE : relations.apply(name);
                slow |= relation.slowCall || SLOW.contains(name);
                computed += relation.values;
                depth += relation.depth;
                boolean isCall = token.isName() && next != null && next.isOther('(');
                if (isCall && !NO_VALUE.contains(name)) {
                    computed++;
                } else if (endsColumn(next) && !NO_VALUE.contains(name) && !token.isWord("END")) {
                    if (selected.size() < QuerySize.MAX_NAMES || selected.containsKey(name)) {
                        copies = Math.max(copies, selected.merge(name, 1, Integer::sum));
                    }
                }
            }
            token = next;
        }
        int concatenations = bars / 2; // the lexer returns || as two tokens
        int values = (int) Math.min(MAX_VALUES, computed + concatenations + copies);
        return new QueryCost(values, slow, (int) Math.max(0, Math.min(ANY_DEPTH, depth)));
    }

    /** Each level takes at least one token. A comma or a dot adds none, and neither does the operand that follows it. */
    private static int levelsOf(Token token, @Nullable Token next) {
        if (token.isOther(',') || token.isOther('.')) {
            return -1;
        }
        boolean isArrow = token.isOther('-') && next != null && next.isOther('>');
        boolean isJsonCall = token.isName() && token.startsWith("json") && next != null && next.isOther('(');
        return isArrow || isJsonCall || (token.isName() && token.startsWith("regexp")) ? ANY_DEPTH : 1;
    }

    private static boolean isNameOrStar(Token token) {
        return token.isOther('*') || (token.isName() && !token.isWord("NULL"));
    }

    /** Whether a table's definition calls a function that may take minutes. */
    public static boolean callsSlowFunction(String definition) {
        List<Token> tokens = SqlLexer.tokens(definition);
        return IntStream.range(1, tokens.size())
                .filter(at -> tokens.get(at).isOther('('))
                .mapToObj(at -> AsciiCase.lower(tokens.get(at - 1).text()))
                .anyMatch(SLOW::contains);
    }

    /** Whether the query needs no precautions. */
    public boolean isOrdinary() {
        return !slowCall && values <= MAX_ORDINARY_VALUES;
    }

    /** Whether the query is safe on a thread with a small stack. */
    public boolean isShallow() {
        return depth <= MAX_SHALLOW_DEPTH;
    }

    private static boolean endsColumn(@Nullable Token next) {
        return next != null && (next.isOther(',') || next.isWord("AS") || next.isWord("FROM"));
    }
}
