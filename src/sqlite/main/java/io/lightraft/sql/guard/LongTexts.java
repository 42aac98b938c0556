package io.lightraft.sql.guard;

import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.function.LongTextFunctions;
import io.lightraft.sql.schema.CurrentSchema;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteLimits;

/**
 * Guards against functions that would take hours on long texts. The time of trim(x, y), instr, replace, LIKE and some
 * others grows with the product of the lengths, and is spent in one instruction that can't be interrupted. So a
 * statement with such a call runs with low length limits. If it exceeds them, it runs again with {@link
 * LongTextFunctions}, which give the same results. Used by the thread that uses the connection.
 */
public final class LongTexts {

    /** The length limit of a statement without slow calls. */
    static final int NO_LIMIT = Integer.MAX_VALUE;

    private static final int SHORT_PATTERN = 500;

    /** SQLite counts a pattern in bytes, of which a character takes up to four. */
    private static final int SHORT_PATTERN_CHARS = SHORT_PATTERN / 4;

    /** By function name, the text length up to which a call takes at most a few tenths of a second. */
    private static final Map<String, Integer> SHORT = Map.of(
            "trim", 4_000,
            "ltrim", 4_000,
            "rtrim", 4_000,
            "charindex", 4_000,
            "strfilter", 4_000,
            "unhex", 20_000,
            "instr", 200_000,
            "replace", 200_000);

    /** Functions with quadratic time that have no replacement. A write that exceeds their limit is heavy. */
    private static final Map<String, Integer> PATCHES = Map.of("json_patch", 100_000, "jsonb_patch", 100_000);

    /** The letters in which the names of all those functions end. They rule out most other calls quickly. */
    private static final String LAST_LETTERS = "mxrehMXREH";

    /** Commands that evaluate the indexes and constraints of tables that they don't name. */
    private static final List<String> CHECKS_ALL = List.of("reindex", "integrity_check", "quick_check");

    /** Matches a name from its first quote on. That part is ignored, as a statement may double the quote. */
    private static final Pattern FROM_A_QUOTE_ON = Pattern.compile("[\"'`].*", Pattern.DOTALL);

    private final SQLiteConnection connection;
    private final Map<String, Integer> functions;
    private final int maxValueBytes;
    private final CurrentSchema schema;

    private boolean replaced;
    private boolean takesPatterns;

    /** The length limit to restore; 0 while it is not lowered. */
    private int usual;
    /** The result of {@link #callLimit} for each view, trigger and table with such calls, by the name that uses it. */
    private final CurrentSchema.Fact<Map<String, Integer>> definitions;

    private LongTexts(
            SQLiteConnection connection,
            CurrentSchema schema,
            Map<String, Integer> functions,
            int maxValueBytes,
            boolean patterns)
            throws SQLException {
        this.connection = connection;
        this.schema = schema;
        this.functions = functions;
        this.maxValueBytes = maxValueBytes;
        definitions = schema.fact(this::findSlowDefinitions);
        takesPatterns = !patterns;
        if (patterns) {
            connection.setLimit(SQLiteLimits.SQLITE_LIMIT_LIKE_PATTERN_LENGTH, SHORT_PATTERN);
        }
    }

    /**
     * Creates the guard for the functions that have replacements.
     *
     * @param patterns whether to limit LIKE and GLOB patterns too; replacing these functions changes SQLite's plans
     */
    public static LongTexts of(SQLiteConnection connection, CurrentSchema schema, int maxValueBytes, boolean patterns)
            throws SQLException {
        return new LongTexts(connection, schema, SHORT, maxValueBytes, patterns);
    }

    /** Creates a writer's guard for json_patch. Its limit comes on top of the other guard's, and is lifted first. */
    public static LongTexts ofPatches(SQLiteConnection connection, CurrentSchema schema, int maxValueBytes)
            throws SQLException {
        return new LongTexts(connection, schema, PATCHES, maxValueBytes, false);
    }

    /** Whether a lowered limit can only cause errors. FTS3 and FTS4 would silently store NULL for a long block. */
    public boolean isLimitSafe() throws SQLException {
        return schema.main().objects(SchemaObject.Type.TABLE).stream()
                .noneMatch(table -> table.name().endsWith("_segdir"));
    }

    /**
     * Lowers the length limit if the statement, or a definition that it uses, has calls that are slow on long texts. A
     * write that hits the limit undoes the whole transaction.
     *
     * @return whether the limit was lowered; it stays so until {@link #unlimit}
     */
    public boolean limit(String sql) throws SQLException {
        int callLimit = replaced ? NO_LIMIT : statementLimit(sql);
        if (callLimit == NO_LIMIT) {
            return false;
        }
        usual = connection.getDatabase().limit(SQLiteLimits.SQLITE_LIMIT_LENGTH.getId(), -1);
        connection.getDatabase().limit(SQLiteLimits.SQLITE_LIMIT_LENGTH.getId(), Math.min(usual, callLimit));
        return true;
    }

