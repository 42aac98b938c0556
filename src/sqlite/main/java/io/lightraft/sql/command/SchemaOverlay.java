package io.lightraft.sql.command;

import java.util.List;
import java.util.Optional;

/**
 * The triggers that one statement runs with, in place of the user's. It also sees the view {@link #VIEW}, which exists only
 * so that triggers can be defined on it.
 *
 * @param withoutTriggers the tables and views whose own triggers are off
 * @param answer what it returns if it succeeds, when it stands in for another statement
 */
public record SchemaOverlay(List<String> withoutTriggers, List<Trigger> triggers, Optional<StatementResult> answer) {

    /** It has the columns {@code kind} and {@code change}. */
    public static final String VIEW = "_lightraft_redo";

    /** A row of {@code sqlite_schema}. */
    public record Trigger(String name, String table, String sql) {}
}
