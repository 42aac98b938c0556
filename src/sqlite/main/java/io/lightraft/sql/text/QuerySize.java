package io.lightraft.sql.text;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Estimates how large a query becomes when SQLite prepares it. SQLite copies the column expressions of subqueries and
 * views into the outer query, once for each use, so sizes multiply: 25 nested {@code SELECT x + x AS x FROM (…)} come
 * to 33 million terms. That takes gigabytes, and SQLite can't be interrupted meanwhile. A subquery with grouping, LIMIT
 * or DISTINCT is not flattened. The estimate errs on the high side.
 */
public final class QuerySize {

    /** The number of terms from which a statement is refused. That many take seconds to prepare, at 200 bytes each. */
    public static final double MAX_SIZE = 1 << 24;

    /** The size below which a view or a column can't make a short statement large. */
    public static final double MAX_SMALL_SIZE = 30;

    /** The error message for a statement that reaches {@link #MAX_SIZE}. */
    public static final String TOO_LARGE =
            "the statement is too complex: SQLite would need gigabytes to prepare it, because nested"
                    + " subqueries or views reuse each other's columns. Use WITH name AS MATERIALIZED (...)"
                    + " for one of them, or store its rows in a table";

    /**
     * A table, view or subquery, as the outer query sees it.
     *
     * @param terms how many terms it adds to the outer query
     * @param columns how many terms each column expands to, by lower-case name; a column that is not listed counts as
     *     one
     */
    public record Relation(double terms, Map<String, Double> columns) {

        static final Relation TABLE = new Relation(0, Map.of());

        /** Returns the larger of the relation's own terms and those of its largest column. */
        public double largest() {
            return columns.values().stream().mapToDouble(size -> size).reduce(terms, Math::max);
        }

        /** Returns this relation as it is when SQLite doesn't flatten it: each column counts as one term. */
        private Relation kept() {
            Map<String, Double> ones = new LinkedHashMap<>(columns);
            ones.replaceAll((name, size) -> 1.0);
            return new Relation(terms, ones);
        }

        private Relation named(List<String> names) {
            Map<String, Double> renamed = new LinkedHashMap<>();
            int next = 0;
            for (Map.Entry<String, Double> column : columns.entrySet()) {
                renamed.put(next < names.size() ? names.get(next++) : column.getKey(), column.getValue());
            }
            return new Relation(terms, renamed);
        }
    }

    /** The columns that a name can refer to at some point in a query. */
    private record Scope(@Nullable Scope outer, Map<String, Double> columns) {

        double size(String name) {
            Double size = columns.get(name);
            return size != null ? size : outer != null ? outer.size(name) : 1;
        }
    }

    /** How many names of one list are kept. SQLite refuses far fewer columns, and a text may have millions. */
    static final int MAX_NAMES = 1 << 16;

    private static final String SELECT = "SELECT";
    private static final Set<String> COMPOUND = Set.of("UNION", "EXCEPT", "INTERSECT");
    private static final Set<String> BEHIND_FROM = Set.of("WHERE", "GROUP", "HAVING", "WINDOW", "ORDER", "LIMIT");
    private static final Set<String> JOINS =
            Set.of("JOIN", "LEFT", "RIGHT", "FULL", "INNER", "OUTER", "CROSS", "NATURAL");
    private static final Set<String> KEEPS = Set.of("DISTINCT", "GROUP", "LIMIT", "OVER");
    private static final Set<String> AGGREGATES = Set.of(
            "COUNT", "SUM", "TOTAL", "AVG", "GROUP_CONCAT", "STRING_AGG", "JSON_GROUP_ARRAY", "JSON_GROUP_OBJECT");

    private static final Set<String> OPERATORS = Set.of(
            "AND",
            "OR",
            "NOT",
            "IS",
            "IN",
            "LIKE",
            "GLOB",
            "MATCH",
            "REGEXP",
            "BETWEEN",
            "FROM",
            "COLLATE",
            "DISTINCT");

    /** The deepest nesting of queries that SQLite itself accepts. */
    private static final int MAX_DEPTH = 1_000;

    private final List<Token> tokens;
    /** For the index of each opening parenthesis, the index of the closing one. */
    private final int[] closes;

    private final Function<String, @Nullable Relation> schema;
    private int depth;

