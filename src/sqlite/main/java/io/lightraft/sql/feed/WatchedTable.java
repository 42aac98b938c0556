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
import io.lightraft.sql.text.SchemaText;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConnection;

/**
 * The queries that read a watched table's rows. A <i>row</i> here is the rowid and then the stored columns. An
 * <i>identity</i> is the rowid and then the primary key. The rowid is NULL if the table has none.
 */
final class WatchedTable {

    /**
     * A query for the identity of the row that new values conflict with in one unique index.
     *
     * @param arguments for each of its parameters, the index in {@link #reported}
     */
    record ConflictQuery(String sql, List<Integer> arguments) {}

    /** With longer column names, the triggers might exceed a connection's length limit. */
    private static final int MAX_NAMES_CHARS = 100_000;

    /** What a BEFORE INSERT trigger sees of a rowid that SQLite has yet to choose. */
    private static final Long UNKNOWN_ROWID = -1L;

    final String name;
    /** The quoted columns of an identity. */
    final List<String> identity = new ArrayList<>();
    /** What triggers report of a new row: its identity, and whatever else the {@link #conflicts} need. */
    final List<String> reported = new ArrayList<>();

    final List<ConflictQuery> conflicts = new ArrayList<>();
    /** The indexes in {@link #reported} where a NULL stands for a default that can't be known beforehand. */
    final Set<Integer> unpredictable = new HashSet<>();
    /** Whether an UPDATE OR REPLACE may store a default in the key, which a BEFORE trigger doesn't see. */
    final boolean keyHasDefault;
    /** Whether its rows can't be listed, for example because its columns have taken all names of the rowid. */
    final boolean resetsOnly;

    private final Rules rules;
    private final boolean indexesComputeWithRowid;
    private final List<TableColumn> columns;
    private final List<Integer> identityInRow = new ArrayList<>();
    private final Change.Layout keyLayout;
    private final Change.Layout rowidLayout;
    private final String from;
    private final String selectAll;
    private final String selectByRowid;
    private final String selectByKey;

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
        this.rules = rules;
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

        addIdentity(rowid, key, stored);
        from = " FROM main." + Token.quoted(name);
        selectAll = stored.stream()
                .map(Token::quoted)
                .collect(Collectors.joining(", ", "SELECT " + identity.get(0) + ", ", from));
        String hasRowid = " WHERE " + identity.get(0) + " = " + RawStatements.parameter(0);
        selectByRowid = selectAll + hasRowid;
        selectByKey = primary == null ? selectByRowid : selectAll + where(primary, this::keyParameter);
        if (rowid != null) {
            conflicts.add(new ConflictQuery("SELECT " + String.join(", ", identity) + from + hasRowid, List.of(0)));
        }
        ConflictOrder.sorted(definition.uniqueIndexes()).forEach(index -> conflicts.add(conflictQuery(index)));
        indexesComputeWithRowid = rules.findAllReplacedRows() && rowid != null && computesWith(rowid, definition);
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

    /** Notes the columns of an identity, and where a row has them. Triggers always report those. */
    private void addIdentity(@Nullable String rowid, List<String> key, List<String> stored) {
        identity.add(rowid == null ? "NULL" : Token.quoted(rowid));
        identityInRow.add(0);
        for (String column : key) {
            identity.add(Token.quoted(column));
            identityInRow.add(1 + stored.indexOf(column));
        }
        reported.addAll(identity);
    }

    /** Returns the parameter for a column of the primary key. The key follows the rowid in an identity. */
    private String keyParameter(Term term) {
        return RawStatements.parameter(identity.lastIndexOf(term.sql()) - 1);
    }

    /** Whether a unique index has an expression or a generated column whose value may depend on a column. */
    private boolean computesWith(String column, TableDefinition definition) {
        boolean generatedFromIt = definition.generatedFrom().contains(AsciiCase.lower(column));
        return definition.uniqueIndexes().stream()
                .flatMap(index -> index.terms().stream())
                .filter(term -> term.column() == null || term.column().generated())
                .flatMap(term -> namedIn(term).stream())
                .anyMatch(named -> named.name().equals(column) || (named.generated() && generatedFromIt));
    }

    /** Whether the {@link #conflicts} of a new row can't be found, because they depend on the rowid that it will get. */
    boolean needsUnknownRowid(List<@Nullable Object> reportedValues) {
        return indexesComputeWithRowid && UNKNOWN_ROWID.equals(reportedValues.get(0));
    }

