package io.lightraft.load.imports;

import java.util.List;

/**
 * What an import did.
 *
 * @param notes what was assumed about the file, or left out
 */
public record ImportResult(List<Table> tables, List<String> notes) {

    /** A table, with the columns that got values from the file. */
    public record Table(String name, boolean created, long rows, List<Column> columns) {}

    public record Column(String name, String type) {}
}
