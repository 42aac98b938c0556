package io.lightraft.jdbc.text;

import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.ParameterNumbers;
import io.lightraft.jdbc.syntax.SqlScanner;
import io.lightraft.jdbc.syntax.SyntaxTree;
import java.lang.ref.WeakReference;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What the driver knows about an SQL text. Programs prepare the same texts again and again, so all connections share one
 * object for each. What only some statements need is worked out on first use. Thread-safe.
 */
public final class ParsedSql {

    /** Longer texts usually have their values written into them, and don't come again. */
    private static final int MAX_CACHED_CHARS = 16 << 10;

    private static final long MAX_CACHE_CHARS = 2 << 20;

    /** What an entry counts for in the cache besides its text. */
    private static final int CHARS_PER_ENTRY = 200;

    private static final int MAX_REWRITTEN = 16;
    private static final int NOT_COUNTED = -1;
    private static final Pattern SEQUENCE_CALL = Pattern.compile("(?i)nextval|currval|setval|next\\s+value");
    private static final Pattern CATALOG = Pattern.compile("(?i)\\b(pg_|to_reg|information_schema)");

    /** The words before the name of a table or view that is defined. */
    private static final Pattern DEFINITION =
            Pattern.compile("(CREATE|ALTER|DROP) (VIRTUAL )?(TABLE|VIEW) (IF (NOT )?EXISTS )?(\\S+ \\. )?");

    private static final int MAX_WORDS_BEFORE_NAME = 9;

    private static final Map<String, ParsedSql> CACHE = new ConcurrentHashMap<>();
    private static final AtomicLong CACHE_CHARS = new AtomicLong();

    private final String text;
    private final String firstWord;
    private final SqlKind kind;
    private volatile int parameterCount = NOT_COUNTED;
    private volatile @Nullable List<String> statements;
    private volatile @Nullable Boolean callsSequences;
    private volatile @Nullable Boolean readsCatalogs;
    private volatile @Nullable InsertOrNot insert;
    private volatile @Nullable Set<String> tables;
    private final Map<Dialect, Set<Integer>> storedParameters = new ConcurrentHashMap<>();

    /** The references are weak: a tree is many times as large as its text, and only its translation needs it. */
    private final Map<Dialect, WeakReference<SyntaxTree>> trees = new ConcurrentHashMap<>();

    /** The text with its comparisons rewritten, by the kinds of the parameters. */
    private final Map<List<Comparisons.Kind>, String> comparing = new ConcurrentHashMap<>();

    /** Not volatile: a second check does no harm. */
    private boolean castsChecked;

    /** Tells a text that is no INSERT from one that has not been examined yet. */
    private record InsertOrNot(@Nullable Insert insert) {}

    private ParsedSql(String text) {
        this.text = text;
        firstWord = SqlKind.firstWord(text);
        kind = SqlKind.of(text);
    }

    public static ParsedSql of(String text) {
        if (text.length() > MAX_CACHED_CHARS) {
            return new ParsedSql(text);
        }
        ParsedSql parsed = CACHE.get(text);
        if (parsed == null) {
            parsed = new ParsedSql(text);
            // Parsing is cheap enough to start over, which spares every hit the upkeep of an order of eviction.
            if (CACHE_CHARS.addAndGet(text.length() + CHARS_PER_ENTRY) > MAX_CACHE_CHARS) {
                CACHE_CHARS.set(0);
                CACHE.clear();
            }
            CACHE.put(text, parsed);
        }
        return parsed;
    }

    /** Like {@link #of}, for a text that SQLite gets as a program has written it. Warns of casts that it misreads. */
    public static ParsedSql ofProgram(String text) {
        ParsedSql parsed = of(text);
        if (!parsed.castsChecked) {
            parsed.castsChecked = true;
            CastWarnings.check(text);
        }
        return parsed;
    }

    public String text() {
        return text;
    }

    /** The tree of one statement, which all that work on this text share; see {@link SyntaxTree#parse}. */
    public Optional<SyntaxTree> tree(Dialect dialect) throws SQLException {
        WeakReference<SyntaxTree> kept = trees.get(dialect);
        SyntaxTree known = kept == null ? null : kept.get();
        if (known != null) {
            return Optional.of(known);
        }
        Optional<SyntaxTree> tree = SyntaxTree.parse(text, dialect);
        tree.ifPresent(parsed -> trees.put(dialect, new WeakReference<>(parsed)));
        return tree;
    }

    /** The first word in upper case, or "" if there is none. */
    public String firstWord() {
        return firstWord;
    }

    /** The kind of the first statement. */
    public SqlKind kind() {
        return kind;
    }

    /** How many values the text needs. {@code ?3} alone needs three, and a repeated name counts once. */
    public int parameterCount() {
        int count = parameterCount;
        if (count == NOT_COUNTED) {
            count = countParameters(Dialect.SQLITE);
            parameterCount = count;
        }
        return count;
    }

    /** Like {@link #parameterCount}. To SQLite, the brackets of {@code ARRAY[?]} would quote a name, and the operator {@code ??} be two. */
    public int parameterCount(Dialect dialect) {
        return dialect == Dialect.SQLITE || (text.indexOf('[') < 0 && !text.contains("??"))
                ? parameterCount()
                : countParameters(dialect);
    }