    private QuerySize(String sql, Function<String, @Nullable Relation> schema) {
        tokens = SqlLexer.tokens(sql);
        this.schema = schema;
        closes = new int[tokens.size()];
        // While a parenthesis is open, its element has the index of the enclosing one.
        int open = -1;
        for (int i = 0; i < closes.length; i++) {
            closes[i] = closes.length;
            if (tokens.get(i).isOther('(')) {
                closes[i] = open;
                open = i;
            } else if (tokens.get(i).isOther(')') && open >= 0) {
                open = close(open, i);
            }
        }
        while (open >= 0) {
            open = close(open, closes.length);
        }
    }

    /** Closes a parenthesis, and returns the enclosing one. */
    private int close(int open, int at) {
        int enclosing = closes[open];
        closes[open] = at;
        return enclosing;
    }

    /**
     * Estimates the size of a query in terms. SQLite needs about 200 bytes for each.
     *
     * @param schema looks up a view or table by its lower-case name; returns null for an ordinary table
     */
    public static double of(String sql, Function<String, @Nullable Relation> schema) {
        QuerySize size = new QuerySize(sql, schema);
        return size.statement(0, size.tokens.size(), Map.of());
    }

    /** Returns a quick upper bound for the size, from the text's length and its number of SELECTs. Ignores views. */
    public static double atMost(String sql) {
        int queries = 0;
        for (int i = sql.length() - SELECT.length(); i >= 0; i--) {
            queries += (sql.charAt(i) | 0x20) == 's' && sql.regionMatches(true, i, SELECT, 0, SELECT.length()) ? 1 : 0;
        }
        // Each name and operator takes two characters, and a product is largest where all factors are equal.
        return queries < 2 ? 0 : Math.pow(sql.length() / (2.0 * queries), queries);
    }

    /**
     * Estimates the sizes of a view, or of a table's generated columns.
     *
     * @param create the statement that creates the view or table
     * @return null if every column counts as one term
     */
    public static @Nullable Relation ofCreated(String create, Function<String, @Nullable Relation> schema) {
        QuerySize size = new QuerySize(create, schema);
        int end = size.tokens.size();
        int view = size.find(0, end, Set.of("VIEW", "TABLE"));
        if (view == end) {
            return null;
        }
        int columns = view + 1;
        while (columns < end && !size.tokens.get(columns).isOther('(') && !size.isWord(columns, "AS")) {
            columns++;
        }
        if (size.isWord(view, "TABLE")) {
            return columns < end && !size.isWord(columns, "AS")
                    ? size.generated(columns + 1, size.closes[columns])
                    : null;
        }
        int as = size.find(columns, end, Set.of("AS"));
        Relation query = size.query(as + 1, end, Map.of(), null);
        return as == columns ? query : query.named(size.names(columns));
    }

    private @Nullable Relation generated(int from, int to) {
        Map<String, Double> columns = new HashMap<>();
        Scope scope = new Scope(null, columns);
        for (int begin = from, end; begin < to && columns.size() < MAX_NAMES; begin = end + 1) {
            end = comma(begin, to);
            int as = find(begin, end, Set.of("AS"));
            if (as + 1 < end && tokens.get(as + 1).isOther('(') && find(as, end, Set.of("STORED")) == end) {
                columns.put(name(begin), terms(as + 2, closes[as + 1], Map.of(), scope));
            }
        }
        return columns.isEmpty() ? null : new Relation(0, columns);
    }

    /** Returns the size of all statements in a range of tokens, whether they are queries or not. */
    private double statement(int from, int to, Map<String, Relation> known) {
        int query = find(from, to, Set.of("WITH", "SELECT"));
        if (query == to) {
            // In UPDATE … FROM, CREATE INDEX … ON and ALTER TABLE, names refer to the columns of those tables.
            String before = isWord(from, "UPDATE") ? "FROM" : isWord(from, "ALTER") ? "TABLE" : "ON";
            int source = find(from, to, Set.of(before));
            Scope scope = new Scope(null, new HashMap<>());
            double terms = source < to ? sources(source + 1, find(source, to, BEHIND_FROM), known, scope) : 0;
            return terms + terms(from, to, known, scope);
        }
        double before = terms(from, query, known, null);
        int end = query;
        while (end < to && tokens.get(end).kind() != Token.Kind.SEMICOLON) {
            end = next(end);
        }
        double rest = end < to ? statement(end + 1, to, known) : 0;
        return before + query(query, Math.min(end, to), known, null).terms + rest;
    }

