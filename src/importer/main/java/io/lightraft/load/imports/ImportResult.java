package io.lightraft.load.imports;

import java.util.List;

/**
 * What an import did, or in a dry run what it would do.
 *
 * @param notes what was assumed about the file, or left out
 * @param readAs the file's format, encoding, delimiter and so on
 */
public record ImportResult(List<Table> tables, List<String> notes, String readAs, boolean dryRun) {

    /**
     * A table, with the columns that got values from the file.
     *
     * @param firstRows only in a dry run: the values as SQL literals, long ones shortened
     */
    public record Table(String name, boolean created, long rows, List<Column> columns, List<List<String>> firstRows) {

        Table withRows(long count) {
            return new Table(name, created, count, columns, firstRows);
        }
    }

    public record Column(String name, String type) {}
}
