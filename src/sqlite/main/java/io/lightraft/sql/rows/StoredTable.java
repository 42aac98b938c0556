package io.lightraft.sql.rows;

import io.lightraft.sql.feed.RawStatements;
import io.lightraft.sql.feed.RowCodec;
import io.lightraft.sql.schema.ForeignKey;
import io.lightraft.sql.schema.SchemaCatalog;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.schema.TableColumn;
import io.lightraft.sql.schema.TableDefinition;
import io.lightraft.sql.schema.UniqueIndex;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.Token;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A table whose changes can be logged as rows. A <i>row</i> here is its key, then its other stored columns, and then what
 * its unique and foreign keys compute from those. Confined to its connection's user.
 */
public final class StoredTable {

    /** A unique index, with the positions of its terms in a row. They are NULL outside a partial index. */
    public record UniqueKey(UniqueIndex index, List<Integer> positions) {}

    /** One end of a foreign key, with the positions of its columns in a row of that end. */
    public record Link(ForeignKeyQueries queries, List<Integer> positions) {}

    /** The JDBC driver keeps each sequence in a table that has these columns, among others. */
    private static final List<String> OF_SEQUENCE = List.of("\"next_val\"", "\"increment_by\"", "\"is_owned\"");

    /** An application changes few combinations of columns, but a wide table has very many. */
    private static final int MAX_UPDATES = 64;

    private final String name;
    private final int id;
    private final int checksum;
    private final TableDefinition definition;
    private final Optional<FullTextTable> fullText;
    private final boolean hasAutoincrement;
    private final boolean hasSerialKey;
    private final boolean isSequence;
    private final List<String> terms = new ArrayList<>();
    private final List<String> collations = new ArrayList<>();
    private final List<String> columns;
    private final List<UniqueKey> uniqueKeys = new ArrayList<>();
    private final List<Link> parents = new ArrayList<>();
    private final List<Link> children = new ArrayList<>();
    private final List<Integer> primaryKey;
    private final String select;
    private final String insert;
    private final String delete;

    /** The latest results of {@link #update}. */
    private final Map<BitSet, String> updates = new HashMap<>();

    /** Empty for a view, one of SQLite's or Lightraft's tables, a table without a name for its key, and most virtual ones. */
    public static Optional<StoredTable> describe(String name, SchemaCatalog catalog, SchemaReader reader)
            throws SQLException {
        SchemaObject table = catalog.find(name);
        if (table == null || table.type() != SchemaObject.Type.TABLE || table.isInternal()) {
            return Optional.empty();
        }
        Optional<FullTextTable> fullText = FullTextTable.of(table, catalog, reader);
        if (table.isVirtualTable() && fullText.isEmpty()) {
            return Optional.empty();
        }
        SchemaObject source = fullText.map(FullTextTable::source).orElse(table);
        TableDefinition definition = reader.table(source);
        return definition.hasRowid() && definition.rowidNames().isEmpty()
                ? Optional.empty()
                : Optional.of(new StoredTable(table, source, definition, fullText, catalog, reader));
    }

    private StoredTable(
            SchemaObject table,
            SchemaObject source,
            TableDefinition definition,
            Optional<FullTextTable> fullText,
            SchemaCatalog catalog,
            SchemaReader reader)
            throws SQLException {
        name = table.name();
        id = source.rootPage();
        checksum = checksumOf(definitionsOf(table, catalog));
        this.definition = definition;
        this.fullText = fullText;
        hasAutoincrement = definition.hasAutoincrement();
        hasSerialKey = definition.hasSerialKey();
        addKey();
        definition.columns().stream()
                .filter(column -> column.kind() != TableColumn.Kind.VIRTUAL)
                .forEach(column -> positionOf(Token.quoted(column.name())));
        columns = fullText.map(FullTextTable::columns).orElse(List.copyOf(terms));
        isSequence = columns.containsAll(OF_SEQUENCE);
        primaryKey = positionsOf(
                definition.keyColumns().stream().map(TableColumn::name).toList());
        if (fullText.isEmpty()) {
            addUniqueKeys();
            addForeignKeys(catalog, reader);
        }
        select =
                "SELECT " + String.join("\n, ", terms) + "\nFROM main." + Token.quoted(source.name()) + whereKey(terms);
        insert = "INSERT INTO " + target() + "(" + String.join(", ", columns) + ") VALUES("
                + IntStream.range(0, columns.size())
                        .mapToObj(RawStatements::parameter)
                        .collect(Collectors.joining(", "))
                + ")";
        delete = "DELETE FROM " + target() + whereKey(columns);
    }

