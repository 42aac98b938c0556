package io.lightraft.backup.undo;

import io.lightraft.sql.schema.Affinity;
import io.lightraft.sql.schema.ForeignKey;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.schema.TableColumn;
import io.lightraft.sql.schema.TableDefinition;
import io.lightraft.sql.schema.TableText;
import io.lightraft.sql.schema.UniqueIndex;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Gives the parts of a {@link TableDefinition} as SQL for the script. The names of columns are in lower case and quoted,
 * so they can be compared too.
 */
final class Table {

    enum Kind {
        ORDINARY,
        /** A virtual table whose rows can be read and written. */
        VIRTUAL,
        /** A full-text index of another table, from which it can be rebuilt. */
        TEXT_INDEX,
        /** A virtual table whose rows can't be read back, such as a contentless full-text index. */
        OPAQUE
    }

    /**
     * A column, with its default as an expression.
     *
     * @param clauses its COLLATE and AS clauses
     */
    record Column(String name, Affinity affinity, String defaultValue, boolean generated, String clauses) {}

    /**
     * A column or expression of a key.
     *
     * @param collation a COLLATE clause; empty for a rowid
     */
    record KeyPart(String expression, String collation) {}

    /** A unique index. Its condition is a WHERE clause, or empty. */
    record UniqueKey(String index, List<KeyPart> parts, String condition) {}

    private final TableDefinition definition;
    private final Kind kind;
    private final List<ForeignKey> foreignKeys;
    private final List<String> shadows;
    private final TableText text;
    private final List<Column> columns;

    private Table(TableDefinition definition, Kind kind, List<ForeignKey> foreignKeys, List<String> shadows) {
        this.definition = definition;
        this.kind = kind;
        this.foreignKeys = foreignKeys.stream().map(Table::withQuotedColumns).toList();
        this.shadows = shadows;
        text = kind == Kind.ORDINARY ? TableText.of(definition.sql()) : TableText.NONE;
        columns = visibleColumns(definition, text);
    }

    static Table ordinary(SchemaReader reader, SchemaObject table) throws SQLException {
        return new Table(reader.table(table), Kind.ORDINARY, reader.foreignKeys(table.name()), List.of());
    }

    static Table virtual(SchemaReader reader, SchemaObject table, Set<String> allShadows) {
        List<String> shadows = allShadows.stream().filter(table::ownsShadow).toList();
        Kind kind = shadows.isEmpty() ? Kind.OPAQUE : kindByOptions(table.sql());
        List<TableColumn> columns = List.of();
        try {
            columns = reader.columns(table.name());
        } catch (SQLException e) {
            kind = Kind.OPAQUE; // it needs a module or a tokenizer that only an application had
        }
        TableDefinition definition = new TableDefinition(table.name(), table.sql(), columns, List.of(), true);
        return new Table(definition, kind, List.of(), shadows);
    }

    private static Kind kindByOptions(String sql) {
        String content = option(sql, "content");
        if (content != null) {
            return content.isEmpty() ? Kind.OPAQUE : Kind.TEXT_INDEX;
        }
        boolean hidesLanguage = option(sql, "languageid") != null;
        return hidesLanguage ? Kind.OPAQUE : Kind.VIRTUAL;
    }

    /** Returns the value of {@code name = value} among a virtual table's arguments, or null. */
    private static @Nullable String option(String sql, String name) {
        List<Token> tokens = SqlLexer.tokens(sql);
        for (int i = 0; i + 2 < tokens.size(); i++) {
            if (tokens.get(i).isWord(name) && tokens.get(i + 1).isOther('=')) {
                Token value = tokens.get(i + 2);
                return value.kind() == Token.Kind.OTHER ? "" : value.text();
            }
        }
        return null;
    }

    private static List<Column> visibleColumns(TableDefinition table, TableText text) {
        boolean strict = table.isStrict();
        return table.columns().stream()
                .filter(column -> column.kind() != TableColumn.Kind.HIDDEN)
                .map(column -> new Column(
                        identifier(column.name()),
                        Affinity.of(column.type(), strict),
                        Objects.requireNonNullElse(column.defaultSql(), "NULL"),
                        column.generated(),
                        text.clausesOf(table.columns().indexOf(column))))
                .toList();
    }