    private int countParameters(Dialect dialect) {
        ParameterNumbers numbers = new ParameterNumbers();
        SqlScanner scanner = new SqlScanner(text, dialect, 0);
        while (scanner.next()) {
            if (scanner.kind() == SqlScanner.Kind.PARAMETER) {
                numbers.add(scanner.text());
            }
        }
        return numbers.highest();
    }

    /** The statements of the text; see {@link SqlScanner#statements}. */
    public List<String> statements() {
        List<String> known = statements;
        if (known == null) {
            known = List.copyOf(SqlScanner.statements(text));
            statements = known;
        }
        return known;
    }

    /** Whether it begins as a query or a change of rows. */
    public boolean isDataStatement() {
        return switch (firstWord) {
            case "SELECT", "VALUES", "WITH", "INSERT", "REPLACE", "UPDATE", "DELETE", "EXPLAIN", "(" -> true;
            default -> false;
        };
    }

    /** Returns the text with a comment after its first word. A node drops those before a statement. */
    public String withComment(String comment) {
        SqlScanner scanner = new SqlScanner(text);
        while (scanner.next()) {
            if (scanner.first() != ';') {
                return text.substring(0, scanner.end()) + " " + comment + text.substring(scanner.end());
            }
        }
        return text;
    }

    /** Whether it creates a view, a trigger, a partial index, or a table from a query. */
    public boolean definesQuery() {
        if (!firstWord.equals("CREATE")) {
            return false;
        }
        Tokens tokens = new Tokens(text);
        int object = tokens.is(1, "TEMP", "TEMPORARY", "UNIQUE") ? 2 : 1;
        return tokens.is(object, "TRIGGER")
                || (tokens.is(object, "TABLE", "VIEW", "INDEX")
                        && tokens.find(0, tokens.size(), "SELECT", "WHERE") >= 0);
    }

    /** The parameters, counted from 0, that are only stored as they are. Their kinds don't matter to the text. */
    public Set<Integer> storedParameters(Dialect dialect) throws SQLException {
        Set<Integer> known = storedParameters.get(dialect);
        if (known == null) {
            Optional<SyntaxTree> tree = kind.isRead() ? Optional.empty() : tree(dialect);
            known = tree.isPresent() ? Writes.storedParameters(tree.get()) : Set.of();
            storedParameters.put(dialect, known);
        }
        return known;
    }

    /** The tables and views that the text names. */
    public Set<String> tables() {
        Set<String> known = tables;
        if (known == null) {
            known = Set.copyOf(findTables());
            tables = known;
        }
        return known;
    }

    private List<String> findTables() {
        List<String> found = new ArrayList<>();
        Matcher definition = DEFINITION.matcher("");
        StringBuilder head = new StringBuilder();
        SqlScanner scanner = new SqlScanner(text);
        for (int words = 0; words < MAX_WORDS_BEFORE_NAME && scanner.next(); words++) {
            if (definition.reset(head).matches() && !scanner.word().equals("IF")) {
                found.clear(); // it was the schema
                found.add(scanner.name());
            }
            head.append(scanner.word()).append(' ');
        }
        anyTree()
                .ifPresent(tree -> new Names(tree, table -> List.of())
                        .tables()
                        .forEach(table -> found.add(table.name().text())));
        return found;
    }

    private Optional<SyntaxTree> anyTree() {
        try {
            Optional<SyntaxTree> tree = tree(Dialect.SQLITE);
            return tree.isPresent() ? tree : tree(Dialect.POSTGRESQL);
        } catch (SQLException e) {
            return Optional.empty(); // nested so deeply that a node refuses it too
        }
    }

    /** The statement for parameters of these kinds; see {@link Comparisons}. */
    public ParsedSql comparing(List<Comparisons.Kind> parameters) throws SQLException {
        if (comparing.size() > MAX_REWRITTEN) {
            comparing.clear();
        }
        String rewritten = comparing.get(parameters);
        if (rewritten == null) {
            rewritten = Comparisons.rewrite(text, parameters);
            comparing.put(parameters, rewritten);
        }
        return of(rewritten);
    }

    /** What the text says about generated keys, or null if it is not one INSERT or REPLACE. */
    public @Nullable Insert insert() {
        InsertOrNot known = insert;
        if (known == null) {
            known = new InsertOrNot(Insert.of(text));
            insert = known;
        }
        return known.insert;
    }

    /** Whether it may call a function of PostgreSQL's or H2's sequences. */
    public boolean mayCallSequences() {
        Boolean known = callsSequences;
        if (known == null) {
            known = SEQUENCE_CALL.matcher(text).find();
            callsSequences = known;
        }
        return known;
    }

    /** Whether it may read one of PostgreSQL's catalogs. */
    public boolean mayReadCatalogs() {
        Boolean known = readsCatalogs;
        if (known == null) {
            known = CATALOG.matcher(text).find();
            readsCatalogs = known;
        }
        return known;
    }
}
