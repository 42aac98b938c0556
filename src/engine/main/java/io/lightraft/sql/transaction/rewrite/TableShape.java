package io.lightraft.sql.transaction.rewrite;

import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.TableColumn;
import io.lightraft.sql.schema.TableDefinition;
import io.lightraft.sql.schema.TableText;
import io.lightraft.sql.schema.UniqueIndex;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.Token;
import io.lightraft.sql.transaction.lock.LockKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What row locks need to know about a table, stored or virtual. Names are in lower case unless they are SQL. Immutable. */
public final class TableShape {

    private final TableDefinition definition;
    private final String name;
    private final List<String> rowidNames;
    private final List<String> collations;
    private final boolean isVirtual;
    private final boolean isTemporary;
    private final boolean hidesConflicts;
    private final String rowid;

    /** The rowid, or the columns of the primary key, as SQL. Empty if its rows can't be told apart. */
    private final List<String> keyTerms;

    private final String rowQuery;

    private final String lastRowidQuery;
    private final boolean hasSerialKey;

    TableShape(SchemaObject object, TableDefinition definition, boolean isTemporary) {
        this.isTemporary = isTemporary;
        this.definition = definition;
        isVirtual = object.isVirtualTable();
        hidesConflicts = object.resolvesConflictsBy("REPLACE") || object.resolvesConflictsBy("IGNORE");
        name = AsciiCase.lower(definition.name());
        rowidNames = Stream.concat(rowidOfModule(object, definition).stream(), definition.rowidNames().stream())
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
        } else {
            List<UniqueIndex.Term> terms =
                    Objects.requireNonNull(definition.primaryIndex()).terms();
            keyTerms = terms.stream().allMatch(this::hasCollationOfColumn)
                    ? terms.stream().map(UniqueIndex.Term::sql).toList()
                    : List.of();
        }
        rowQuery =
                storedColumns().stream().map(Token::quoted).collect(Collectors.joining(", ", "SELECT ", " FROM main."))
                        + Token.quoted(name) + " WHERE " + keyCondition();
        lastRowidQuery = lastRowidQuery(definition, rowid);
        hasSerialKey = definition.hasSerialKey();
    }

    /** Returns a virtual table's own name for its rowid. */
    private static Optional<String> rowidOfModule(SchemaObject table, TableDefinition definition) {
        return switch (table.module().orElse("")) {
            case "fts3", "fts4" -> Optional.of("docid");
            case "rtree", "rtree_i32" ->
                definition.columns().stream().findFirst().map(TableColumn::name);
            default -> Optional.empty();
        };
    }

    private boolean hasCollationOfColumn(UniqueIndex.Term term) {
        return collations.get(definition.columns().indexOf(term.column())).equalsIgnoreCase(term.collation());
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

    /** See {@link TableDefinition#hasSerialKey}. */
    public boolean hasSerialKey() {
        return hasSerialKey;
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
        return RowId.of(definition, key);
    }

    public LockKey lockOf(RowId row) {
        return LockKey.ofRow(name, row.id());
    }

    public int keyWidth() {
        return keyTerms.size();
    }

    /** Returns the expressions that name a row, separated by commas. The alias may be empty. */
    String keyList(String alias) {
        String prefix = alias.isEmpty() ? "" : Token.quoted(alias) + ".";
        return keyTerms.stream().map(term -> prefix + term).collect(Collectors.joining(", "));
    }

    /** Returns the condition that a row's key equals the statement's parameters. */
    public String keyCondition() {
        return keyTerms.stream().map(term -> term + " = ?").collect(Collectors.joining(" AND "));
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

    /** Whether one of its constraints replaces or skips rows. */
    boolean hidesConflicts() {
        return hidesConflicts;
    }

    /** Selects a row by its key. It lists the columns, so it gives the same after ADD COLUMN. */
    public String rowQuery() {
        return rowQuery;
    }

    /** Finds the rowid after which SQLite would continue. */
    public String lastRowidQuery() {
        return lastRowidQuery;
    }

    /** Returns a name for the rowid that needs no quotes. */
    String rowid() {
        return rowid;
    }

    List<String> rowidNames() {
        return rowidNames;
    }

    /** Returns the columns that an INSERT without a list of columns fills. */
    public List<String> storedColumns() {
        return definition.columns().stream()
                .filter(column -> column.kind() == TableColumn.Kind.ORDINARY)
                .map(column -> AsciiCase.lower(column.name()))
                .toList();
    }

    boolean mayShowRowid(Set<String> columns) {
        return !Collections.disjoint(columns, rowidNames)
                || !Collections.disjoint(definition.generatedFrom(), rowidNames);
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