    /** Whether the statement, or a definition that it uses, has calls that are slow on long texts. */
    public boolean hasSlowCalls(String sql) throws SQLException {
        return statementLimit(sql) < NO_LIMIT;
    }

    /** Returns the longest text that is safe for the statement, or {@link #NO_LIMIT}. */
    private int statementLimit(String sql) throws SQLException {
        Map<String, Integer> slow = definitions.get();
        int callLimit = callLimit(sql, functions);
        if (!slow.isEmpty()) {
            callLimit = Math.min(callLimit, ofDefinitions(sql, slow));
        }
        return callLimit < maxValueBytes ? callLimit : NO_LIMIT;
    }

    private static int ofDefinitions(String sql, Map<String, Integer> known) {
        int callLimit = NO_LIMIT;
        String text = AsciiCase.lower(sql);
        boolean all = CHECKS_ALL.stream().anyMatch(text::contains);
        for (Map.Entry<String, Integer> definition : known.entrySet()) {
            if (all || text.contains(definition.getKey())) {
                callLimit = Math.min(callLimit, definition.getValue());
            }
        }
        return callLimit;
    }

    /** Restores the length limit, if {@link #limit} lowered it. */
    public void unlimit() throws SQLException {
        if (usual > 0) {
            connection.getDatabase().limit(SQLiteLimits.SQLITE_LIMIT_LENGTH.getId(), usual);
            usual = 0;
        }
    }

    /**
     * This can't use {@link io.lightraft.sql.schema.Dependencies}: it matches parts of names, and which limit it finds
     * decides the results of entries under released rules.
     */
    private Map<String, Integer> findSlowDefinitions() throws SQLException {
        Map<String, Integer> found = new HashMap<>();
        Map<String, String> others = new HashMap<>();
        for (SchemaObject object : schema.main().objects()) {
            if (!object.sql().isEmpty()) {
                classify(object.isTableOrView() ? object.name() : object.table(), object.sql(), found, others);
            }
        }
        if (found.isEmpty()) {
            return found;
        }
        // Changes of a table may cascade to those that refer to it, so it counts as using them.
        SchemaReader reader = SchemaReader.of(connection);
        for (SchemaObject table : schema.main().objects(SchemaObject.Type.TABLE)) {
            if (AsciiCase.contains(table.sql(), "references")) {
                reader.cascadingParents(table.name()).forEach(parent -> classify(parent, table.name(), found, others));
            }
        }
        // A view that uses such a view needs the limit too.
        for (int before = 0; before < found.size(); ) {
            before = found.size();
            others.forEach((name, definition) -> {
                int callLimit = ofDefinitions(definition, found);
                if (callLimit < NO_LIMIT) {
                    found.put(name, callLimit);
                }
            });
            others.keySet().removeAll(found.keySet());
        }
        return found;
    }

    /**
     * Puts a name's definition into one of two maps.
     *
     * @param found receives the length limit if the definition has slow calls
     * @param others receives a definition without such calls
     */
    private void classify(String name, String definition, Map<String, Integer> found, Map<String, String> others) {
        String key = FROM_A_QUOTE_ON.matcher(AsciiCase.lower(name)).replaceFirst("");
        int callLimit = callLimit(definition, functions);
        if (callLimit < NO_LIMIT) {
            found.merge(key, callLimit, Math::min);
        } else {
            others.merge(key, definition, String::concat);
        }
    }

    /** Returns the lowest length limit of the calls in a statement, or {@link #NO_LIMIT} if it has no slow call. */
    static int callLimit(String text) {
        return callLimit(text, SHORT);
    }

    private static int callLimit(String text, Map<String, Integer> functions) {
        String sql = withoutComments(text);
        int callLimit = NO_LIMIT;
        for (int open = sql.indexOf('('); open >= 0; open = sql.indexOf('(', open + 1)) {
            String name = nameBefore(sql, open);
            Integer known = name == null ? null : functions.get(name);
            if (known != null && hasSeveralArguments(sql, open + 1)) {
                callLimit = Math.min(callLimit, known);
            }
        }
        return callLimit;
    }

