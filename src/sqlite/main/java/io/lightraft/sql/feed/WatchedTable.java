package io.lightraft.sql.feed;

import io.lightraft.sql.command.Rules;
import io.lightraft.sql.guard.ShadowTables;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.schema.TableColumn;
import io.lightraft.sql.schema.TableDefinition;
import io.lightraft.sql.schema.UniqueIndex;
import io.lightraft.sql.schema.UniqueIndex.Term;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.Token;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConnection;

/**
 * The queries that read a watched table's rows. A <i>row</i> here is the rowid and then the stored columns. An
 * <i>identity</i> is the rowid and then the primary key. The rowid is NULL if the table has none.
 */
final class WatchedTable {

    /** Stands for the rowid in the {@link #identity} of a table that has none. */
    static final String NO_ROWID = "NULL";

    /** With longer column names, the triggers might exceed a connection's length limit. */
    private static final int MAX_NAMES_CHARS = 100_000;

    final String name;
    /** The quoted columns of an identity. */
    final List<String> identity;

    final ConflictQueries conflicts;

    /** Whether its stored rows are compared with the {@link AnnouncedRows}. */
    final boolean confirmsRows;
    /** Whether an UPDATE OR REPLACE may store a default in the key, which a BEFORE trigger doesn't see. */
    final boolean keyHasDefault;
    /** Whether its rows can't be listed, for example because its columns have taken all names of the rowid. */
    final boolean resetsOnly;

    private final List<TableColumn> columns;
    /** For each value of an identity, its index in a row. */
    private final List<Integer> identityInRow;

    private final Change.Layout keyLayout;
    private final Change.Layout rowidLayout;
    private final String selectAll;
    private final String selectByRowid;
    private final String selectByKey;
    private final String selectLargestRowid;

    /** Returns null if there is no ordinary table of that name. */
    static @Nullable WatchedTable describe(SQLiteConnection connection, String name, Rules rules) throws SQLException {
        SchemaReader schema = SchemaReader.of(connection);
        SchemaObject table = schema.find(name);
        return table != null && isOrdinary(connection, table)
                ? new WatchedTable(name, schema.table(table), rules)
                : null;
    }

    /** Whether an object is a table that can have triggers. */
    static boolean isOrdinary(SQLiteConnection connection, SchemaObject table) throws SQLException {
        String write = "DELETE FROM main." + Token.quoted(table.name());
        return table.isStoredTable()
                && !AsciiCase.lower(table.name()).startsWith("sqlite_")
                && ShadowTables.violation(connection, write, SqlHead.of(write), new HashSet<>()) == null;
    }

    private WatchedTable(String name, TableDefinition definition, Rules rules) {
        this.name = name;
        confirmsRows = rules.confirmsStoredRows();
        columns = definition.columns();
        List<TableColumn> keyColumns = definition.keyColumns();
        List<String> key = keyColumns.stream().map(TableColumn::name).toList();
        List<String> stored = storedNames(columns);
        UniqueIndex primary = definition.primaryIndex();
        String rowid = definition.rowidNames().stream().findFirst().orElse(null);
        keyHasDefault = primary != null && keyColumns.stream().anyMatch(column -> column.nullReplacement() != null);
        boolean hidesRowid = definition.hasRowid() && rowid == null;
        resetsOnly = hidesRowid || String.join("", columnNames()).length() > MAX_NAMES_CHARS;
        keyLayout = new Change.Layout(name, key, stored);
        rowidLayout = rowid == null ? keyLayout : layoutByRowid(name, rowid, stored);

        String rowidSql = rowid == null ? NO_ROWID : Token.quoted(rowid);
        identity = Stream.concat(Stream.of(rowidSql), key.stream().map(Token::quoted))
                .toList();
        identityInRow = Stream.concat(Stream.of(0), key.stream().map(column -> 1 + stored.indexOf(column)))
                .toList();

        String from = " FROM main." + Token.quoted(name);
        conflicts = new ConflictQueries(definition, from, rowid, identity, rules);
        selectAll =
                stored.stream().map(Token::quoted).collect(Collectors.joining(", ", "SELECT " + rowidSql + ", ", from));
        selectByRowid = selectAll + ConflictQueries.whereRowid(rowidSql);
        selectByKey = primary == null ? selectByRowid : selectAll + conflicts.where(primary, this::keyParameter);
        selectLargestRowid = "SELECT max(" + rowidSql + ")" + from;
    }

    private static List<String> storedNames(List<TableColumn> columns) {
        return columns.stream()
                .filter(column -> column.kind() != TableColumn.Kind.VIRTUAL)
                .map(TableColumn::name)
                .toList();
    }

    private static Change.Layout layoutByRowid(String table, String rowid, List<String> stored) {
        List<String> row = Stream.concat(Stream.of(rowid), stored.stream()).toList();
        return new Change.Layout(table, List.of(rowid), row);
    }

    /** Returns the parameter for a column of the primary key. The key follows the rowid in an identity. */
    private String keyParameter(Term term) {
        return RawStatements.parameter(identity.lastIndexOf(term.sql()) - 1);
    }

    /** Returns the names of all columns, including virtual ones. */
    List<String> columnNames() {
        return columns.stream().map(TableColumn::name).toList();
    }

    String selectAll() {
        return selectAll;
    }

    String selectLargestRowid() {
        return selectLargestRowid;
    }

    /** Returns the query for the row with a key, as {@link #keyOf} returns it. It compares with the key's collation. */
    String select(boolean byRowid) {
        return byRowid ? selectByRowid : selectByKey;
    }

    List<@Nullable Object> identityOf(List<@Nullable Object> row) {
        List<@Nullable Object> values = new ArrayList<>(identityInRow.size());
        for (int index : identityInRow) {
            values.add(row.get(index));
        }
        return values;
    }

    /** Whether the rowid stands in for the primary key, which is missing or, as SQLite allows, has a NULL. */
    boolean isKeyedByRowid(List<@Nullable Object> identityValues) {
        List<@Nullable Object> key = keyOf(identityValues, false);
        return identityValues.get(0) != null && (key.isEmpty() || key.contains(null));
    }

    List<@Nullable Object> keyOf(List<@Nullable Object> identityValues, boolean byRowid) {
        return byRowid ? identityValues.subList(0, 1) : identityValues.subList(1, identity.size());
    }

    Change.Layout layout(boolean byRowid) {
        return byRowid ? rowidLayout : keyLayout;
    }

    /** Returns the layout that a row has unless its primary key has a NULL. */
    Change.Layout usualLayout() {
        return resetsOnly
                ? Change.Layout.withoutColumns(name)
                : layout(keyLayout.key().isEmpty());
    }

    /** Returns the part of a row that its layout has. */
    List<@Nullable Object> valuesOf(List<@Nullable Object> row, boolean byRowid) {
        return byRowid ? row : row.subList(1, row.size());
    }
}
