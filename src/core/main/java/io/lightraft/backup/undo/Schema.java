package io.lightraft.backup.undo;

import io.lightraft.backup.undo.Table.Column;
import io.lightraft.backup.undo.Table.ForeignKey;
import io.lightraft.backup.undo.Table.KeyPart;
import io.lightraft.backup.undo.Table.Kind;
import io.lightraft.backup.undo.Table.UniqueKey;
import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.guard.Rowids;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SchemaText;
import io.lightraft.sql.text.SqlLexer;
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
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The schema of a database, without the tables of SQLite, of Lightraft and of virtual tables.
 *
 * @param definitions by {@link Definition#id}, in the order of their creation
 * @param tables by their names in lower case
 * @param sequences the counters of AUTOINCREMENT keys, by the names of their tables in lower case
 */
record Schema(Map<String, Definition> definitions, Map<String, Table> tables, Map<String, Long> sequences) {

    private static final String DEFINITIONS = """
            SELECT type, name, lower(tbl_name), sql FROM sqlite_schema
            WHERE sql NOT NULL AND lower(tbl_name) NOT GLOB 'sqlite_*' AND lower(name) NOT GLOB '_lightraft_*'
              AND lower(tbl_name) NOT GLOB '_lightraft_*'
              AND tbl_name NOT IN (SELECT name FROM pragma_table_list WHERE type = 'shadow')
            ORDER BY rowid""";

    private static final String SHADOWS = """
            SELECT name FROM pragma_table_list WHERE type = 'shadow'
              AND lower(rtrim(lower(name), 'abcdefghijklmnopqrstuvwxyz')) = lower(?) || '_'""";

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
            Schema schema = new Schema(new LinkedHashMap<>(), new LinkedHashMap<>(), new HashMap<>());
            for (Definition each : Queries.list(
                    connection,
                    DEFINITIONS,
                    row -> new Definition(row.getString(1), row.getString(2), row.getString(3), row.getString(4)))) {
                schema.definitions.put(each.id(), each);
                if (each.isTable()) {
                    schema.tables.put(
                            each.table(),
                            each.sql().regionMatches(true, 0, "CREATE VIRTUAL ", 0, 15)
                                    ? virtual(connection, each)
                                    : ordinary(connection, each.name()));
                }
            }
            if (!texts(connection, "SELECT name FROM sqlite_schema WHERE name = ?", "sqlite_sequence")
                    .isEmpty()) {
                Queries.forEach(
                        connection,
                        "SELECT lower(name), seq FROM sqlite_sequence",
                        row -> schema.sequences.put(row.getString(1), row.getLong(2)));
            }
            return schema;
        }
    }

    private static Table ordinary(Connection connection, String name) throws SQLException {
        List<UniqueKey> uniqueKeys = new ArrayList<>();
        List<KeyPart> primaryKey = List.of();
        List<String> ofPrimaryKey =
                texts(connection, "SELECT name FROM pragma_index_list(?) WHERE origin = 'pk'", name);
        for (String index : texts(connection, "SELECT name FROM pragma_index_list(?) WHERE \"unique\"", name)) {
            UniqueKey key = uniqueKey(connection, index);
            uniqueKeys.add(key);
            primaryKey = ofPrimaryKey.contains(index) ? key.parts() : primaryKey;
        }
        List<String> declared = texts(connection, "SELECT name FROM pragma_table_info(?) WHERE pk", name);
        boolean keyIsRowid = primaryKey.isEmpty() && !declared.isEmpty();
        boolean hasRowid = texts(connection, "SELECT name FROM pragma_table_list(?) WHERE wr", name)
                .isEmpty();
        return new Table(
                name,
                Kind.ORDINARY,
                columns(connection, name),
                hasRowid && !keyIsRowid ? Rowids.name(connection, "main", name) : null,
                keyIsRowid ? List.of(new KeyPart(column(declared.get(0)), "")) : primaryKey,
                uniqueKeys,
                foreignKeys(connection, name),
                "",
                List.of());
    }

    private static Table virtual(Connection connection, Definition definition) throws SQLException {
        String name = definition.name();
        List<Token> tokens = SqlLexer.tokens(definition.sql());
        List<String> shadows = texts(connection, SHADOWS, name);
        String content = option(tokens, "content");
        Kind kind = content == null ? Kind.VIRTUAL : content.isEmpty() ? Kind.OPAQUE : Kind.TEXT_INDEX;
        if (shadows.isEmpty() || (kind == Kind.VIRTUAL && option(tokens, "languageid") != null)) {
            kind = Kind.OPAQUE;
        }
        List<Column> columns = List.of();
        try {
            columns = columns(connection, name);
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
                shadows);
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

    private static List<Column> columns(Connection connection, String table) throws SQLException {
        return Queries.list(
                connection,
                "SELECT x.name, lower(x.type), dflt_value, hidden, strict FROM pragma_table_xinfo(?1) AS x, pragma_table_list(?1)"
                        + " WHERE hidden <> 1 ORDER BY cid",
                row -> new Column(
                        column(row.getString(1)),
                        affinity(row.getString(2), row.getBoolean(5)),
                        row.getString(3) == null ? "NULL" : SchemaText.defaultValue(row.getString(3)),
                        row.getInt(4) > 0),
                table);
    }

    /** Applies SQLite's rules for the affinity of a declared type. */
    private static String affinity(String type, boolean strict) {
        if (type.contains("int")) {
            return "INTEGER";
        }
        if (type.contains("char") || type.contains("clob") || type.contains("text")) {
            return "TEXT";
        }
        if (type.isEmpty() || type.contains("blob") || (strict && type.equals("any"))) {
            return "BLOB";
        }
        return type.contains("real") || type.contains("floa") || type.contains("doub") ? "REAL" : "NUMERIC";
    }

    private static UniqueKey uniqueKey(Connection connection, String index) throws SQLException {
        List<String> sql = texts(
                connection, "SELECT sql FROM sqlite_schema WHERE type = 'index' AND name = ? AND sql NOT NULL", index);
        SchemaText.Index written = sql.isEmpty() ? SchemaText.Index.NONE : SchemaText.index(sql.get(0));
        List<KeyPart> parts = Queries.list(
                connection,
                "SELECT seqno, name, coll FROM pragma_index_xinfo(?) WHERE key ORDER BY seqno",
                row -> new KeyPart(
                        row.getString(2) == null
                                ? "(" + written.terms().get(row.getInt(1)) + ")"
                                : column(row.getString(2)),
                        " COLLATE " + column(row.getString(3))),
                index);
        return new UniqueKey(index, parts, written.condition() == null ? "" : " WHERE" + written.condition());
    }

    private static List<ForeignKey> foreignKeys(Connection connection, String table) throws SQLException {
        Map<Integer, ForeignKey> keys = new TreeMap<>();
        Queries.forEach(
                connection,
                "SELECT id, \"table\", \"from\", \"to\" FROM pragma_foreign_key_list(?) ORDER BY id, seq",
                row -> {
                    String parent = row.getString(2);
                    ForeignKey key = keys.computeIfAbsent(
                            row.getInt(1), id -> new ForeignKey(new ArrayList<>(), parent, new ArrayList<>()));
                    key.columns().add(column(row.getString(3)));
                    if (row.getString(4) != null) {
                        key.parentColumns().add(column(row.getString(4)));
                    }
                },
                table);
        return List.copyOf(keys.values());
    }

    private static String column(String name) {
        return Token.quoted(AsciiCase.lower(name));
    }

    private static List<String> texts(Connection connection, String query, String parameter) throws SQLException {
        return Queries.list(connection, query, row -> row.getString(1), parameter);
    }
}
