package io.lightraft.load.source;

import java.time.ZoneId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What to copy, and how.
 *
 * @param schema null for the connection's current one
 * @param tables the tables and sequences to copy; empty for all
 * @param text columns, as {@code table.column}, that become text
 * @param approximate columns whose values may be replaced by the nearest that SQLite can store
 * @param largeObjects the text columns whose values are ids of large objects, to be replaced by their text
 * @param zone the driver's {@code zone}, in which instants are written
 */
public record CopyOptions(
        @Nullable String schema,
        List<String> tables,
        List<String> text,
        List<String> approximate,
        List<String> largeObjects,
        ZoneId zone) {}
