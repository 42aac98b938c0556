package io.lightraft.sql.plan;

import io.lightraft.common.StrictUtf8;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.connection.Parameters;
import io.lightraft.sql.text.LockingClause;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.SqlText.Kind;
import io.lightraft.sql.text.SqlTexts;
import io.lightraft.sql.text.TransactionControl;
import io.lightraft.sql.text.WrittenSql;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A client's statement with its parsed text. It is parsed once, on arrival, and passed on in this form. */
public record ParsedStatement(Statement statement, SqlText text) {

    public static final String CHANGES_NOT_ALONE =
            "PRAGMA changes can't run inside a transaction, or share a snapshot with other statements. Send it by itself";

    public static final String INDEX_BUILD_NOT_ALONE =
            "CREATE INDEX CONCURRENTLY can't run inside a transaction or with an idempotency key, because it takes many"
                    + " writes. Send it by itself, or leave out CONCURRENTLY";

    private static final String PRAGMA = "PRAGMA ";
    private static final int MAX_BYTES_PER_CHAR = 3;

    /** Creates a statement without parameter values. */
    public static ParsedStatement of(SqlText text) {
        return new ParsedStatement(Statement.of(text.sql()), text);
    }

    /**
     * Splits a client's SQL string into statements. The list is empty if there is nothing to run.
     *
     * @throws ReplicaException.Rejected if the string has parameter values and more than one statement
     */
    public static List<ParsedStatement> parse(Statement given) {
        List<SqlText> texts = SqlTexts.statements(given.sql());
        boolean hasValues = !given.positional().isEmpty() || !given.named().isEmpty();
        if (texts.size() > 1 && hasValues) {
            throw new ReplicaException.Rejected("parameters were given for a string of " + texts.size()
                    + " statements; send each statement separately, with its own parameters");
        }
        List<ParsedStatement> parsed = new ArrayList<>(texts.size());
        for (SqlText text : texts) {
            parsed.add(new ParsedStatement(new Statement(text.sql(), given.positional(), given.named()), text));
        }
        return List.copyOf(parsed);
    }

    /**
     * Returns this statement, or a refused copy if its text or a value is too long. SQLite would refuse it too, but
     * only after it was sent.
     *
     * @throws ReplicaException.Rejected if the text or a value can't be stored as UTF-8
     */
    public ParsedStatement within(ClusterLimits limits) {
        int maxBytes = limits.maxStatementBytes();
        boolean isTooLong = isLongerThan(maxBytes);
        int longestValue = longestValue(); // before any refusal, as an invalid value rejects the whole request
        if (isTooLong) {
            String bare = WrittenSql.withoutNote(text.given());
            if (bare.length() < text.given().length()) {
                SqlText shorter = SqlText.parse(bare);
                return new ParsedStatement(
                                new Statement(shorter.sql(), statement.positional(), statement.named()), shorter)
                        .within(limits);
            }
            return refused("the statement is longer than " + maxBytes + " bytes (statementBytes)");
        }
        int values = statement.positional().size();
        if (values > Parameters.MAX_NUMBER) {
            return refused(
                    SqlErrors.RANGE,
                    "a statement can have " + Parameters.MAX_NUMBER + " parameters but " + values
                            + " values were given");
        }
        return longestValue > limits.maxValueBytes()
                ? refused("string or blob too big: more than " + limits.maxValueBytes() + " bytes (valueBytes)")
                : this;
    }

    /** Encodes the text only if its number of chars doesn't decide. */
    private boolean isLongerThan(int maxBytes) {
        int chars = checkedLength(text.sql());
        if (chars <= maxBytes / MAX_BYTES_PER_CHAR) {
            return false;
        }
        return chars > maxBytes || text.sql().getBytes(StandardCharsets.UTF_8).length > maxBytes;
    }

    private int longestValue() {
        int longest = 0;
        for (Object value : statement.positional()) {
            longest = Math.max(longest, checkedLength(value));
        }
        for (Object value : statement.named().values()) {
            longest = Math.max(longest, checkedLength(value));
        }
        return longest;
    }