    private Relation query(int from, int to, Map<String, Relation> known, @Nullable Scope outer) {
        if (++depth > MAX_DEPTH) {
            return Relation.TABLE;
        }
        try {
            if (!isWord(from, "WITH")) {
                return compound(from, to, known, outer);
            }
            Map<String, Relation> named = new HashMap<>(known);
            int at = from + (isWord(from + 1, "RECURSIVE") ? 2 : 1);
            while (at < to) {
                String name = name(at++);
                List<String> columns = at < to && tokens.get(at).isOther('(') ? names(at) : List.of();
                at = columns.isEmpty() ? at : closes[at] + 1;
                boolean kept = false;
                for (; at < to && !tokens.get(at).isOther('('); at++) {
                    kept |= isWord(at, "MATERIALIZED") && !isWord(at - 1, "NOT");
                }
                if (at >= to) {
                    break;
                }
                Relation query = query(at + 1, closes[at], named, outer).named(columns);
                if (named.size() < MAX_NAMES) {
                    named.put(name, kept ? query.kept() : query);
                }
                at = closes[at] + 1;
                if (at >= to || !tokens.get(at).isOther(',')) {
                    break;
                }
                at++;
            }
            return isWord(at, "SELECT") || isWord(at, "VALUES")
                    ? compound(at, to, named, outer)
                    : new Relation(statement(at, to, named), Map.of());
        } finally {
            depth--;
        }
    }

    private Relation compound(int from, int to, Map<String, Relation> known, @Nullable Scope outer) {
        Relation all = null;
        boolean kept = false;
        for (int begin = from, end; begin < to; begin = end + 1) {
            end = find(begin, to, COMPOUND);
            Relation select = select(begin, end, known, outer);
            if (end < to && isWord(end + 1, "ALL")) {
                end++;
            } else {
                kept |= end < to;
            }
            all = all == null ? select : either(all, select);
        }
        return all == null ? Relation.TABLE : kept ? all.kept() : all;
    }

    private static Relation either(Relation one, Relation other) {
        Map<String, Double> columns = new LinkedHashMap<>(one.columns);
        double widest =
                other.columns.values().stream().mapToDouble(size -> size).max().orElse(1);
        columns.replaceAll((name, size) -> Math.max(size, widest));
        return new Relation(one.terms + other.terms, columns);
    }

    private Relation select(int from, int to, Map<String, Relation> known, @Nullable Scope outer) {
        if (!isWord(from, "SELECT")) {
            return new Relation(terms(from, to, known, outer), Map.of());
        }
        int tail = find(from, to, BEHIND_FROM);
        int source = find(from, tail, Set.of("FROM"));
        Map<String, Double> found = new LinkedHashMap<>();
        Scope scope = new Scope(outer, found);
        double terms = source < tail ? sources(source + 1, tail, known, scope) : 0;
        Map<String, Double> columns = new LinkedHashMap<>();
        for (int begin = from + 1, end; begin < source && columns.size() < MAX_NAMES; begin = end + 1) {
            end = comma(begin, source);
            int alias = alias(begin, end);
            if (end > begin && tokens.get(end - 1).isOther('*')) {
                columns.putAll(found);
                terms += found.values().stream().mapToDouble(size -> size).sum();
            } else {
                double size = terms(begin, alias, known, scope);
                columns.merge(name(end - 1), size, Math::max);
                terms += size;
            }
        }
        Relation query = new Relation(terms + terms(tail, to, known, scope), columns);
        return isKept(from, to) ? query.kept() : query;
    }

    /** Returns the index where a result column's alias begins, or {@code to} if it has none. */
    private int alias(int from, int to) {
        int as = find(from, to, Set.of("AS"));
        boolean named = as == to
                && to - from > 1
                && tokens.get(to - 1).isName()
                && (tokens.get(to - 2).isOther(')')
                        || tokens.get(to - 2).kind() != Token.Kind.OTHER && !OPERATORS.contains(word(to - 2)));
        return named ? to - 1 : as;
    }

