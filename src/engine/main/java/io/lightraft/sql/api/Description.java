package io.lightraft.sql.api;

import io.lightraft.sql.command.Column;
import java.util.List;

/**
 * What is known about a statement without running it.
 *
 * @param parameters in order of their numbers, as written: {@code :name}, {@code ?3}, or {@code ?} if unnamed
 * @param columns the result columns; empty if the statement returns no rows
 */
public record Description(List<String> parameters, List<Column> columns, boolean readOnly) {}