    private static ForeignKey withQuotedColumns(ForeignKey key) {
        return new ForeignKey(
                key.columns().stream().map(Table::identifier).toList(),
                key.parent(),
                key.parentColumns().stream().map(Table::identifier).toList());
    }

    private static String identifier(String name) {
        return Token.quoted(AsciiCase.lower(name));
    }

    String name() {
        return definition.name();
    }

    Kind kind() {
        return kind;
    }

    List<Column> columns() {
        return columns;
    }

    List<ForeignKey> foreignKeys() {
        return foreignKeys;
    }

    /** Returns the tables in which a virtual table keeps its data. */
    List<String> shadows() {
        return shadows;
    }

    TableText text() {
        return text;
    }

    /** Returns the table that a {@link Kind#TEXT_INDEX} indexes, in lower case. */
    String content() {
        return AsciiCase.lower(Objects.requireNonNullElse(option(definition.sql(), "content"), ""));
    }

    /** Returns the name of its rowid, if that is not also one of its columns. */
    @Nullable
    String rowid() {
        if (kind == Kind.ORDINARY) {
            return definition.separateRowid();
        }
        return isRtree() ? null : "rowid";
    }

    /** Returns an empty list if it has none. */
    List<KeyPart> primaryKey() {
        if (kind != Kind.ORDINARY) {
            return isRtree() ? List.of(new KeyPart(columns.get(0).name(), "")) : List.of();
        }
        TableColumn rowidColumn = definition.rowidColumn();
        if (rowidColumn != null) {
            return List.of(new KeyPart(identifier(rowidColumn.name()), ""));
        }
        UniqueIndex index = definition.primaryIndex();
        return index == null ? List.of() : uniqueKey(index).parts();
    }

    /** Returns its unique indexes, including that of the primary key. */
    List<UniqueKey> uniqueKeys() {
        return definition.uniqueIndexes().stream().map(Table::uniqueKey).toList();
    }

    private static UniqueKey uniqueKey(UniqueIndex index) {
        List<KeyPart> parts = new ArrayList<>();
        for (UniqueIndex.Term term : index.terms()) {
            TableColumn indexed = term.column();
            String expression = indexed == null ? "(" + term.sql() + ")" : identifier(indexed.name());
            parts.add(new KeyPart(expression, " COLLATE " + identifier(term.collation())));
        }
        return new UniqueKey(index.name(), parts, index.where() == null ? "" : " WHERE" + index.where());
    }

    /** An R*Tree's first column is its rowid. Geopoly has the same shadow tables, but begins with its shape. */
    private boolean isRtree() {
        return kind == Kind.VIRTUAL
                && shadow("node") != null
                && !columns.get(0).name().equals(identifier("_shape"));
    }

    String quoted() {
        return Token.quoted(name());
    }

    boolean hasRows() {
        return kind == Kind.ORDINARY || kind == Kind.VIRTUAL;
    }

    List<String> storedColumns() {
        return columns.stream()
                .filter(column -> !column.generated())
                .map(Column::name)
                .toList();
    }

    /** Returns the name of the shadow table with a suffix such as {@code docsize}, or null if there is none. */
    @Nullable
    String shadow(String suffix) {
        return shadows.stream()
                .filter((name() + "_" + suffix)::equalsIgnoreCase)
                .findAny()
                .orElse(null);
    }

    /** Returns the condition that a {@link Kind#TEXT_INDEX} has every row of its content, as far as it records that. */
    String indexesAllRows() {
        String sizes = shadow("docsize");
        return sizes == null
                ? "1"
                : "NOT EXISTS(SELECT 1 FROM main." + quoted() + " WHERE rowid NOT IN (SELECT rowid FROM main."
                        + Token.quoted(sizes) + "))";
    }

    boolean has(String column) {
        return columns.stream().anyMatch(each -> each.name().equals(column));
    }
}