    private boolean isKept(int from, int to) {
        for (int i = from; i < to; i = isQuery(i + 1) ? next(i) : i + 1) {
            String word = word(i);
            if (KEEPS.contains(word)
                    || AGGREGATES.contains(word)
                            && i + 1 < to
                            && tokens.get(i + 1).isOther('(')) {
                return true;
            }
        }
        return false;
    }

    /** Adds the columns of a FROM clause's tables to the scope, and returns the terms of the whole clause. */
    private double sources(int from, int to, Map<String, Relation> known, Scope scope) {
        double terms = 0;
        boolean expected = true;
        BitSet conditions = new BitSet(); // their tokens, counted from the beginning of the clause
        for (int i = from; i < to; i++) {
            Token token = tokens.get(i);
            if (token.isOther('(')) {
                int end = Math.min(closes[i], to);
                if (isQuery(i + 1)) {
                    terms += add(query(i + 1, end, known, scope.outer), scope);
                } else if (expected) {
                    terms += sources(i + 1, end, known, scope);
                } else {
                    conditions.set(i + 1 - from, end - from);
                }
                expected = false;
                i = end;
            } else if (token.isOther(',') || JOINS.contains(word(i))) {
                expected = true;
            } else if (isWord(i, "ON")) {
                int end = i;
                while (end < to && !tokens.get(end).isOther(',') && !JOINS.contains(word(end))) {
                    end = next(end);
                }
                conditions.set(i + 1 - from, Math.min(end, to) - from);
                i = Math.min(end, to) - 1;
            } else if (expected && !(i + 1 < to && tokens.get(i + 1).isOther('.'))) {
                expected = token.isOther('.');
                if (!expected) {
                    Relation relation = known.get(name(i));
                    Relation ofSchema = relation == null ? schema.apply(name(i)) : relation;
                    terms += ofSchema == null ? 0 : add(ofSchema, scope);
                }
            }
        }
        for (int begin = conditions.nextSetBit(0), end; begin >= 0; begin = conditions.nextSetBit(end)) {
            end = conditions.nextClearBit(begin);
            terms += terms(from + begin, from + end, known, scope);
        }
        return terms;
    }

    private static double add(Relation relation, Scope scope) {
        relation.columns.forEach((name, size) -> scope.columns.merge(name, size, Math::max));
        return relation.terms;
    }

    private double terms(int from, int to, Map<String, Relation> known, @Nullable Scope scope) {
        double terms = 0;
        for (int i = from; i < to; i++) {
            Token token = tokens.get(i);
            if (token.isOther('(') && isQuery(i + 1)) {
                int end = Math.min(closes[i], to);
                terms += query(i + 1, end, known, scope).terms;
                i = end;
            } else {
                terms += token.isName() && scope != null ? scope.size(name(i)) : 1;
            }
        }
        return terms;
    }

    private boolean isQuery(int at) {
        return isWord(at, "SELECT") || isWord(at, "WITH") || isWord(at, "VALUES");
    }

    private boolean isWord(int at, String keyword) {
        return at >= 0 && at < tokens.size() && tokens.get(at).isWord(keyword);
    }

    private String word(int at) {
        Token token = tokens.get(at);
        return token.kind() == Token.Kind.WORD ? token.text().toUpperCase(Locale.ROOT) : "";
    }

    private String name(int at) {
        return at < tokens.size() ? tokens.get(at).text().toLowerCase(Locale.ROOT) : "";
    }

    /** Returns the names in a parenthesized list, such as the column list of a view. */
    private List<String> names(int open) {
        List<String> names = new ArrayList<>();
        for (int i = open + 1; i < closes[open] && names.size() < MAX_NAMES; i++) {
            if (!tokens.get(i).isOther(',')) {
                names.add(name(i));
            }
        }
        return names;
    }

    /** Returns the index of the first of the words that is outside parentheses, or {@code to} if there is none. */
    private int find(int from, int to, Set<String> words) {
        int at = from;
        while (at < to && !words.contains(word(at))) {
            at = next(at);
        }
        return Math.min(at, to);
    }

    private int comma(int from, int to) {
        int at = from;
        while (at < to && !tokens.get(at).isOther(',')) {
            at = next(at);
        }
        return Math.min(at, to);
    }

    /** Returns the index after a token. For an opening parenthesis, that is the index after the closing one. */
    private int next(int at) {
        return tokens.get(at).isOther('(') ? closes[at] + 1 : at + 1;
    }
}
