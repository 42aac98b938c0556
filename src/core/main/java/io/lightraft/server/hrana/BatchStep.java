package io.lightraft.server.hrana;

import io.lightraft.server.hrana.request.Condition;
import io.lightraft.sql.command.Statement;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A step of a batch, from a request's JSON or from the driver in this process.
 *
 * @param condition null if the step always runs
 * @param statement supplies the statement, or throws the error with which the step fails
 */
public record BatchStep(@Nullable Condition condition, Supplier<Statement> statement, boolean wantsRows) {}
