package io.lightraft.sql.command;

import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A command: what one entry of the log asks of the database. */
public sealed interface Command {

    /** The size of a part. A command whose encoding is longer goes through the log in parts. */
    int PART_BYTES = 1 << 20;

    /** The values of the session that sent the command. */
    default SessionValues session() {
        return SessionValues.NONE;
    }

    /** The key that identifies the command if it is sent again; null for none. */
    default @Nullable IdempotencyKey key() {
        return null;
    }

    /** Passes the command's statements to the action, in order. Does nothing for a command without statements. */
    default void forEachStatement(Consumer<Statement> action) {}

    /** Whether it changes only how statements are planned, or which rows a new unique index refuses. */
    default boolean onlyChangesPlans() {
        return this instanceof BuildIndex || this instanceof SetStatistics;
    }

    /** Returns it with a new seed, if it draws random values when it is applied. */
    default Command withStrongSeed() {
        return this;
    }

    /**
     * Statements that run for the first time when the entry is applied, unlike those of a {@link Transaction}.
     *
     * @param seed if empty, the weak one in the entry's header counts
     */
    record Write(
            List<Statement> statements,
            Mode mode,
            SessionValues session,
            @Nullable IdempotencyKey key,
            Optional<Seed.Strong> seed)
            implements Command {

        /** A write that changes nothing and only takes a place in the log. */
        public static final Write EMPTY = new Write(List.of(), Mode.EACH);

        public Write(List<Statement> statements, Mode mode) {
            this(statements, mode, SessionValues.NONE, null);
        }

        public Write(List<Statement> statements, Mode mode, SessionValues session, @Nullable IdempotencyKey key) {
            this(statements, mode, session, key, Optional.empty());
        }

        @Override
        public Write withStrongSeed() {
            return new Write(statements, mode, session, key, Optional.of(Seed.Strong.generate()));
        }

        @Override
        public void forEachStatement(Consumer<Statement> action) {
            statements.forEach(action);
        }
    }

    /** What the failure of a statement means for the others of its command. */
    enum Mode {
        /** A failure doesn't affect the other statements. */
        EACH,
        /** A failure undoes all statements and ends the command. */
        ATOMIC,
        /** A failure ends the command. Earlier statements keep their effect. */
        UNTIL_FAILURE
    }

    /**
     * An interactive transaction that has already run on the leader. Every node runs its statements again, and keeps
     * their changes only if they start from the same state and give the same results. Otherwise it is a conflict, on
     * every node.
     *
     * @param key by which its fate can be looked up; null in commands of format 1
     * @param base index of the last entry with statements that the transaction saw
     * @param digest a hash of the results of all statements
     * @param count the number of statements
     * @param statements may be iterated more than once; a long transaction is read bit by bit
     */
    record Transaction(
            SessionValues session,
            @Nullable IdempotencyKey key,
            long base,
            long digest,
            int count,
            Iterable<RecordedStatement> statements)
            implements Command {

        /** The base of a transaction whose {@link RowChanges} name all that it depends on. It fits any state. */
        public static final long ANY_BASE = -1;

        /** Like {@link #ANY_BASE}, if every write since the transaction began has waited for its locks. */
        public static final long LOCKED_BASE = -2;

        /** What is known about the state that a transaction's rows are applied to, compared with the one they were made on. */
        public enum Premise {
            NOTHING,
            SAME_DEFINITIONS,
            /** The definitions and the old rows are the same, so a node that has others has found damage. */
            SAME_ROWS
        }

        public static boolean fitsAnyState(long base) {
            return base == ANY_BASE || base == LOCKED_BASE;
        }

        public boolean fits(long lastSqlIndex) {
            return fitsAnyState(base) || base == lastSqlIndex;
        }

        /**
         * Returns what the leader vouches for, if the transaction {@link #fits}. It has checked one with another base on that
         * very state, and gives such a base to every transaction that a change of the schema has overtaken.
         */
        public Premise premise(Rules rules) {
            if (!rules.decidesConflictsByLog()) {
                return Premise.NOTHING;
            }
            return base == ANY_BASE ? Premise.SAME_DEFINITIONS : Premise.SAME_ROWS;
        }

        @Override
        public void forEachStatement(Consumer<Statement> action) {
            statements.forEach(recorded -> action.accept(recorded.statement()));
        }

        /** Whether the statements are already decoded, rather than decoded again on each iteration. */
        public boolean isInMemory() {
            return statements instanceof List;
        }
    }

    /** Stores the results of a write that failed on the leader and changed nothing, for when it is sent again. */
    record FailedWrite(IdempotencyKey key, List<StatementResult> results) implements Command {}

    /** A piece of a command that is too long for one entry. It is kept until {@link Assembled} comes. */
    record Part(UUID command, int number, byte[] bytes) implements Command {}

    /** Runs the command whose encoding consists of the parts 0 to {@code parts - 1}. */
    record Assembled(UUID command, int parts) implements Command {
        /** Returns a command that only drops the parts, as its count is never complete. */
        public static Assembled dropping(UUID command) {
            return new Assembled(command, Integer.MAX_VALUE);
        }

