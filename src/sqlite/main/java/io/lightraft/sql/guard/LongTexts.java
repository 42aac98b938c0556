package io.lightraft.sql.guard;

import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.function.LongTextFunctions;
import io.lightraft.sql.schema.CurrentSchema;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import java.sql.SQLException;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteLimits;

/**
 * Guards against functions that would take hours on long texts. The time of trim(x, y), instr, replace, LIKE and some
 * others grows with the product of the lengths, and is spent in one instruction that can't be interrupted. So a
 * statement with such a call runs with low length limits. If it exceeds them, it runs again with {@link
 * LongTextFunctions}, which give the same results. Used by the thread that uses the connection.
 */
public final class LongTexts {

    private static final int NOT_LOWERED = 0;
    private static final int LENGTH = SQLiteLimits.SQLITE_LIMIT_LENGTH.getId();
    /** A negative limit makes SQLite only report the present one. */
    private static final int UNCHANGED = -1;

    private final SQLiteConnection connection;
    private final SlowCalls calls;
    private final int maxValueBytes;
    private final CurrentSchema schema;
    private final CurrentSchema.Fact<SlowDefinitions> definitions;

    private boolean replaced;
    private boolean limitsPatterns;
    /** The length limit to restore; {@link #NOT_LOWERED} while it is the usual one. */
    private int usual = NOT_LOWERED;

    private LongTexts(SQLiteConnection connection, CurrentSchema schema, SlowCalls calls, int maxValueBytes) {
        this.connection = connection;
        this.schema = schema;
        this.calls = calls;
        this.maxValueBytes = maxValueBytes;
        var each = schema.objectFact(object -> SlowDefinitions.Definition.of(object, calls));
        definitions =
                schema.fact(() -> new SlowDefinitions(schema.main(), SchemaReader.of(connection), calls, each::of));
    }

    /**
     * Creates the guard for the functions that have replacements.
     *
     * @param patterns whether to limit LIKE and GLOB patterns too; replacing these functions changes SQLite's plans
     */
    public static LongTexts of(SQLiteConnection connection, CurrentSchema schema, int maxValueBytes, boolean patterns)
            throws SQLException {
        LongTexts texts = new LongTexts(connection, schema, SlowCalls.REPLACEABLE, maxValueBytes);
        if (patterns) {
            connection.setLimit(SQLiteLimits.SQLITE_LIMIT_LIKE_PATTERN_LENGTH, LongPatterns.SHORT_BYTES);
            texts.limitsPatterns = true;
        }
        return texts;
    }

    /** Creates a writer's guard for json_patch. Its limit comes on top of the other guard's, and is lifted first. */
    public static LongTexts ofPatches(SQLiteConnection connection, CurrentSchema schema, int maxValueBytes) {
        return new LongTexts(connection, schema, SlowCalls.PATCHES, maxValueBytes);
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
        int callLimit = replaced ? SlowCalls.NO_LIMIT : statementLimit(sql);
        if (callLimit == SlowCalls.NO_LIMIT) {
            return false;
        }
        usual = connection.getDatabase().limit(LENGTH, UNCHANGED);
        connection.getDatabase().limit(LENGTH, Math.min(usual, callLimit));
        return true;
    }

    /** Restores the length limit, if {@link #limit} lowered it. */
    public void unlimit() throws SQLException {
        if (usual != NOT_LOWERED) {
            connection.getDatabase().limit(LENGTH, usual);
            usual = NOT_LOWERED;
        }
    }

    /** Whether the statement, or a definition that it uses, has calls that are slow on long texts. */
    public boolean hasSlowCalls(String sql) throws SQLException {
        return statementLimit(sql) < SlowCalls.NO_LIMIT;
    }

    /** Returns the longest text that is safe for the statement, or {@link SlowCalls#NO_LIMIT}. */
    private int statementLimit(String sql) throws SQLException {
        int callLimit = Math.min(definitions.get().limitOf(sql), calls.limitOf(sql));
        return callLimit < maxValueBytes ? callLimit : SlowCalls.NO_LIMIT;
    }

    /** Whether the error may have been caused by a limit that {@link #limit} lowered. */
    public static boolean isTooLong(SQLException e) {
        return SqlErrors.isPrimary(e, SqlErrors.TOO_BIG);
    }

    /** Whether the error means that a LIKE or GLOB pattern exceeded the lowered limit. */
    public boolean isTooComplex(SQLException e) {
        return limitsPatterns && SqlErrors.message(e).equals(LongTextFunctions.TOO_COMPLEX);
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
        limitsPatterns = false;
        boolean mayChangeOrder = keepsPlan && LongPatterns.count(statement.sql()) > 1;
        if (LongPatterns.hasOnlyLongPrefixes(statement) || mayChangeOrder) {
            connection.setLimit(SQLiteLimits.SQLITE_LIMIT_LIKE_PATTERN_LENGTH, LongTextFunctions.MAX_PATTERN);
        } else {
            LongTextFunctions.replaceLike(connection);
        }
    }

    /** Whether functions or limits were changed, so that a reader should be discarded after its work. */
    public boolean isAltered() {
        return replaced || !limitsPatterns;
    }
}
