package io.lightraft.sql.transaction.rewrite;

import io.lightraft.sql.schema.ForeignKey;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.TableColumn;
import io.lightraft.sql.schema.TableDefinition;
import io.lightraft.sql.schema.TableText;
import io.lightraft.sql.schema.UniqueIndex;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.Token;
import io.lightraft.sql.text.Tokens;
import io.lightraft.sql.transaction.lock.LockKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What row locks need to know about a table, stored or virtual. Names are in lower case unless they are SQL. Immutable. */
public final class TableShape {

    private final TableDefinition definition;
    private final String name;
    private final List<String> rowidNames;
    private final List<String> collations;
    private final List<ForeignKey> foreignKeys;
    private final Set<String> uniqueColumns = new HashSet<>();
    private final Set<String> referringColumns = new HashSet<>();
    private final Set<String> parents = new HashSet<>();
    private final boolean isVirtual;
    private final boolean isTemporary;
    private final VirtualRowids virtualRowids;
    private final boolean hidesConflicts;
    private final String rowid;

    /** The rowid, or the columns of the primary key, as SQL. Empty if its rows can't be told apart. */
    private final List<String> keyTerms;

    private final Set<String> keyNames;
    private final String rowQuery;

    /** Which of the {@link #storedColumns} is the rowid; -1 if none is. */
    private final int rowidPosition;

    private final String keysQuery;
    private final String lastRowidQuery;

    TableShape(SchemaObject object, TableDefinition definition, List<ForeignKey> foreignKeys, boolean isTemporary) {
        this.isTemporary = isTemporary;
        this.definition = definition;
        this.foreignKeys = foreignKeys;
        isVirtual = object.isVirtualTable();
        hidesConflicts = object.resolvesConflictsBy("REPLACE") || object.resolvesConflictsBy("IGNORE");
        name = AsciiCase.lower(definition.name());
        virtualRowids = VirtualRowids.of(object, definition);
        rowidNames = Stream.concat(virtualRowids.column().stream(), definition.rowidNames().stream())
                .map(AsciiCase::lower)
                .toList();
        collations = isVirtual ? List.of() : TableText.of(definition.sql()).collations();
        Optional<String> alias = rowidNames.stream()
                .filter(TableDefinition.ROWID_ALIASES::contains)
                .findFirst();
        rowid = alias.orElse("rowid");
        if (definition.hasRowid()) {
            // The update hook garbles names with surrogate pairs.
            boolean isGarbled = name.chars().anyMatch(letter -> Character.isSurrogate((char) letter));
            keyTerms = alias.isEmpty() || isGarbled ? List.of() : List.of(rowid);
            keyNames = Set.copyOf(rowidNames);
        } else {
            List<UniqueIndex.Term> terms = primaryIndex().terms();
            keyTerms = terms.stream().allMatch(this::hasCollationOfColumn)
                    ? terms.stream().map(UniqueIndex.Term::sql).toList()
                    : List.of();
            keyNames = definition.keyColumns().stream()
                    .map(column -> AsciiCase.lower(column.name()))
                    .collect(Collectors.toSet());
        }
        List<String> keys = new ArrayList<>();
        for (UniqueIndex index : definition.uniqueIndexes()) {
            for (UniqueIndex.Term term : index.terms()) {
                keys.add(
                        index.where() == null
                                ? term.sql()
                                : "CASE WHEN " + index.where() + "\nTHEN " + term.sql() + "\nEND");
            }
        }
        Tokens indexed = new Tokens(String.join("\n", keys));
        uniqueColumns.addAll(indexed.names(0, indexed.size()));
        uniqueColumns.addAll(definition.generatedFrom());
        uniqueColumns.addAll(rowidNames);
        for (ForeignKey key : foreignKeys) {
            parents.add(AsciiCase.lower(key.parent()));
            for (String column : key.columns()) {
                keys.add(Token.quoted(column));
                referringColumns.add(AsciiCase.lower(column));
            }
        }
        keysQuery = ofRow(keys);
        rowQuery = ofRow(storedColumns().stream().map(Token::quoted).toList());
        TableColumn rowidColumn = definition.rowidColumn();
        rowidPosition = rowidColumn == null ? -1 : storedColumns().indexOf(AsciiCase.lower(rowidColumn.name()));
        lastRowidQuery = virtualRowids
                .source()
                .map(shadow -> "SELECT coalesce(max(rowid), 0) FROM main." + Token.quoted(shadow))
                .orElseGet(() -> lastRowidQuery(definition, rowid));
    }