    /** Returns the name before a parenthesis in lower case, or null if it can't be that of a slow function. */
    private static @Nullable String nameBefore(String sql, int open) {
        int end = open;
        while (end > 0 && isSpaceOrClosingQuote(sql.charAt(end - 1))) {
            end--;
        }
        if (end == 0 || LAST_LETTERS.indexOf(sql.charAt(end - 1)) < 0) {
            return null;
        }
        int start = end;
        while (start > 0 && isPartOfName(sql.charAt(start - 1))) {
            start--;
        }
        return sql.substring(start, end).toLowerCase(Locale.ROOT);
    }

    private static boolean isSpaceOrClosingQuote(char c) {
        return c <= ' ' || "\"`]".indexOf(c) >= 0;
    }

    private static boolean isPartOfName(char c) {
        return Character.isLetterOrDigit(c) || c == '_';
    }

    private static String withoutComments(String sql) {
        if (!sql.contains("/*") && !sql.contains("--")) {
            return sql;
        }
        StringBuilder rest = new StringBuilder(sql.length());
        SqlLexer lexer = new SqlLexer(sql);
        for (Token token = lexer.next(); token != null; token = lexer.next()) {
            rest.append(sql, token.start(), token.end()).append(' ');
        }
        return rest.toString();
    }

    /**
     * Whether a call may have several arguments. It is false only if a quick scan proves otherwise, as for trim(x),
     * which is harmless and by far the most common.
     */
    private static boolean hasSeveralArguments(String sql, int at) {
        int i = at;
        while (i < sql.length() && "(),'\"".indexOf(sql.charAt(i)) < 0) {
            i++;
        }
        return i == sql.length() || sql.charAt(i) != ')';
    }

    /** Whether the error may have been caused by a limit that {@link #limit} lowered. */
    public static boolean isTooLong(SQLException e) {
        return SqlErrors.isPrimary(e, SqlErrors.TOO_BIG);
    }

    /** Whether the error means that a LIKE or GLOB pattern exceeded the lowered limit. */
    public boolean isTooComplex(SQLException e) {
        return !takesPatterns && SqlErrors.message(e).equals(LongTextFunctions.TOO_COMPLEX);
    }

    /** Replaces the slow functions, so that the connection takes texts of any length. Short texts get slower. */
    public void replaceFunctions() throws SQLException {
        if (!replaced) {
            LongTextFunctions.replaceAllButLike(connection, maxValueBytes);
            replaced = true;
        }
    }

    /** Whether {@link #replaceFunctions} was called. */
    public boolean hasReplacedFunctions() {
        return replaced;
    }

    /**
     * Allows patterns as long as SQLite's own limit. If only a prefix without wildcards is long, SQLite's LIKE is kept:
     * it is fast enough, and can use an index.
     *
     * @param keepsPlan whether rows were already sent, so that they must come in the same order again
     */
    public void allowLongPatterns(Statement statement, boolean keepsPlan) throws SQLException {
        takesPatterns = true;
        boolean mayChangeOrder = keepsPlan && patterns(statement.sql()) > 1;
        if (hasOnlyLongPrefixes(statement) || mayChangeOrder) {
            connection.setLimit(SQLiteLimits.SQLITE_LIMIT_LIKE_PATTERN_LENGTH, LongTextFunctions.MAX_PATTERN);
        } else {
            LongTextFunctions.replaceLike(connection);
        }
    }

    private static long patterns(String sql) {
        return SqlLexer.tokens(sql).stream()
                .filter(token -> token.isWord("LIKE") || token.isWord("GLOB"))
                .count();
    }

    /** Whether a statement has long texts, all of which are short from their first wildcard on. */
    private static boolean hasOnlyLongPrefixes(Statement statement) {
        List<String> longTexts = texts(statement)
                .filter(text -> text.length() > SHORT_PATTERN_CHARS)
                .toList();
        return !longTexts.isEmpty()
                && longTexts.stream().allMatch(text -> lengthFromWildcard(text) <= SHORT_PATTERN_CHARS);
    }

    private static int lengthFromWildcard(String text) {
        int wildcard = 0;
        while (wildcard < text.length() && "%*".indexOf(text.charAt(wildcard)) < 0) {
            wildcard++;
        }
        return text.length() - wildcard;
    }

    private static Stream<String> texts(Statement statement) {
        return Stream.concat(
                Stream.concat(statement.positional().stream(), statement.named().values().stream())
                        .filter(String.class::isInstance)
                        .map(String.class::cast),
                SqlLexer.tokens(statement.sql()).stream()
                        .filter(token -> token.kind() == Token.Kind.STRING)
                        .map(Token::text));
    }

    /** Whether functions or limits were changed, so that a reader should be discarded after its work. */
    public boolean isReplaced() {
        return replaced || takesPatterns;
    }
}
