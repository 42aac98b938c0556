package io.lightraft.backup.undo;

import io.lightraft.backup.undo.Table.Column;
import io.lightraft.backup.undo.Table.KeyPart;
import io.lightraft.backup.undo.Table.Kind;
import io.lightraft.backup.undo.Table.UniqueKey;
import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.guard.ShadowTables;
import io.lightraft.sql.schema.Affinity;
import io.lightraft.sql.schema.ForeignKey;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.schema.TableColumn;
import io.lightraft.sql.schema.TableDefinition;
import io.lightraft.sql.schema.UniqueIndex;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.Token;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The schema of a database, without the tables of SQLite, of Lightraft and of virtual tables.
 *
 * @param definitions by {@link Definition#id}, in the order of their creation
 * @param tables by their names in lower case
 * @param sequences the counters of AUTOINCREMENT keys, by the names of their tables in lower case
 */
record Schema(Map<String, Definition> definitions, Map<String, Table> tables, Map<String, Long> sequences) {

    private static final String OWN_PREFIX = SqlText.RESERVED_PREFIX + "_";

    /** A row of sqlite_schema. The table's name is in lower case. */
    record Definition(String type, String name, String table, String sql) {

        /** Triggers have names of their own; tables, views and indexes share theirs. */
        String id() {
            return (isTrigger() ? "trigger " : "object ") + AsciiCase.lower(name);
        }

        boolean isTable() {
            return type.equals("table");
        }

        boolean isTrigger() {
            return type.equals("trigger");
        }
    }

    static Schema read(Path file) throws SQLException {
        try (Connection connection = SqliteConnections.openCopy(file)) {
            SchemaReader reader = SchemaReader.of(connection);
            Set<String> shadows = ShadowTables.names(connection);
            Schema schema = new Schema(new LinkedHashMap<>(), new LinkedHashMap<>(), new HashMap<>());
            for (SchemaObject object : reader.objects()) {
                if (!isOfUser(object) || shadows.contains(object.table())) {
                    continue;
                }
                String table = AsciiCase.lower(object.table());
                Definition definition = new Definition(object.type().word(), object.name(), table, object.sql());
                schema.definitions.put(definition.id(), definition);
                if (object.isVirtualTable()) {
                    schema.tables.put(table, virtual(reader, object, shadows));
                } else if (object.isStoredTable()) {
                    schema.tables.put(table, ordinary(reader.table(object), reader.foreignKeys(object.name())));
                }
            }
            if (reader.find("sqlite_sequence") != null) {
                Queries.forEach(
                        connection,
                        "SELECT lower(name), seq FROM sqlite_sequence",
                        row -> schema.sequences.put(row.getString(1), row.getLong(2)));
            }
            return schema;
        }
    }

    List<TriggerText> triggers() {
        return definitions.values().stream()
                .filter(Definition::isTrigger)
                .map(TriggerText::of)
                .toList();
    }

    private static boolean isOfUser(SchemaObject object) {
        return !object.isInternal() && !AsciiCase.lower(object.name()).startsWith(OWN_PREFIX);
    }

    private static Table ordinary(TableDefinition table, List<ForeignKey> foreignKeys) {
        TableColumn rowidColumn = table.rowidColumn();
        UniqueIndex primary = table.primaryIndex();
        TableText text = TableText.of(table.sql());
        List<KeyPart> primaryKey =
                primary == null ? List.of() : uniqueKey(primary).parts();
        return new Table(
                table.name(),
                Kind.ORDINARY,
                columns(table.columns(), table.isStrict(), text),
                table.separateRowid(),
                rowidColumn == null ? primaryKey : List.of(new KeyPart(column(rowidColumn.name()), "")),
                table.uniqueIndexes().stream().map(Schema::uniqueKey).toList(),
                foreignKeys.stream().map(Schema::withQuotedColumns).toList(),
                "",
                List.of(),
                text);
    }

    private static Table virtual(SchemaReader reader, SchemaObject table, Set<String> allShadows) {
        String name = table.name();
        List<Token> tokens = SqlLexer.tokens(table.sql());
        List<String> shadows = allShadows.stream().filter(table::ownsShadow).toList();
        String content = option(tokens, "content");
        Kind kind = content == null ? Kind.VIRTUAL : Kind.TEXT_INDEX;
        boolean hidesLanguage = content == null && option(tokens, "languageid") != null;
        if (shadows.isEmpty() || "".equals(content) || hidesLanguage) {
            kind = Kind.OPAQUE;
        }
        List<Column> columns = List.of();
        try {
            columns = columns(reader.columns(name), false, TableText.NONE);
        } catch (SQLException e) {
            kind = Kind.OPAQUE; // it needs a module or a tokenizer that only an application had
        }
        boolean isRtree = kind == Kind.VIRTUAL
                && shadows.stream().anyMatch(shadow -> shadow.equalsIgnoreCase(name + "_node"))
                && !columns.get(0).name().equals(column("_shape"));
        return new Table(
                name,
                kind,
                columns,
                isRtree ? null : "rowid",
                isRtree ? List.of(new KeyPart(columns.get(0).name(), "")) : List.of(),
                List.of(),
                List.of(),
                AsciiCase.lower(Objects.requireNonNullElse(content, "")),
                shadows,
                TableText.NONE);
    }

    /** Returns the value of {@code name = value} among a virtual table's arguments, or null. */
    private static @Nullable String option(List<Token> tokens, String name) {
        for (int i = 0; i + 2 < tokens.size(); i++) {
            if (tokens.get(i).isWord(name) && tokens.get(i + 1).isOther('=')) {
                Token value = tokens.get(i + 2);
                return value.kind() == Token.Kind.OTHER ? "" : value.text();
            }
        }
        return null;
    }

    private static List<Column> columns(List<TableColumn> columns, boolean strict, TableText text) {
        return columns.stream()
                .filter(column -> column.kind() != TableColumn.Kind.HIDDEN)
                .map(column -> new Column(
                        column(column.name()),
                        Affinity.of(column.type(), strict),
                        Objects.requireNonNullElse(column.defaultSql(), "NULL"),
                        column.generated(),
                        text.clausesOf(columns.indexOf(column))))
                .toList();
    }

    private static UniqueKey uniqueKey(UniqueIndex index) {
        List<KeyPart> parts = new ArrayList<>();
        for (UniqueIndex.Term term : index.terms()) {
            TableColumn indexed = term.column();
            String expression = indexed == null ? "(" + term.sql() + ")" : column(indexed.name());
            parts.add(new KeyPart(expression, " COLLATE " + column(term.collation())));
        }
        return new UniqueKey(index.name(), parts, index.where() == null ? "" : " WHERE" + index.where());
    }

    private static ForeignKey withQuotedColumns(ForeignKey key) {
        return new ForeignKey(
                key.columns().stream().map(Schema::column).toList(),
                key.parent(),
                key.parentColumns().stream().map(Schema::column).toList());
    }

    private static String column(String name) {
        return Token.quoted(AsciiCase.lower(name));
    }
}
