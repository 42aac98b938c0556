package io.lightraft.jdbc.text;

import io.lightraft.jdbc.value.TimeForm;
import io.lightraft.jdbc.value.UuidForm;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.zip.CRC32;

/**
 * Remembers the tables that the rewriting of a statement has looked up, and names them in a comment, each with a
 * checksum of its definition. A node refuses the statement if one differs; see docs/driver-protocol.md.
 */
public final class AssumedSchema implements TableColumn.Catalog {

    private final TableColumn.Catalog catalog;
    private final Set<String> tables = new TreeSet<>();

    public AssumedSchema(TableColumn.Catalog catalog) {
        this.catalog = catalog;
    }

    @Override
    public List<TableColumn> columns(String table) throws SQLException {
        tables.add(table);
        return catalog.columns(table);
    }

    @Override
    public List<TableColumn> columnsIncluding(String table, List<String> names) throws SQLException {
        tables.add(table);
        return catalog.columnsIncluding(table, names);
    }

    @Override
    public List<String> definitions(String table) throws SQLException {
        tables.add(table);
        return catalog.definitions(table);
    }

    @Override
    public UuidForm uuidForm(TableColumn column) throws SQLException {
        return catalog.uuidForm(column);
    }

    @Override
    public TimeForm timeForm(TableColumn column) throws SQLException {
        return catalog.timeForm(column);
    }

    @Override
    public String defaultOf(TableColumn column) throws SQLException {
        return catalog.defaultOf(column);
    }

    public boolean isEmpty() {
        return tables.isEmpty();
    }

    /** Returns the comment, or "" if it would name no table. */
    public String comment() throws SQLException {
        StringJoiner comment = new StringJoiner(" ", "/*schema ", " */").setEmptyValue("");
        for (String table : tables) {
            List<String> definitions = catalog.definitions(table);
            if (!definitions.isEmpty()) { // otherwise it is temporary, SQLite's own, or an error
                comment.add(URLEncoder.encode(table, StandardCharsets.UTF_8) + "=" + checksum(definitions));
            }
        }
        return comment.toString();
    }

    /** Leaves out the indexes. They change while one is built, and open transactions must still be replayed then. */
    private static String checksum(List<String> definitions) {
        CRC32 crc = new CRC32();
        for (String definition : definitions) {
            if (!IndexedExpressions.isIndex(definition)) {
                crc.update(definition.getBytes(StandardCharsets.UTF_8));
            }
        }
        return Long.toHexString(crc.getValue());
    }
}
