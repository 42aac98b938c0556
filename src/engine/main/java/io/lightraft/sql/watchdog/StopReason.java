package io.lightraft.sql.watchdog;

/** Why a statement was stopped. */
public enum StopReason {
    TIME,
    MEMORY,
    CANCELLED
}