        public boolean onlyDrops() {
            return parts == Integer.MAX_VALUE;
        }
    }

    /**
     * Replaces the whole database. Lightraft's own tables stay as they are.
     *
     * @param replace whether existing tables are dropped; if false, the command fails when there are any
     * @param bytes the length of the SQLite file
     * @param sha256 the hash of the SQLite file
     * @param packedFile supplies the zlib-compressed file, each time from its start; it lacks Lightraft's own tables
     */
    record Load(boolean replace, long bytes, byte[] sha256, Supplier<InputStream> packedFile) implements Command {}

    /**
     * Inserts the rows of a user's file, all or none.
     *
     * @param bytes the length of the SQLite file that holds the rows
     * @param packedRows supplies that file, zlib-compressed, each time from its start. Its first page comes last, as it
     *     is known only when all rows have been written
     * @param seed as for a {@link Write}
     */
    record Import(
            Settings settings,
            long bytes,
            List<ImportStep> steps,
            Supplier<InputStream> packedRows,
            Optional<Seed.Strong> seed)
            implements Command {

        public Import(Settings settings, long bytes, List<ImportStep> steps, Supplier<InputStream> packedRows) {
            this(settings, bytes, steps, packedRows, Optional.empty());
        }

        @Override
        public Import withStrongSeed() {
            return new Import(settings, bytes, steps, packedRows, Optional.of(Seed.Strong.generate()));
        }

        @Override
        public SessionValues session() {
            return new SessionValues(null, 0, settings);
        }

        @Override
        public void forEachStatement(Consumer<Statement> action) {
            steps.forEach(step -> action.accept(Statement.of(step.sql())));
        }
    }

    /** Changes the limits and settings of the cluster, by their names in lightraft.toml. */
    record ChangeSettings(Map<String, Long> changes) implements Command {

        /** The settings that no statement's result depends on, so that open transactions survive their change. */
        private static final Set<String> OF_PLANS = Set.of("autoAnalyze");

        @Override
        public boolean onlyChangesPlans() {
            return !changes.isEmpty() && OF_PLANS.containsAll(changes.keySet());
        }
    }

    /**
     * Stores a short text under a name, outside the users' tables: a user's rights, for example.
     *
     * @param value null removes the name
     */
    record Register(String name, @Nullable String value) implements Command {

        /** Begins the name of a node that holds or awaits the starter's schema lock. All releases must share it. */
        public static final String SCHEMA_LOCK_PREFIX = "turn/";

        public static final String USER_PREFIX = "user/";
        public static final String TOKEN_PREFIX = "token/";

        /** The name that is present while the setting {@code autoAnalyze} is off. All releases must share it. */
        public static final String AUTO_ANALYZE_OFF = "off/autoAnalyze";

        public static Register ofAutoAnalyze(boolean on) {
            return new Register(AUTO_ANALYZE_OFF, on ? null : "1");
        }

        public static boolean isOfLogin(String name) {
            return name.startsWith(USER_PREFIX) || name.startsWith(TOKEN_PREFIX);
        }

        public boolean isOfSchemaLock() {
            return name.startsWith(SCHEMA_LOCK_PREFIX);
        }
    }

    /**
     * Switches all nodes to newer rules, from the next entry on.
     *
     * @param engines the releases of SQLite that the members run; empty if unknown, and before version 5. When they or
     *     the rules change, indexes on expressions are rebuilt, and all content is compared
     */
    record RaiseRules(int version, String engines) implements Command {

        public RaiseRules(int version) {
            this(version, "");
        }
    }

    /**
     * A step of CREATE INDEX CONCURRENTLY, which may be sent any number of times. Its result is an {@link IndexState}, or
     * a failure that has changed nothing.
     *
     * @param sql the statement without CONCURRENTLY
     */
    record BuildIndex(Step step, String sql, Size size) implements Command {

        /** The log stores their names. */
        public enum Step {
            BEGIN,
            /** Does the next part of the work, which ends with removing the helper indexes. */
            EXTEND,
            /** Takes the index away, unless it is finished. */
            ABANDON,
            /** Removes some helpers of a build that is over. It leaves an unfinished index alone, and so needs no space. */
            CLEAN_UP
        }

        /**
         * How much a step does.
         *
         * @param rows how many rows it sorts, adds or removes; at least 1
         * @param runs how many runs are merged into one; at least 2
         * @param droppedKeys how many keys an index that it drops may have; several may have a quarter of that in all
         */
        public record Size(int rows, int runs, int droppedKeys) {}
    }

    /** Changes nothing. An earlier release announced a large CREATE INDEX with it, so logs and backups may have one. */
    record Prebuild(String sql) implements Command {}

    /** Replaces the planner's statistics of a table, without samples, and makes all connections read them again. */
    record SetStatistics(String table, List<Row> rows) implements Command {

        /**
         * A row of {@code sqlite_stat1}.
         *
         * @param index null for the size of the table itself
         */
        public record Row(@Nullable String index, String stat) {}
    }

    /** Changes nothing: every node hashes its content as of this entry. */
    record HashContent() implements Command {}
}