    /** Returns a copy that Lightraft refuses to run, although SQLite would run it. */
    public ParsedStatement refused(String why) {
        return refused(SqlErrors.REFUSED, why);
    }

    ParsedStatement refused(int code, String why) {
        return new ParsedStatement(statement, SqlText.refused(text.sql(), code, why));
    }

    /**
     * Returns the length of a text or blob, and 0 for other values.
     *
     * @throws ReplicaException.Rejected if a text can't be stored as UTF-8
     */
    private static int checkedLength(@Nullable Object value) {
        if (!(value instanceof String text)) {
            return value instanceof byte[] blob ? blob.length : 0;
        }
        if (!StrictUtf8.canEncode(text)) {
            throw new ReplicaException.Rejected("text contains an unpaired surrogate, and can't be stored as UTF-8");
        }
        return text.length();
    }

    public Kind kind() {
        return text.kind();
    }

    /** Returns what the statement does to its session's transaction. */
    public TransactionControl control() {
        return text.control();
    }

    /** Whether the statement has FOR UPDATE, which takes the write lock within a transaction. */
    public boolean locks() {
        return text.lock() != LockingClause.Lock.NONE;
    }

    /** Returns the statement with its FOR UPDATE, for a leader that locks rows. */
    public Statement withLocks() {
        return new Statement(text.withLocks(), statement.positional(), statement.named());
    }

    public boolean analyzes() {
        return kind() == Kind.WRITE && text.head().verb().equals("ANALYZE");
    }

    public boolean editsStatistics() {
        return kind() == Kind.WRITE && text.head().countsRows() && text.head().isStatisticsTable();
    }

    public boolean dropsTable() {
        return text.head().verb().equals("DROP") && text.head().word().equals("TABLE");
    }

    /** Whether the statement can share a log entry, and so one SQLite transaction, with other statements. */
    public boolean fitsEntry() {
        return switch (kind()) {
            case WRITE, TEMPORARY, READ, NOTHING -> true;
            case INDEX_BUILD, LOCAL_READ, CHANGES, SETTING, CONTROL, REFUSED -> false;
        };
    }

    /** Whether the statement writes nothing, and can share a snapshot with others. */
    public boolean onlyReads() {
        return switch (kind()) {
            case READ, LOCAL_READ, NOTHING -> true;
            case WRITE, TEMPORARY, INDEX_BUILD, CHANGES, SETTING, CONTROL, REFUSED -> false;
        };
    }

    /** Whether the statement is allowed in a query: it writes nothing, but may change a session setting. */
    boolean fitsQuery() {
        boolean isPlainRead = onlyReads() && !optimizes();
        return isPlainRead || kind() == Kind.SETTING || kind() == Kind.CHANGES;
    }

    /** Whether the statement is PRAGMA optimize, which runs as a read and is followed by writes. */
    public boolean optimizes() {
        return text.sql().equals(SqlText.OPTIMIZE);
    }

    /**
     * Returns the statement to give to SQLite. A PRAGMA that reads a setting becomes a SELECT of the session's value: a
     * connection doesn't get all settings, and doesn't get foreign_keys within a transaction.
     */
    public Statement forSqlite(Settings ofSession) {
        String sql = statement.sql();
        Setting setting = sql.startsWith(PRAGMA) ? Setting.of(sql.substring(PRAGMA.length())) : null;
        if (setting == null || setting == Setting.CASE_SENSITIVE_LIKE) { // SQLite doesn't report this one either
            return statement;
        }
        return Statement.of("SELECT " + (ofSession.has(setting) ? 1 : 0) + " AS " + setting.pragma());
    }

    /**
     * Returns the statement to put in a log entry. One that only tunes a connection becomes a no-op, as it must not
     * reach the nodes' connections.
     */
    public Statement forEntry(Settings ofSession) {
        return kind() == Kind.NOTHING ? Statement.of("SELECT 1 WHERE 0") : forSqlite(ofSession);
    }
}
