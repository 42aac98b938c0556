package io.lightraft.sql.function;

import io.lightraft.sql.command.RecordedStatement.Moment;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.Seed;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConnection;
import org.sqlite.core.DB;

/**
 * Replaces the SQLite functions that would return a different result on each node. The replacements use the clock and
 * the seed in the entry. This covers DEFAULTs, triggers, views and generated columns without rewriting any
 * SQL. The cluster's time zone is UTC, so 'localtime' and 'utc' change nothing.
 */
public final class DeterministicFunctions implements AutoCloseable {

    private static final int DATE_END = "YYYY-MM-DD".length();
    private static final int SECONDS_END = "YYYY-MM-DD HH:MM:SS".length();

    /** No flags: to SQLite these functions aren't deterministic, as their results change between calls or entries. */
    private static final int NOT_CONSTANT = 0;

    private final int maxBlobBytes;
    private final Rules rules;
    private final DateFunctions dates;
    private final @Nullable UuidFunctions uuids;
    private final KeyStream strong = new KeyStream(Seed.Strong::generate);
    private RandomValues random = strong;
    private long nowMillis;

    public DeterministicFunctions(SQLiteConnection writer, int maxBlobBytes, Rules rules) throws SQLException {
        this.maxBlobBytes = maxBlobBytes;
        this.rules = rules;
        dates = DateFunctions.ofWriter(writer, rules);
        NodeFunctions.replace(writer);
        TextFunctions.define(writer);
        if (rules.usesFunctionsOfSqlite355()) {
            VectorFunctions.define(writer, rules);
        }
        if (rules.hasAddedFunctions()) {
            AddedFunctions.define(writer, rules);
            uuids = UuidFunctions.define(writer, () -> random, () -> nowMillis);
        } else {
            uuids = null;
        }
        define(writer, "random", 0, arguments -> random.nextLong());
        define(writer, "randomblob", 1, this::randomBlob);
        define(writer, "current_timestamp", 0, arguments -> dates.now().substring(0, SECONDS_END));
        define(writer, "current_date", 0, arguments -> dates.now().substring(0, DATE_END));
        define(writer, "current_time", 0, arguments -> dates.now().substring(DATE_END + 1, SECONDS_END));
    }

    private static void define(SQLiteConnection writer, String name, int argumentCount, OverridingFunction.Body body)
            throws SQLException {
        OverridingFunction.define(writer, name, argumentCount, NOT_CONSTANT, body);
    }

    /** Sets the clock and the random seed for the next statement. */
    public void use(Moment moment, int statementNumber) {
        nowMillis = moment.clockMillis();
        dates.use(nowMillis);
        if (uuids != null) {
            uuids.reset();
        }
        // Each statement gets its own sequence, so its numbers don't depend on whether another statement was rerun.
        switch (moment.seed()) {
            case Seed.Strong seed -> {
                strong.restart(() -> seed.ofStatement(statementNumber));
                random = strong;
            }
            case Seed.Weak seed -> {
                long start = seed.bits() + statementNumber * SplitMix64.GAMMA;
                // Before version 4 of the rules, one statement's second number was the next statement's first.
                random = new SplitMix64(rules.separatesRandomNumbers() ? SplitMix64.mix(start) : start);
            }
        }
    }

    /** Like {@link #use(Moment, int)}, with the zone and the transaction's start that the statement may have. */
    public void use(Moment moment, int statementNumber, Statement statement) {
        use(moment, statementNumber);
        dates.useSessionOf(statement);
    }

    /** How often a function has asked for the current time. The planner does, if it has statistics of values. */
    public long clockReads() {
        return dates.clockReads();
    }

    private byte[] randomBlob(OverridingFunction.Arguments arguments) throws SQLException {
        // Before version 4 of the rules, any text argument counted as 1.
        boolean usesArgument = rules.convertsRandomBlobLength() || arguments.get(0) instanceof Number;
        long bytes = usesArgument ? Math.max(1, arguments.integer(0)) : 1;
        if (bytes > maxBlobBytes) {
            throw DB.newSQLException(SqlErrors.TOO_BIG, "string or blob too big");
        }
        byte[] blob = new byte[(int) bytes];
        random.nextBytes(blob);
        return blob;
    }

    @Override
    public void close() throws SQLException {
        dates.close();
    }
}
