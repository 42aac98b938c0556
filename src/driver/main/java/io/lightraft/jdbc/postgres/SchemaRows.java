package io.lightraft.jdbc.postgres;

import static io.lightraft.jdbc.text.SqlNames.quote;

import io.lightraft.jdbc.keys.TableKeys;
import io.lightraft.jdbc.text.CreateTable;
import io.lightraft.jdbc.text.CreateTable.Column;
import io.lightraft.jdbc.text.CreateTable.Constraint;
import io.lightraft.jdbc.text.SqlNames;
import io.lightraft.jdbc.value.TimeKind;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads the whole schema, and writes its objects as rows, in PostgreSQL's terms. {@link Catalogs} selects from them. */
final class SchemaRows {

    enum Kind {
        /** Its kinds are those of {@code pg_class}, {@code e} for an enum, and {@code n} for a schema. */
        OBJECTS("schema", "owner", "name", "kind"),
        COLUMNS("schema", "owner", "name", "is_nullable", "data_type", "udt_name", "length"),
        CONSTRAINTS("schema", "owner", "name", "type", "parent"),
        /** The columns of constraints. Their roles are key, check, and a foreign key's child and parent. */
        KEYS("schema", "owner", "name", "column_name", "role"),
        LABELS("type", "label");

        final String table = "schema_" + name().toLowerCase(Locale.ROOT) + "_";

        @SuppressWarnings("ImmutableEnumChecker") // from List.of
        private final List<String> columns;

        Kind(String... columns) {
            this.columns = List.of(columns);
        }
    }

    /** By the name that a column is declared with: PostgreSQL's long and short name. */
    private static final Map<String, List<String>> TYPES = Map.ofEntries(
            Map.entry("BOOLEAN", List.of("boolean", "bool")),
            Map.entry("SMALLINT", List.of("smallint", "int2")),
            Map.entry("INTEGER", List.of("integer", "int4")),
            Map.entry("BIGINT", List.of("bigint", "int8")),
            Map.entry("FLOAT", List.of("real", "float4")),
            Map.entry("DOUBLE", List.of("double precision", "float8")),
            Map.entry("VARCHAR", List.of("character varying", "varchar")),
            Map.entry("CHAR", List.of("character", "bpchar")),
            Map.entry("BLOB", List.of("bytea", "bytea")),
            Map.entry("TIME", List.of("time without time zone", "time")),
            Map.entry("TIMESTAMP", List.of("timestamp without time zone", "timestamp")),
            Map.entry("JSON ARRAY TEXT", List.of("ARRAY", "_text")));

    private static final String DEFINITIONS = """
            SELECT o.type, lower(o.name), o.sql, lower(t.name), t.sql, (SELECT name FROM pragma_table_info(o.name))
            FROM sqlite_schema o JOIN sqlite_schema t ON t.name = o.tbl_name AND t.type <> 'trigger'
            WHERE o.type <> 'trigger' AND o.name NOT GLOB 'sqlite_*'""";
    private static final String DECLARED_COLUMNS = """
            SELECT lower(o.name), c.name, c.type, iif(c."notnull", 'NO', 'YES')
            FROM sqlite_schema o, pragma_table_xinfo(o.name) c WHERE o.type IN ('table', 'view')""";

    private final TableKeys.Query query;
    private final Map<Kind, StringJoiner> rows = new EnumMap<>(Kind.class);

    /** The schemas of the tables and views, by their names in lower case. */
    private final Map<String, String> schemas = new HashMap<>();

    private final Map<String, CreateTable> tables = new HashMap<>();
    private final StringJoiner labels = new StringJoiner(" UNION ALL ");

    SchemaRows(TableKeys.Query query, SearchPath path) throws SQLException {
        this.query = query;
        add(Kind.OBJECTS, path.current(), "", "", "n");
        add(Kind.OBJECTS, SearchPath.PUBLIC, "", "", "n");
        for (List<String> object : texts(DEFINITIONS)) {
            String schema = path.schemaNameOf(object.get(4));
            if (object.get(0).equals("index")) {
                addIndex(schema, object.get(3), object.get(1), object.get(2));
            } else {
                addTable(schema, object.get(1), object.get(2), object.get(5));
            }
        }
        for (Map.Entry<String, CreateTable> table : tables.entrySet()) {
            ObjectNames.assign(table.getKey(), table.getValue(), elsewhere -> false);
            table.getValue().allConstraints().forEach(key -> addConstraint(table.getKey(), table.getValue(), key));
        }
    }

    /** Returns the part of a WITH clause that defines the rows of a kind. Their names ignore case, as the tables' do. */
    String definition(Kind kind) throws SQLException {
        if (kind == Kind.COLUMNS) {
            texts(DECLARED_COLUMNS).forEach(row -> addColumn(row.get(0), row.get(1), row.get(2), row.get(3)));
        } else if (kind == Kind.LABELS && labels.length() > 0) {
            texts(labels.toString()).forEach(row -> add(kind, row.get(0), row.get(1)));
        }
        add(kind, new @Nullable Object[kind.columns.size()]); // VALUES needs a row
        String columns = IntStream.range(0, kind.columns.size())
                .mapToObj(i -> "column" + (i + 1) + " COLLATE NOCASE AS " + kind.columns.get(i))
                .collect(Collectors.joining(", "));
        return kind.table + " AS (SELECT " + columns + " FROM (VALUES " + rows.get(kind) + ") WHERE column1 NOT NULL)";
    }

