package io.lightraft.sql.transaction.rewrite;

import io.lightraft.sql.schema.ForeignKey;
import io.lightraft.sql.schema.TableColumn;
import io.lightraft.sql.schema.TableDefinition;
import io.lightraft.sql.schema.TableText;
import io.lightraft.sql.schema.UniqueIndex;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.Token;
import io.lightraft.sql.text.Tokens;
import io.lightraft.sql.transaction.rowid.RowidInserts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What row locks need to know about a stored table. Names are in lower case unless they are SQL. Immutable. */
public final class TableShape {

    private final TableDefinition definition;
    private final String name;
    private final List<String> rowidNames;
    private final List<String> collations;
    private final List<ForeignKey> foreignKeys;
    private final Set<String> uniqueColumns = new HashSet<>();
    private final Set<String> referringColumns = new HashSet<>();
    private final Set<String> parents = new HashSet<>();
    private final boolean hasRowLocks;
    private final String rowid;
    private final String rowQuery;
    private final String keysQuery;
    private final String lastRowidQuery;

    TableShape(TableDefinition definition, List<ForeignKey> foreignKeys) {
        this.definition = definition;
        this.foreignKeys = foreignKeys;
        name = AsciiCase.lower(definition.name());
        rowidNames = definition.rowidNames().stream().map(AsciiCase::lower).toList();
        collations = TableText.of(definition.sql()).collations();
        Optional<String> alias = rowidNames.stream()
                .filter(TableDefinition.ROWID_ALIASES::contains)
                .findFirst();
        // The update hook garbles names with surrogate pairs.
        hasRowLocks = alias.isPresent() && name.chars().noneMatch(letter -> Character.isSurrogate((char) letter));
        rowid = alias.orElse("rowid");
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
        lastRowidQuery = RowidInserts.lastRowidQuery(definition, rowid);
    }

    private String ofRow(List<String> expressions) {
        return "SELECT " + String.join("\n, ", expressions) + "\nFROM main." + Token.quoted(name) + " WHERE " + rowid
                + " = ?";
    }

    public String name() {
        return name;
    }

    public TableDefinition definition() {
        return definition;
    }

    /** Whether its rows can be told apart by a rowid. Otherwise only the whole table can be locked. */
    public boolean hasRowLocks() {
        return hasRowLocks;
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

    /** Selects a row by its rowid. It lists the columns, so it gives the same after ADD COLUMN. */
    public String rowQuery() {
        return rowQuery;
    }

    /** Selects by rowid the terms of each unique index, NULL outside a partial one, and then each foreign key. */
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

    /** Selects the rowid that the values of a foreign key to this table refer to. */
    public String parentQuery(ForeignKey child) {
        List<String> columns = child.parentColumns().isEmpty()
                ? definition.keyColumns().stream().map(TableColumn::name).toList()
                : child.parentColumns();
        return "SELECT " + rowid + " FROM main." + Token.quoted(name) + " WHERE "
                + columns.stream().map(column -> Token.quoted(column) + " = ?").collect(Collectors.joining(" AND "));
    }

    /** Returns a name for the rowid that needs no quotes. */
    String rowid() {
        return rowid;
    }

    List<String> rowidNames() {
        return rowidNames;
    }

    /** Returns the columns that an INSERT without a list of columns fills. */
    List<String> storedColumns() {
        return definition.columns().stream()
                .filter(column -> !column.generated())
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
