package io.lightraft.sql.apply;

import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.guard.LongTexts;
import io.lightraft.sql.schema.CurrentSchema;
import java.sql.SQLException;

/** Chooses how each statement is kept from making slow calls on long texts; see {@link LongTexts}. */
final class TextLimits {

    /** How a statement is guarded. */
    enum Guard {
        /** It runs with the usual limits, and so may be cached. */
        NONE,
        /** It has slow calls, but the length limit was not lowered. */
        SLOW_CALLS,
        /** The length limit is lowered for its text functions, and perhaps also for its JSON patches. */
        TEXT_LIMIT,
        /** The length limit is lowered only for its JSON patches. */
        PATCH_LIMIT,
        /** Its JSON patches need a lower limit, which isn't safe in this schema. It must not run. */
        IMPOSSIBLE
    }

    private final WriteConnection writer;
    private final Rules rules;
    private final LongTexts texts;
    private final LongTexts patches;

    TextLimits(WriteConnection writer, CurrentSchema schema, Rules rules) throws SQLException {
        this.writer = writer;
        this.rules = rules;
        int maxValueBytes = writer.limits().maxValueBytes();
        texts = LongTexts.of(writer.connection(), schema, maxValueBytes, rules.treatsLongPatternsAsHeavy());
        patches = LongTexts.ofPatches(writer.connection(), schema, maxValueBytes);
    }

    /** Prepares the connection for a statement. Call {@link #restore} after it has run. */
    Guard guard(Statement statement, StatementFacts facts, boolean isTransaction) throws SQLException {
        if (isTransaction) {
            // Asking reads the whole schema after each change of it, as for each table of an import. That isn't worth
            // it to keep the faster functions on a connection that is about to be closed.
            if (writer.needsReopen() || facts.hasSlowCalls(texts)) {
                texts.replaceFunctions(); // hitting the length limit would end the transaction
            }
            return Guard.NONE;
        }
        boolean hasPatches = rules.limitsAmplification() && facts.hasPatches(patches);
        if (hasPatches && !patches.isLimitSafe()) {
            return Guard.IMPOSSIBLE;
        }
        Guard ofTexts = facts.hasSlowCalls(texts) ? guardSlowCalls(statement) : Guard.NONE;
        if (!hasPatches) {
            return ofTexts;
        }
        patches.limit(statement.sql());
        return ofTexts == Guard.TEXT_LIMIT ? Guard.TEXT_LIMIT : Guard.PATCH_LIMIT;
    }

    private Guard guardSlowCalls(Statement statement) throws SQLException {
        if (rules.protectsFullTextBlocks() && !texts.isLimitSafe()) {
            texts.replaceFunctions(); // hitting the length limit would damage a full-text index
            return Guard.SLOW_CALLS;
        }
        if (texts.hasReplacedFunctions()) {
            writer.markForReopen(); // so that the next connection has the fast built-in functions again
        }
        return texts.limit(statement.sql()) ? Guard.TEXT_LIMIT : Guard.SLOW_CALLS;
    }

    /** Restores the usual length limit. */
    void restore() throws SQLException {
        patches.unlimit();
        texts.unlimit();
    }

    /** Installs the functions for long texts. */
    void replaceFunctions() throws SQLException {
        texts.replaceFunctions();
    }

    boolean isPatternTooComplex(SQLException e) {
        return texts.isTooComplex(e);
    }

    /** Lets a statement run again after {@link #isPatternTooComplex}. The connection must be reopened afterwards. */
    void allowLongPatterns(Statement statement) throws SQLException {
        texts.allowLongPatterns(statement, false);
        writer.markForReopen();
    }
}
