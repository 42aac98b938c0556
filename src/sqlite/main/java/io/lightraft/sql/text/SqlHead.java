package io.lightraft.sql.text;

import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the first words of a statement say about it. That is enough to apply it, and takes only a few tokens to read.
 *
 * @param verb the first word, or the first after a WITH clause, in upper case; empty if there is none
 * @param word the keyword before the name, in upper case: TABLE, INDEX, VIEW or TRIGGER in a CREATE, ALTER or DROP.
 *     In a PRAGMA, the word that follows
 * @param table the name of the object that is written to or defined, without quotes; null if the first words lack it
 * @param temporary whether that object is in the connection's temp database
 */
public record SqlHead(String verb, String word, @Nullable String table, boolean temporary) {

    private static final Set<String> WRITES_ROWS = Set.of("INSERT", "REPLACE", "UPDATE", "DELETE");
    private static final Set<String> AFTER_WITH = Set.of("SELECT", "VALUES", "INSERT", "REPLACE", "UPDATE", "DELETE");
    private static final Set<String> CHANGES_SCHEMA = Set.of("CREATE", "ALTER", "DROP", "ANALYZE");
    /** The keywords that come right before the name. Most of them can also be names themselves. */
    private static final Set<String> BEFORE_NAME = Set.of("INTO", "FROM", "TABLE", "INDEX", "VIEW", "TRIGGER");

    /** How the names of the query planner's tables begin. */
    private static final String STATISTICS = "sqlite_stat";

    /** A client can send a name of megabytes, which must not stay in memory. */
    private static final int MAX_SHARED_CHARS = 200;

    /** Recent words by their hashes. Threads may overwrite each other's, which only costs a copy. */
    private static final @Nullable String[] RECENT_WORDS = new String[256];

    /** Shares the words, which otherwise take most of the memory of a script of short statements. */
    public SqlHead {
        verb = shared(verb);
        word = shared(word);
        table = table == null ? null : shared(table);
    }

    /** Returns an equal word that other heads have. {@link String#intern} takes longer than reading a whole head. */
    private static String shared(String text) {
        int slot = text.hashCode() & (RECENT_WORDS.length - 1);
        String recent = RECENT_WORDS[slot];
        if (recent != null && recent.equals(text)) {
            return recent;
        }
        if (text.length() <= MAX_SHARED_CHARS) {
            RECENT_WORDS[slot] = text;
        }
        return text;
    }

    public static SqlHead of(String sql) {
        return read(sql, false);
    }

    /**
     * Reads a head as older rules do, by which some names are taken for keywords: a common table expression named
     * {@code replace}, and a table named {@code if}.
     */
    public static SqlHead ofOlderRules(String sql) {
        return read(sql, true);
    }

    private static SqlHead read(String sql, boolean mistakesNames) {
        SqlLexer lexer = new SqlLexer(sql);
        Token first = verb(lexer, mistakesNames);
        if (first == null || first.kind() != Token.Kind.WORD) {
            return new SqlHead("", "", null, false);
        }
        String verb = upperCase(first);
        if (verb.equals("PRAGMA")) {
            Token pragma = lexer.next();
            return new SqlHead(verb, pragma == null ? "" : upperCase(pragma), null, false);
        }
        if (!WRITES_ROWS.contains(verb) && !CHANGES_SCHEMA.contains(verb)) {
            return new SqlHead(verb, "", null, false);
        }
        return readTarget(lexer, verb, mistakesNames);
    }

    /** Reads on from the verb to the name of the object that is written to or defined. */
    private static SqlHead readTarget(SqlLexer lexer, String verb, boolean mistakesNames) {
        if (verb.equals("UPDATE") || verb.equals("ANALYZE")) {
            Token name = lexer.next();
            if (name != null && name.isWord("OR")) {
                lexer.next(); // the conflict resolution, such as IGNORE
                name = lexer.next();
            }
            return new SqlHead(verb, "", null, false).withName(name, lexer, mistakesNames);
        }
        boolean temporary = false;
        Token keyword = lexer.next();
        while (keyword != null && !precedesName(keyword)) {
            temporary |= keyword.isWord("TEMP") || keyword.isWord("TEMPORARY");
            keyword = lexer.next();
        }
        String word = keyword == null ? "" : upperCase(keyword);
        return new SqlHead(verb, word, null, temporary).withName(lexer.next(), lexer, mistakesNames);
    }