    private UniqueIndex primaryIndex() {
        return Objects.requireNonNull(definition.primaryIndex());
    }

    private boolean hasCollationOfColumn(UniqueIndex.Term term) {
        return collations.get(definition.columns().indexOf(term.column())).equalsIgnoreCase(term.collation());
    }

    /** Whether a column has another collation than BINARY. */
    boolean hasCollation(String column) {
        return IntStream.range(0, definition.columns().size())
                .anyMatch(
                        i -> AsciiCase.lower(definition.columns().get(i).name()).equals(column)
                                && !collations.get(i).equalsIgnoreCase("BINARY"));
    }

    String ofRow(List<String> expressions) {
        return select(String.join("\n, ", expressions), keyCondition());
    }

    private String select(String results, String condition) {
        return "SELECT " + results + "\nFROM " + (isTemporary ? "temp." : "main.") + Token.quoted(name) + " WHERE "
                + condition;
    }

    private static String lastRowidQuery(TableDefinition table, String rowid) {
        String highest = "(SELECT coalesce(max(" + rowid + "), 0) FROM main." + Token.quoted(table.name()) + ")";
        return table.hasAutoincrement()
                ? "SELECT max(" + highest + ", coalesce((SELECT CAST(seq AS INTEGER) FROM main.sqlite_sequence"
                        + " WHERE name = " + Token.literal(table.name()) + "), 0))"
                : "SELECT " + highest;
    }

    public String name() {
        return name;
    }

    public TableDefinition definition() {
        return definition;
    }

    /** Whether its rows can be told apart. Otherwise only the whole table can be locked. */
    public boolean hasRowLocks() {
        return !keyTerms.isEmpty();
    }

    /** Whether SQLite's update hook reports its rows. */
    public boolean reportsRows() {
        return hasRowLocks() && definition.hasRowid() && !isVirtual;
    }

    public boolean isVirtual() {
        return isVirtual;
    }

    /** Whether only its transaction can see it, so that nothing in it is locked. */
    public boolean isTemporary() {
        return isTemporary;
    }

    /** Whether it has rowids that other transactions could choose too. */
    boolean sharesRowids() {
        return definition.hasRowid() && !isTemporary;
    }

    /** Returns the row that has these values of the {@link #keyList}. */
    public RowId row(List<@Nullable Object> key) {
        return definition.hasRowid()
                ? RowId.ofRowid((Long) Objects.requireNonNull(key.get(0)))
                : new RowId(ValueHashes.ofKey(primaryIndex(), key), key);
    }

    public LockKey lockOf(RowId row) {
        return LockKey.ofRow(name, row.id());
    }

    /** Selects the key of the row that has given values in a unique index. */
    public String holderQuery(UniqueIndex index) {
        String condition = index.terms().stream()
                .map(term -> "(" + term.sql() + "\n) = ? COLLATE " + Token.quoted(term.collation()))
                .collect(Collectors.joining(" AND "));
        return select(keyList(""), index.where() == null ? condition : condition + " AND (" + index.where() + "\n)");
    }

    /** Selects the first rowid from a given one on. */
    public String nextRowidQuery() {
        return select("min(" + rowid + ")", rowid + " >= ?");
    }

    /** Selects something that changes when rows are added or removed. */
    public String rowidsSummaryQuery() {
        return select("count(*), total(" + rowid + ")", "1");
    }