    /** Indexes are left out: every node keeps up those that it has when it applies a row. */
    private static List<String> definitionsOf(SchemaObject table, SchemaCatalog catalog) {
        return catalog.objectsOf(table.name()).stream()
                .filter(object -> object.type() != SchemaObject.Type.INDEX)
                .map(SchemaObject::sql)
                .sorted()
                .toList();
    }

    private static int checksumOf(List<String> definitions) {
        CRC32 crc = new CRC32();
        definitions.forEach(sql -> crc.update(sql.getBytes(StandardCharsets.UTF_8)));
        return (int) crc.getValue();
    }

    private void addKey() {
        if (definition.hasRowid()) {
            terms.add(Token.quoted(definition.rowidNames().get(0)));
            collations.add("BINARY");
            return;
        }
        for (UniqueIndex.Term term :
                Objects.requireNonNull(definition.primaryIndex()).terms()) {
            terms.add(term.sql());
            collations.add(term.collation());
        }
    }

    private void addUniqueKeys() {
        for (UniqueIndex index : definition.uniqueIndexes()) {
            if (definition.hasRowid() || !index.primary()) {
                List<Integer> positions = index.terms().stream()
                        .map(term -> index.where() == null
                                ? term.sql()
                                : "CASE WHEN " + index.where() + "\nTHEN " + term.sql() + "\nEND")
                        .map(this::positionOf)
                        .toList();
                uniqueKeys.add(new UniqueKey(index, positions));
            }
        }
    }

    private void addForeignKeys(SchemaCatalog catalog, SchemaReader reader) throws SQLException {
        for (ForeignKey key : reader.foreignKeys(name)) {
            SchemaObject parent = catalog.find(key.parent());
            if (parent != null && parent.isStoredTable()) {
                ForeignKeyQueries.of(definition, key, reader.table(parent))
                        .ifPresent(queries -> parents.add(new Link(queries, positionsOf(queries.childColumns()))));
            }
        }
        for (SchemaObject child : catalog.childrenOf(name)) {
            for (ForeignKey key : reader.foreignKeys(child.name())) {
                if (AsciiCase.lower(key.parent()).equals(AsciiCase.lower(name))) {
                    ForeignKeyQueries.of(reader.table(child), key, definition)
                            .ifPresent(
                                    queries -> children.add(new Link(queries, positionsOf(queries.parentColumns()))));
                }
            }
        }
    }

    private List<Integer> positionsOf(List<String> names) {
        return names.stream().map(Token::quoted).map(this::positionOf).toList();
    }

    private int positionOf(String term) {
        if (!terms.contains(term)) {
            terms.add(term);
        }
        return terms.indexOf(term);
    }

    private String whereKey(List<String> names) {
        return IntStream.range(0, keyLength())
                .mapToObj(i -> hasKeyTerm(names.get(i), i, RawStatements.parameter(i)))
                .collect(Collectors.joining(" AND ", " WHERE ", ""));
    }

    /** Returns the condition that a column equals a value, as the term of the key at that position compares them. */
    private String hasKeyTerm(String column, int position, String value) {
        return definition.hasRowid()
                ? column + " = " + value
                : column + " = (" + value + ") COLLATE " + Token.quoted(collations.get(position));
    }

    private String target() {
        return "main." + (fullText.isPresent() ? Token.quoted(name) : TableAlias.nameOf(id));
    }

    /** Returns its name as the schema spells it. */
    public String name() {
        return name;
    }

    /** Returns a number that no other table of this file has: a root page. */
    public int id() {
        return id;
    }

    /** Returns a number that changes with its definition and its triggers. It is part of the log's format. */
    public int checksum() {
        return checksum;
    }

    /** Returns the table that has its rows: itself, or a shadow table. */
    public TableDefinition definition() {
        return definition;
    }

