package io.lightraft.sql.plan;

/** How a step runs; see {@link StepPlanner}. */
public enum StepKind {
    ENTRY,
    SNAPSHOT,
    TRANSACTION,
    ALONE
}