    private List<List<String>> texts(String sql) throws SQLException {
        return query.run(sql).stream()
                .map(row -> Arrays.stream(row).map(String::valueOf).toList())
                .toList();
    }

    private void add(Kind kind, @Nullable Object... values) {
        rows.computeIfAbsent(kind, none -> new StringJoiner(", "))
                .add(Arrays.stream(values).map(SqlNames::literal).collect(Collectors.joining(", ", "(", ")")));
    }

    private void addTable(String schema, String name, String sql, String firstColumn) {
        if (firstColumn.equals(Sequences.NEXT_VALUE)) {
            add(Kind.OBJECTS, schema, name, name, "S");
        } else if (firstColumn.equals(Enums.LABEL)) {
            add(Kind.OBJECTS, schema, name, name, "e");
            labels.add("SELECT " + SqlNames.literal(name) + ", * FROM " + quote(name));
        } else {
            add(Kind.OBJECTS, schema, name, name, sql.startsWith("CREATE VIEW") ? "v" : "r");
            schemas.put(name, schema);
            Optional.ofNullable(CreateTable.parse(sql)).ifPresent(table -> tables.put(name, table));
        }
    }

    private void addIndex(String schema, String table, String name, String sql) throws SQLException {
        add(Kind.OBJECTS, schema, table, name, "i");
        if (sql.startsWith("CREATE UNIQUE") && Indexes.mayBeConstraint(sql)) {
            Cursor words = new Cursor(sql);
            words.until("(");
            add(Kind.CONSTRAINTS, schema, table, name, "UNIQUE", null);
            for (Cursor term : words.group().items()) {
                addKeys(table, name, term.sees("(") ? List.of() : List.of(term.word()), "key");
            }
        }
    }

    private void addConstraint(String owner, CreateTable table, Constraint constraint) {
        String schema = schemas.get(owner);
        String name = lower(constraint.name());
        if (constraint.isForeignKey()) {
            String parent = lower(constraint.parent());
            List<String> referenced = constraint.parentColumns();
            CreateTable keyed = referenced.isEmpty() ? tables.get(parent) : null;
            add(Kind.CONSTRAINTS, schema, owner, name, "FOREIGN KEY", parent);
            addKeys(owner, name, table.columnsOf(constraint), "child");
            addKeys(parent, name, keyed == null ? referenced : names(keyed.primaryKey()), "parent");
        } else if (constraint.kind().matches("PRIMARY|UNIQUE")) {
            add(Kind.OBJECTS, schema, owner, name, "i");
            add(Kind.CONSTRAINTS, schema, owner, name, constraint.kind().replace("PRIMARY", "PRIMARY KEY"), null);
            addKeys(owner, name, table.columnsOf(constraint), "key");
        } else if (constraint.kind().equals("CHECK") && !constraint.isTypeLimit()) {
            add(Kind.CONSTRAINTS, schema, owner, name, "CHECK", null);
            addKeys(
                    owner,
                    name,
                    names(table.columns()).stream().filter(constraint::covers).toList(),
                    "check");
        }
    }

    private void addKeys(String table, String constraint, List<String> columns, String role) {
        columns.forEach(column -> add(Kind.KEYS, schemas.get(table), table, constraint, lower(column), role));
    }

    private void addColumn(String table, String name, String declared, String isNullable) {
        Optional<Column> column = Optional.ofNullable(tables.get(table)).flatMap(known -> known.findColumn(name));
        DataType type = DataType.ofColumn(
                name, DataType.of(declared), column.map(Column::sql).orElse(""));
        String plain = type.is(DataType.Kind.JSON) ? "jsonb" : lower(type.size().name());
        List<String> typeNames = column.flatMap(Enums::typeOf)
                .map(enumName -> List.of("USER-DEFINED", lower(enumName)))
                .orElse(TYPES.getOrDefault(type.size().name(), List.of(plain, plain)));
        if (column.map(DataType::ofStored).orElse(type).time().holds() == TimeKind.Holds.INSTANT
                && column.isPresent()) {
            typeNames = List.of(plain + " with time zone", plain + "tz");
        }
        long length = type.is(DataType.Kind.TEXT) ? type.size().precision() : 0;
        add(
                Kind.COLUMNS,
                schemas.get(table),
                table,
                lower(name),
                isNullable,
                typeNames.get(0),
                typeNames.get(1),
                length > 0 ? length : null);
    }

    private static List<String> names(List<Column> columns) {
        return columns.stream().map(Column::name).toList();
    }

    private static String lower(String name) {
        return name.toLowerCase(Locale.ROOT);
    }
}