    /** Returns the expressions that name a row. */
    List<String> keyTerms() {
        return keyTerms;
    }

    int keyWidth() {
        return keyTerms.size();
    }

    /** Returns the expressions that name a row, separated by commas. The alias may be empty. */
    String keyList(String alias) {
        String prefix = alias.isEmpty() ? "" : Token.quoted(alias) + ".";
        return keyTerms.stream().map(term -> prefix + term).collect(Collectors.joining(", "));
    }

    /** Returns the condition that a row's key equals the statement's parameters. */
    public String keyCondition() {
        return hasKey(0).sql();
    }

    /** Returns the condition that a row's key equals the values from that index on. */
    SqlFragment hasKey(int firstValue) {
        List<SqlFragment> terms = new ArrayList<>();
        for (String term : keyTerms) {
            terms.add(SqlFragment.of(term + " =").then(SqlFragment.parameter(firstValue + terms.size())));
        }
        return SqlFragment.join(" AND ", terms);
    }

    /** Returns the condition that a row is one of these, whose keys are appended to the values. */
    SqlFragment isAmong(String alias, List<RowId> rows, List<@Nullable Object> values) {
        if (keyWidth() == 1) {
            List<@Nullable Object> keys = new ArrayList<>();
            SqlFragment.padded(rows).forEach(row -> keys.add(row.key().get(0)));
            return SqlFragment.of(keyList(alias) + " IN").then(SqlFragment.row(keys, values));
        } else if (rows.isEmpty()) {
            return SqlFragment.of("0");
        }
        List<SqlFragment> keys = new ArrayList<>();
        SqlFragment.padded(rows).forEach(row -> keys.add(SqlFragment.row(row.key(), values)));
        return SqlFragment.of("(" + keyList(alias) + ") IN (SELECT * FROM (VALUES")
                .then(SqlFragment.join(", ", keys))
                .then("))");
    }

    /** Returns the condition that an outer join has found no row. */
    String isMissing(String alias) {
        return Token.quoted(alias) + "." + keyTerms.get(0) + " IS NULL";
    }

    /** Whether setting these columns gives a row another {@link RowId}. */
    boolean isKeyAmong(Set<String> columns) {
        return !Collections.disjoint(columns, keyNames);
    }

    /** Whether one of its constraints replaces or skips rows. */
    boolean hidesConflicts() {
        return hidesConflicts;
    }

    public List<ForeignKey> foreignKeys() {
        return foreignKeys;
    }

    /** Returns the tables that its foreign keys refer to. */
    public Set<String> parents() {
        return parents;
    }

    public boolean hasKeys() {
        return !foreignKeys.isEmpty() || !definition.uniqueIndexes().isEmpty();
    }

    /** Selects a row by its key. It lists the columns, so it gives the same after ADD COLUMN. */
    public String rowQuery() {
        return rowQuery;
    }

    /** Returns a result of the {@link #rowQuery} without the column that is the rowid. */
    public List<@Nullable Object> withoutRowid(List<@Nullable Object> row) {
        List<@Nullable Object> values = new ArrayList<>(row);
        if (rowidPosition >= 0 && !values.isEmpty()) {
            values.remove(rowidPosition);
        }
        return values;
    }

    /** Selects for a row the terms of each unique index, NULL outside a partial one, and then each foreign key. */
    public String keysQuery() {
        return keysQuery;
    }

    /** Finds the rowid after which SQLite would continue. */
    public String lastRowidQuery() {
        return lastRowidQuery;
    }

    /** Whether a foreign key to this table refers to its rowid. */
    public boolean isRowid(ForeignKey child) {
        List<String> columns = child.parentColumns();
        return columns.isEmpty()
                ? definition.rowidColumn() != null
                : columns.size() == 1 && rowidNames.contains(AsciiCase.lower(columns.get(0)));
    }