    public Optional<FullTextTable> fullText() {
        return fullText;
    }

    /** Whether it has no rows that could be read. Each of its insertions is then a command to a full-text index. */
    public boolean takesCommands() {
        return fullText.isPresent() && !fullText.get().hasContent();
    }

    /** Whether a row has more values than its stored columns. */
    boolean hasComputedKeys() {
        return terms.size() > columns.size();
    }

    public boolean hasAutoincrement() {
        return hasAutoincrement;
    }

    /** See {@link TableDefinition#hasSerialKey}. */
    public boolean hasSerialKey() {
        return hasSerialKey;
    }

    public boolean isSequence() {
        return isSequence;
    }

    public int keyLength() {
        return collations.size();
    }

    /** Returns the quoted names of the stored columns at the start of a row, as a write names them. */
    public List<String> columns() {
        return columns;
    }

    /** Returns the quoted names of the key in the table of the {@link #definition}. */
    public List<String> keyTerms() {
        return terms.subList(0, keyLength());
    }

    /** Leaves out the key itself. */
    public List<UniqueKey> uniqueKeys() {
        return uniqueKeys;
    }

    public List<Link> parents() {
        return parents;
    }

    public List<Link> children() {
        return children;
    }

    /** Returns a row's rowid, which is null if it has none, and its primary key. The change feed names rows so. */
    List<@Nullable Object> identityOf(List<@Nullable Object> row) {
        List<@Nullable Object> identity = new ArrayList<>();
        identity.add(definition.hasRowid() ? row.get(0) : null);
        identity.addAll(valuesAt(primaryKey, row));
        return identity;
    }

    private static List<@Nullable Object> valuesAt(List<Integer> positions, List<@Nullable Object> row) {
        List<@Nullable Object> values = new ArrayList<>(positions.size());
        for (int position : positions) {
            values.add(row.get(position));
        }
        return values;
    }

    /** Returns a key of one row. Empty if that row is absent, if the key has a NULL, or if the other row has the same. */
    public static List<@Nullable Object> keyOnlyIn(
            List<@Nullable Object> row, List<@Nullable Object> other, List<Integer> positions) {
        if (row.isEmpty() || (!other.isEmpty() && areSameAt(positions, row, other))) {
            return List.of();
        }
        List<@Nullable Object> values = valuesAt(positions, row);
        return values.contains(null) ? List.of() : values;
    }

    public static boolean areSameAt(List<Integer> positions, List<@Nullable Object> row, List<@Nullable Object> other) {
        for (int position : positions) {
            if (!RowCodec.areSame(row.get(position), other.get(position))) {
                return false;
            }
        }
        return true;
    }

    /** Returns the row with a key, as that compares. Empty if there is none. */
    public List<@Nullable Object> read(RawStatements statements, List<@Nullable Object> key) throws SQLException {
        return Objects.requireNonNullElse(statements.run(select, RawStatements.parameters(key)), List.of());
    }

    /** Returns the hash of a row's stored columns. It is part of the log's format. */
    public long hashOf(List<@Nullable Object> row) {
        return hashOf(row, columns.size());
    }

    static long hashOf(List<@Nullable Object> row, int columns) {
        byte[] bytes = RowCodec.encode(row.subList(0, Math.min(columns, row.size())));
        CRC32 high = new CRC32();
        high.update(bytes);
        CRC32C low = new CRC32C();
        low.update(bytes);
        return high.getValue() << Integer.SIZE | low.getValue();
    }

    String insert() {
        return insert;
    }

    String delete() {
        return delete;
    }

    /** Returns a statement that takes the key, and then the new values. */
    String update(BitSet changed) {
        if (updates.size() > MAX_UPDATES) {
            updates.clear();
        }
        return updates.computeIfAbsent(changed, this::updateOf);
    }

    private String updateOf(BitSet changed) {
        List<String> assignments = new ArrayList<>();
        changed.stream()
                .forEach(column -> assignments.add(
                        columns.get(column) + " = " + RawStatements.parameter(keyLength() + assignments.size())));
        return "UPDATE " + target() + " SET " + String.join(", ", assignments) + whereKey(columns);
    }
}