    /** Completes a head with {@code [IF [NOT] EXISTS] [schema.]name}, whose first token has been read. */
    private SqlHead withName(@Nullable Token first, SqlLexer lexer, boolean mistakesNames) {
        Token name = first;
        Token next = lexer.next();
        boolean mayHaveCondition = mistakesNames || verb.equals("CREATE") || verb.equals("DROP");
        if (mayHaveCondition && next != null && beginsCondition(name, next)) {
            if (next.isWord("NOT")) {
                lexer.next(); // EXISTS
            }
            name = lexer.next();
            next = lexer.next();
        }
        if (name != null && next != null && next.isOther('.')) {
            boolean isInTemp = name.text().equalsIgnoreCase("temp");
            return new SqlHead(verb, word, asName(lexer.next()), temporary || isInTemp);
        }
        return new SqlHead(verb, word, asName(name), temporary);
    }

    private static boolean precedesName(Token token) {
        return token.kind() == Token.Kind.WORD && BEFORE_NAME.contains(upperCase(token));
    }

    /** Whether two tokens begin IF EXISTS or IF NOT EXISTS. */
    private static boolean beginsCondition(@Nullable Token first, Token second) {
        return first != null && first.isWord("IF") && second.kind() == Token.Kind.WORD;
    }

    /** SQLite also takes a string where it expects a name. */
    private static @Nullable String asName(@Nullable Token token) {
        if (token == null) {
            return null;
        }
        return token.isName() || token.kind() == Token.Kind.STRING ? token.text() : null;
    }

    /** Returns the first word. After WITH, that is the one that follows the last table's closing parenthesis. */
    private static @Nullable Token verb(SqlLexer lexer, boolean mistakesNames) {
        Token first = lexer.next();
        if (first == null || !first.isWord("WITH")) {
            return first;
        }
        int depth = 0;
        boolean afterParenthesis = false;
        for (Token token = lexer.next(); token != null; token = lexer.next()) {
            boolean mayEndClause = afterParenthesis || mistakesNames;
            boolean mayBeVerb = depth <= 0 && mayEndClause && token.kind() == Token.Kind.WORD;
            if (mayBeVerb && AFTER_WITH.contains(upperCase(token))) {
                return token;
            }
            afterParenthesis = token.isOther(')');
            if (afterParenthesis) {
                depth--;
            } else if (token.isOther('(')) {
                depth++;
            }
        }
        return null;
    }

    private static String upperCase(Token token) {
        return token.text().toUpperCase(Locale.ROOT);
    }

    /** Whether SQLite sets changes() for this statement. Other statements leave it unchanged. */
    public boolean countsRows() {
        return WRITES_ROWS.contains(verb);
    }

    /** Whether it is a PRAGMA that may change the connection or the file's header, as opposed to rows. */
    public boolean isConfiguration() {
        return verb.equals("PRAGMA") && FeedPragma.of(this) != FeedPragma.CONSUMED;
    }

    public boolean inserts() {
        return verb.equals("INSERT") || verb.equals("REPLACE");
    }

    /** Whether the statement changes the schema or the query planner's statistics. */
    public boolean changesSchema() {
        return CHANGES_SCHEMA.contains(verb) || isSchemaTable() || isStatisticsTable();
    }

    public boolean isStatisticsTable() {
        return table != null && table.regionMatches(true, 0, STATISTICS, 0, STATISTICS.length());
    }

    public boolean isSchemaTable() {
        return "sqlite_schema".equalsIgnoreCase(table) || "sqlite_master".equalsIgnoreCase(table);
    }
}