    /** Selects the key of the row that the values of a foreign key to this table refer to. */
    public String parentQuery(ForeignKey child) {
        return select(
                keyList(""),
                columnsReferredToBy(child).stream()
                        .map(column -> Token.quoted(column) + " = ?")
                        .collect(Collectors.joining(" AND ")));
    }

    /** Selects the keys of this table's rows that refer to the parent row with a given key. */
    public String childrenQuery(ForeignKey key, TableShape parent) {
        List<String> conditions = new ArrayList<>();
        parent.keyTerms.forEach(term -> conditions.add("parent." + term + " = ?"));
        List<String> referred = parent.columnsReferredToBy(key);
        for (int i = 0; i < referred.size() && i < key.columns().size(); i++) {
            // The left side gives its collation.
            conditions.add("parent." + Token.quoted(referred.get(i)) + " = child."
                    + Token.quoted(key.columns().get(i)));
        }
        return "SELECT " + keyList("child") + " FROM main." + Token.quoted(parent.name) + " AS parent CROSS JOIN main."
                + Token.quoted(name) + " AS child WHERE " + String.join(" AND ", conditions);
    }

    private List<String> columnsReferredToBy(ForeignKey child) {
        return child.parentColumns().isEmpty()
                ? definition.keyColumns().stream().map(TableColumn::name).toList()
                : child.parentColumns();
    }

    /** Returns a name for the rowid that needs no quotes. */
    String rowid() {
        return rowid;
    }

    /** Returns the name under which an INSERT sets the rowid, as SQL. */
    String insertedRowid() {
        return virtualRowids.column().map(Token::quoted).orElse(rowid);
    }

    /** Whether the {@link #lastRowidQuery} tells which rowid a new row would get. */
    boolean hasKnownNextRowid() {
        return reportsRows() || (hasRowLocks() && virtualRowids.source().isPresent());
    }

    List<String> rowidNames() {
        return rowidNames;
    }

    /** Whether a unique index has the rowid in its WHERE or in an expression. */
    boolean hasConflictsThatDependOnRowid() {
        for (UniqueIndex index : definition.uniqueIndexes()) {
            Stream<String> expressions =
                    index.terms().stream().filter(term -> term.column() == null).map(UniqueIndex.Term::sql);
            Tokens text = new Tokens(
                    Stream.concat(expressions, Stream.ofNullable(index.where())).collect(Collectors.joining("\n")));
            if (text.size() > 0 && mayShowRowid(text.names(0, text.size()))) {
                return true;
            }
        }
        return false;
    }

    /** Returns the columns that an INSERT without a list of columns fills. */
    public List<String> storedColumns() {
        return definition.columns().stream()
                .filter(column -> column.kind() == TableColumn.Kind.ORDINARY)
                .map(column -> AsciiCase.lower(column.name()))
                .toList();
    }

    Set<String> referringColumns() {
        return referringColumns;
    }

    boolean mayShowRowid(Set<String> columns) {
        return !Collections.disjoint(columns, rowidNames)
                || !Collections.disjoint(definition.generatedFrom(), rowidNames);
    }

    boolean mayChangeUniqueKey(Set<String> assigned) {
        return !Collections.disjoint(assigned, uniqueColumns);
    }

    /** Whether at most one row has given values in these columns. */
    boolean isIdentifiedBy(Set<String> columns) {
        return !Collections.disjoint(columns, rowidNames)
                || definition.uniqueIndexes().stream()
                        .anyMatch(index -> index.where() == null
                                && index.terms().stream().allMatch(term -> isFixedBy(columns, term)));
    }

    /** A comparison has the column's collation, under which several values of the index may be equal. */
    private boolean isFixedBy(Set<String> columns, UniqueIndex.Term term) {
        TableColumn column = term.column();
        if (column == null || !columns.contains(AsciiCase.lower(column.name()))) {
            return false;
        }
        String collation = collations.get(definition.columns().indexOf(column));
        return collation.equalsIgnoreCase("BINARY") || collation.equalsIgnoreCase(term.collation());
    }
}