    /** Compares row values, as a long chain of ANDs would exceed SQLite's depth of expressions. */
    private String where(UniqueIndex index, Function<Term, String> wanted) {
        StringJoiner terms = new StringJoiner(", ", "(", ")");
        StringJoiner values = new StringJoiner(", ", "(", ")");
        for (Term term : index.terms()) {
            String collate = " COLLATE " + Token.quoted(term.collation());
            // A COLLATE inside of an expression would decide the comparison, though the index ignores it.
            boolean overrides = term.column() == null && rules.findAllReplacedRows();
            terms.add(overrides ? "(" + term.sql() + ")" + collate : term.sql());
            values.add(wanted.apply(term) + collate);
        }
        return " WHERE " + terms + " = " + values + (index.where() == null ? "" : " AND (" + index.where() + ")");
    }

    private ConflictQuery conflictQuery(UniqueIndex index) {
        List<Integer> arguments = new ArrayList<>();
        String where = where(index, term -> {
            if (term.column() != null) {
                return newValue(term.column(), arguments);
            }
            return rules.findAllReplacedRows() ? onTypedRow(term, arguments) : onBareValues(term, arguments);
        });
        return new ConflictQuery("SELECT " + String.join(", ", identity) + from + where, arguments);
    }

    private List<TableColumn> namedIn(Term term) {
        Set<String> words = SqlLexer.tokens(term.sql()).stream()
                .map(token -> AsciiCase.lower(token.text()))
                .collect(Collectors.toSet());
        return columns.stream()
                .filter(column -> words.contains(AsciiCase.lower(column.name())))
                .toList();
    }

    /**
     * Returns the SQL for an expression's value in the new row. That row must compare like one of the table, and CAST
     * can't give a value an affinity without converting it. So the row is the union of none of the table's rows, which
     * supplies the collations, and of subqueries that each take the affinity of their last SELECT.
     */
    private String onTypedRow(Term term, List<Integer> arguments) {
        StringBuilder names = new StringBuilder();
        StringBuilder values = new StringBuilder();
        for (TableColumn column : namedIn(term)) {
            String quoted = Token.quoted(column.name());
            String value = newValue(column, arguments);
            if (column.nullReplacement() != null) {
                unpredictable.add(reported.indexOf(quoted)); // only storing a default converts it to the column's type
            }
            names.append(", ").append(quoted);
            values.append(", (SELECT %s UNION ALL SELECT %s%s WHERE 0)".formatted(value, quoted, from));
        }
        return "(WITH new_row AS MATERIALIZED (SELECT 0%s%s WHERE 0 UNION ALL SELECT 0%s) SELECT %s FROM new_row)"
                .formatted(names, from, values, term.sql());
    }

    /** The same under older rules, where the row's values have no affinity and no collation. */
    private String onBareValues(Term term, List<Integer> arguments) {
        String row = namedIn(term).stream()
                .map(column -> ", " + newValue(column, arguments) + " AS " + Token.quoted(column.name()))
                .collect(Collectors.joining());
        return "(SELECT " + term.sql() + " FROM (SELECT 0" + row + "))";
    }

    /** Returns the SQL for the value that a column is about to get, and adds it to the arguments. */
    private String newValue(TableColumn column, List<Integer> arguments) {
        // Before an UPDATE, some releases of SQLite compute a generated column only from columns that a trigger names.
        for (TableColumn needed : column.generated() ? columns : List.of(column)) {
            if (!reported.contains(Token.quoted(needed.name()))) {
                reported.add(Token.quoted(needed.name()));
            }
            boolean hasKnownDefault = !column.generated() && constant(needed) != null;
            if (needed.nullReplacement() != null && !hasKnownDefault) {
                unpredictable.add(reported.indexOf(Token.quoted(needed.name())));
            }
        }
        String value = RawStatements.parameter(arguments.size());
        arguments.add(reported.indexOf(Token.quoted(column.name())));
        String replacement = constant(column);
        return replacement == null ? value : "coalesce(" + value + ", " + replacement + ")";
    }

    /**
     * Returns the SQL for the default that replaces a NULL. Returns null if there is none, or if it may call a function:
     * that could draw from the entry's random numbers.
     */
    private static @Nullable String constant(TableColumn column) {
        String fallback = column.nullReplacement();
        return fallback == null || SqlLexer.tokens(fallback).stream().anyMatch(token -> token.isOther('('))
                ? null
                : SchemaText.defaultValue(fallback);
    }

    /** Returns the names of all columns, including virtual ones. */
    List<String> columnNames() {
        return columns.stream().map(TableColumn::name).toList();
    }

    String selectAll() {
        return selectAll;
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
