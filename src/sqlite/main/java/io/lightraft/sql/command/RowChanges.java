package io.lightraft.sql.command;

import java.io.InputStream;
import java.util.List;
import java.util.function.Supplier;

/**
 * What a statement has done on the leader. The nodes apply this instead of running the statement.
 *
 * @param tables those whose rows it has changed, in lower case
 * @param answer its result, or only its counts
 * @param length the number of bytes
 * @param bytes the encoded changes. If they come from a log entry and exceed {@link Command#PART_BYTES}, they can be read
 *     only once, and only until the next statement is decoded
 */
public record RowChanges(List<String> tables, StatementResult answer, long length, Supplier<InputStream> bytes) {}
