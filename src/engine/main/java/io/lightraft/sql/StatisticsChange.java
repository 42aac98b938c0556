package io.lightraft.sql;

import java.util.Set;

/** What a session's open transaction, or its one write, has done to the planner's statistics. */
sealed interface StatisticsChange {

    enum Simple implements StatisticsChange {
        NONE,
        /** A statement has written their tables. Its rows can't be told from those of an ANALYZE beside it. */
        EDITED
    }

    /** It has run an ANALYZE, before which these were the {@link StoredStatistics#edits}. */
    record Analyzed(Set<String> earlierEdits) implements StatisticsChange {}
}
