package io.lightraft.sql.text;

import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.SqlErrors;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The classified text of one statement: whether it writes, and whether it may run at all. That is decided once, on the
 * node that received it. A refused statement never becomes an entry, as nodes apply entries without these checks.
 *
 * <p>The checks cover what people normally type, and accidents that would stop every node. Permissions and limits guard
 * against deliberate misuse.
 *
 * @param sql the text to give to SQLite
 * @param setting what a {@link Kind#SETTING} sets; null for other kinds
 * @param on the new value of the setting
 * @param refusal why a {@link Kind#REFUSED} statement is refused; otherwise empty
 * @param code the error code of the refusal
 * @param sizeBound an upper bound for the {@link QuerySize}, from the text alone
 * @param lock what its FOR UPDATE asks for; that clause is no longer in {@code sql}
 * @param withLocks the text as it was given, with its FOR UPDATE clauses; the same as {@code sql} if it has none
 * @param given the text as the client sent it, for people. The others may be rewritten, as for a PRAGMA
 */
public record SqlText(
        String sql,
        Kind kind,
        SqlHead head,
        TransactionControl control,
        @Nullable Setting setting,
        boolean on,
        String refusal,
        int code,
        double sizeBound,
        LockingClause.Lock lock,
        String withLocks,
        String given) {

    public enum Kind {
        /** Goes through the log. */
        WRITE,
        /** A write that creates a temporary object, which is gone when its transaction or request ends. */
        TEMPORARY,
        /** CREATE INDEX CONCURRENTLY, which takes many entries. Its text never reaches SQLite. */
        INDEX_BUILD,
        /** Only reads. */
        READ,
        /** Only reads, but its answer may differ from node to node, so it can't be part of an entry. */
        LOCAL_READ,
        /** Reads the change feed, and may wait for it. It never reaches SQLite. */
        CHANGES,
        /** Sets something for the session. */
        SETTING,
        /** Begins or ends a transaction, or a savepoint in it. */
        CONTROL,
        /** Is accepted, and does nothing. */
        NOTHING,
        REFUSED
    }

    /** The prefix of the names that are reserved for Lightraft. */
    public static final String RESERVED_PREFIX = "_lightraft";

    /** How the names of the indexes begin that CREATE INDEX CONCURRENTLY keeps on a user's table. */
    public static final String HELPER_INDEX_PREFIX = RESERVED_PREFIX + "_index_";

    /** What answers {@code PRAGMA optimize}. The session's node then runs ANALYZE where it is due. */
    public static final String OPTIMIZE = "SELECT NULL AS optimize WHERE 0";

    private static final String SECRETS = RESERVED_PREFIX + "_registry";

    /** The comment after a statement's first word by which a client limits its waits. */
    private static final Pattern LOCK_TIMEOUT = Pattern.compile("/\\*lock_timeout (\\d{1,10})\\*/");

    private static final String PRAGMA = "pragma_";

    /** Functions that are disabled on every node. SQLite refuses to rebuild a file whose definitions use one. */
    private static final Set<String> CLOSED = Set.of("load_extension", "fts3_tokenizer");

    private static final Predicate<Token> RESERVED = name -> name.isName() && name.startsWith(RESERVED_PREFIX);

    /** Tools describe each index that a table has. */
    private static final Predicate<Token> RESERVED_IN_PRAGMA =
            RESERVED.and(name -> !name.startsWith(HELPER_INDEX_PREFIX));

    /** Functions and tables that answer differently on each node. */
    private static final Predicate<Token> NODE_DEPENDENT =
            name -> name.startsWith(PRAGMA) && !Pragmas.isOfTheData(name.text().substring(PRAGMA.length()))
                    || name.startsWith("dbstat") && name.text().equalsIgnoreCase("dbstat");

    static SqlText of(String sql, Kind kind) {
        return of(sql, kind, SqlHead.of(sql));
    }

    private static SqlText of(String sql, Kind kind, SqlHead head) {
        return new SqlText(
                sql,
                kind,
                head,
                TransactionControl.NOTHING,
                null,
                false,
                "",
                0,
                QuerySize.atMost(sql),
                LockingClause.Lock.NONE,
                sql,
                sql);
    }

    static SqlText setting(Setting setting, boolean on) {
        // query_only is handled at the session's node. Setting it on a node's writer would stop that node from writing.
        String value = setting == Setting.QUERY_ONLY ? "" : " = " + (on ? 1 : 0);
        String sql = "PRAGMA " + setting.pragma() + value;
        return new SqlText(
                sql,
                Kind.SETTING,
                SqlHead.of(sql),
                TransactionControl.NOTHING,
                setting,
                on,
                "",
                0,
                0,
                LockingClause.Lock.NONE,
                sql,
                sql);
    }

    /** Creates a statement that Lightraft refuses, although SQLite would run it. */
    public static SqlText refused(String sql, String why) {
        return refused(sql, SqlErrors.REFUSED, why);
    }

    public static SqlText refused(String sql, int code, String why) {
        return new SqlText(
                sql,
                Kind.REFUSED,
                SqlHead.of(sql),
                TransactionControl.NOTHING,
                null,
                false,
                why,
                code,
                0,
                LockingClause.Lock.NONE,
                sql,
                sql);
    }

    /** Returns what a statement of the kind {@link Kind#CHANGES} asks for. */
    public static String argumentOfChanges(SqlText text) {
        return SqlLexer.tokens(text.sql).stream()
                .dropWhile(token -> !token.isOther('=') && !token.isOther('('))
                .filter(token -> token.kind() != Token.Kind.SEMICOLON)
                .map(token -> token.isOther('=') || token.isOther('(') || token.isOther(')') ? "" : token.text())
                .collect(Collectors.joining());
    }

    /** Returns how long its NOWAIT, its WAIT or else its comment lets it wait for locks; empty if it has none. */
    public Optional<Duration> lockTimeout() {
        Optional<Duration> ofClause = lock == LockingClause.Lock.NONE || !AsciiCase.contains(withLocks, "wait")
                ? Optional.empty()
                : ForUpdate.timeoutOf(ForUpdate.in(new Tokens(withLocks)));
        return ofClause.isPresent() || !withLocks.contains("/*lock_timeout ") ? ofClause : timeoutInComment();
    }

    private Optional<Duration> timeoutInComment() {
        SqlLexer lexer = new SqlLexer(withLocks);
        Token first = lexer.next();
        Token second = lexer.next();
        if (first == null || second == null) {
            return Optional.empty();
        }
        int afterFirst = first.end();
        Matcher comment = LOCK_TIMEOUT.matcher(withLocks.substring(afterFirst, second.start()));
        return comment.find() ? Optional.of(Duration.ofMillis(Long.parseLong(comment.group(1)))) : Optional.empty();
    }

    /** The text as it was sent, without FOR UPDATE. */
    public String shown() {
        return VisibleSchema.restore(sql);
    }

    /** The statement as the application wrote it. */
    public WrittenSql written() {
        return WrittenSql.of(given);
    }

    /**
     * Whether a statement could read the password hashes. It searches string literals too: SQLite accepts one as a
     * table name, and virtual tables take table names from them.
     */
    public static boolean namesSecrets(String sql) {
        for (int i = sql.indexOf('_'); i >= 0; i = sql.indexOf('_', i + 1)) {
            if (sql.regionMatches(true, i, SECRETS, 0, SECRETS.length())) {
                return true;
            }
        }
        return false;
    }

    /**
     * Classifies a statement.
     *
     * @param given one statement, without surrounding whitespace or a final semicolon
     */
    public static SqlText parse(String given) {
        SqlText text = classify(given);
        return text.given.equals(given)
                ? text
                : new SqlText(
                        text.sql,
                        text.kind,
                        text.head,
                        text.control,
                        text.setting,
                        text.on,
                        text.refusal,
                        text.code,
                        text.sizeBound,
                        text.lock,
                        text.withLocks,
                        given);
    }

    private static SqlText classify(String given) {
        if (given.indexOf('\0') >= 0) {
            return refused(
                    given, SqlErrors.ERROR, "SQL text can't contain a NUL character; pass the value as a parameter");
        }
        if (Pragmas.isOwnQuery(given)) {
            return of(given, Kind.LOCAL_READ); // a transaction's leader parses the replaced text again
        }
        SqlHead head = SqlHead.of(given);
        Optional<String> plainIndex =
                head.word().equals("INDEX") ? SchemaText.withoutConcurrently(given) : Optional.empty();
        if (plainIndex.isEmpty()) {
            return parse(given, head);
        }
        SqlText plain = parse(plainIndex.get(), SqlHead.of(plainIndex.get()));
        boolean runs = plain.kind == Kind.WRITE || plain.kind == Kind.TEMPORARY;
        return runs ? of(given, Kind.INDEX_BUILD, plain.head) : plain;
    }

    private static SqlText parse(String given, SqlHead head) {
        String table = head.table();
        // Nearly all statements have no special name, which one pass over the text shows.
        boolean special = TableNames.find(given, RESERVED.or(NODE_DEPENDENT)) != null;
        Token name =
                special ? TableNames.find(given, head.verb().equals("PRAGMA") ? RESERVED_IN_PRAGMA : RESERVED) : null;
        TransactionControl control = TransactionControl.parse(given);
        String reserved = name != null ? name.text() : table != null ? table : control.text();
        if (reserved.regionMatches(true, 0, RESERVED_PREFIX, 0, RESERVED_PREFIX.length())) {
            // A dump of a node's own file has Lightraft's tables among the user's, so their statements are skipped.
            return reserved.equals(table)
                            && (head.verb().equals("CREATE") || head.verb().equals("INSERT"))
                    ? of(given, Kind.NOTHING)
                    : refused(
                            given,
                            "\"" + reserved + "\" is reserved: names that begin with " + RESERVED_PREFIX
                                    + " belong to Lightraft's own tables; use another name");
        }
        if (namesSecrets(given)) {
            return refused(
                    given,
                    "_lightraft_registry is reserved, even inside string literals; pass the value as a parameter");
        }
        if (!control.isNone()) {
            return new SqlText(
                    given, Kind.CONTROL, head, control, null, false, "", 0, 0, LockingClause.Lock.NONE, given, given);
        }
        Token nodeDependent = special ? TableNames.find(given, NODE_DEPENDENT) : null;
        LockingClause clause = LockingClause.of(given, head);
        return classify(VisibleSchema.rewrite(clause.rest()), head, nodeDependent)
                .with(clause.lock(), given);
    }

    private SqlText with(LockingClause.Lock wanted, String given) {
        return wanted == lock || kind == Kind.REFUSED
                ? this
                : new SqlText(sql, kind, head, control, setting, on, refusal, code, sizeBound, wanted, given, given);
    }

    /**
     * Classifies a statement that controls no transaction.
     *
     * @param nodeDependent the first name in it whose answer differs from node to node; null if there is none
     */
    private static SqlText classify(String sql, SqlHead head, @Nullable Token nodeDependent) {
        return switch (head.verb()) {
            case "INSERT", "REPLACE", "UPDATE", "DELETE" ->
                head.isSchemaTable() && VirtualTableRow.of(sql) == null
                        ? refused(
                                sql,
                                "the schema can't be written to directly: a mistake would make the"
                                        + " database unreadable on every node; use CREATE, ALTER and DROP")
                        : write(sql, Kind.WRITE, head, nodeDependent);
            case "DROP", "REINDEX", "ANALYZE" -> of(sql, Kind.WRITE, head);
            case "CREATE", "ALTER" -> {
                List<Token> tokens = SqlLexer.tokens(sql);
                String complaint = tokens.stream().anyMatch(token -> token.isName() && CLOSED.contains(lower(token)))
                        ? "load_extension() and fts3_tokenizer() are not available, in statements or"
                                + " in schema definitions"
                        : CurrentTimeInSchema.complaint(tokens);
                yield complaint != null
                        ? refused(sql, complaint)
                        : write(sql, head.temporary() ? Kind.TEMPORARY : Kind.WRITE, head, nodeDependent);
            }
            case "PRAGMA" -> Pragmas.parse(sql);
            case "EXPLAIN" -> explain(sql);
            case "ATTACH", "DETACH" ->
                refused(
                        sql,
                        head.verb() + " is not available: the attached file would exist on one node only; copy its"
                                + " rows with INSERT statements");
            // Scripts contain VACUUM, but nothing relies on it: SQLite reuses free pages anyway.
            case "VACUUM" ->
                SqlLexer.tokens(sql).stream().anyMatch(token -> token.isWord("INTO"))
                        ? refused(
                                sql,
                                "VACUUM INTO is not available: the file would exist on one node only; take a"
                                        + " backup instead")
                        : of(sql, Kind.NOTHING);
            case "" -> of(sql, new SqlLexer(sql).next() == null ? Kind.NOTHING : Kind.READ);
            default -> of(sql, nodeDependent == null ? Kind.READ : Kind.LOCAL_READ, head);
        };
    }

    /** EXPLAIN only describes, except that EXPLAIN PRAGMA sets what the pragma sets. */
    private static SqlText explain(String sql) {
        return SqlLexer.tokens(sql).stream().limit(4).anyMatch(token -> token.isWord("PRAGMA"))
                ? refused(
                        sql,
                        SqlErrors.ERROR,
                        "EXPLAIN PRAGMA is not supported, because SQLite would apply the pragma; it was not run")
                : of(sql, Kind.LOCAL_READ);
    }

    private static SqlText write(String sql, Kind kind, SqlHead head, @Nullable Token nodeDependent) {
        return nodeDependent == null
                ? of(sql, kind, head)
                : refused(
                        sql,
                        "\"" + lower(nodeDependent)
                                + "\" can't be part of a write: its result differs from node to node; read it"
                                + " first and send the value");
    }

    private static String lower(Token token) {
        return token.text().toLowerCase(Locale.ROOT);
    }
}
