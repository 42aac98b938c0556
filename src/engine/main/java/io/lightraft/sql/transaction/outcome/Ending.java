package io.lightraft.sql.transaction.outcome;

/** Why a transaction is over, for programs and for its client. */
public record Ending(EndReason reason, String message) {}
