package io.lightraft.jdbc.postgres;

import static io.lightraft.jdbc.postgres.SchemaRows.Kind.COLUMNS;
import static io.lightraft.jdbc.postgres.SchemaRows.Kind.CONSTRAINTS;
import static io.lightraft.jdbc.postgres.SchemaRows.Kind.KEYS;
import static io.lightraft.jdbc.postgres.SchemaRows.Kind.LABELS;
import static io.lightraft.jdbc.postgres.SchemaRows.Kind.OBJECTS;
import static io.lightraft.jdbc.text.SqlNames.literal;
import static io.lightraft.jdbc.text.SqlNames.quote;
import static java.util.Map.entry;

import io.lightraft.jdbc.keys.TableKeys;
import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Cast;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.ParsedSql;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;

/**
 * A query on PostgreSQL's catalogs, as the preconditions of migrations have them. The catalogs have only the columns whose
 * values are known, so that a query for any other fails. An object's name serves as its oid.
 */
final class Catalogs {

    /** A catalog as a query on the rows of one kind. */
    private record Catalog(SchemaRows.Kind rows, String columns, String condition) {

        Catalog(SchemaRows.Kind rows, String columns) {
            this(rows, columns, "TRUE");
        }

        String sql() {
            return "(SELECT DISTINCT " + columns + " FROM " + rows.table + " WHERE " + condition + ")";
        }
    }

    private static final String IS_RELATION = "kind IN ('r', 'v', 'S', 'i')";
    private static final String IS_TYPE = "kind IN ('e', 'r', 'v')";
    private static final String OF_CONSTRAINT =
            "schema AS constraint_schema, schema AS table_schema, name AS constraint_name, ";

    private static final Map<String, Catalog> PG_CATALOG = Map.ofEntries(
            entry("pg_available_extensions", new Catalog(OBJECTS, "name, name AS installed_version", "FALSE")),
            entry("pg_extension", new Catalog(OBJECTS, "name AS extname", "FALSE")),
            entry("pg_namespace", new Catalog(OBJECTS, "schema AS oid, schema AS nspname")),
            entry(
                    "pg_class",
                    new Catalog(
                            OBJECTS,
                            "name AS oid, name AS relname, schema AS relnamespace, kind AS relkind",
                            IS_RELATION)),
            entry(
                    "pg_type",
                    new Catalog(
                            OBJECTS,
                            "name AS oid, name AS typname, schema AS typnamespace, iif(kind = 'e', 'e', 'c') AS typtype",
                            IS_TYPE)),
            entry("pg_enum", new Catalog(LABELS, "type AS enumtypid, label COLLATE \"BINARY\" AS enumlabel")),
            entry("pg_attribute", new Catalog(COLUMNS, "owner AS attrelid, name AS attname, FALSE AS attisdropped")),
            entry(
                    "pg_constraint",
                    new Catalog(
                            CONSTRAINTS,
                            "name AS conname, owner AS conrelid, parent AS confrelid, schema AS connamespace,"
                                    + " lower(substr(type, 1, 1)) AS contype")),
            entry("pg_tables", new Catalog(OBJECTS, "schema AS schemaname, name AS tablename", "kind = 'r'")),
            entry("pg_views", new Catalog(OBJECTS, "schema AS schemaname, name AS viewname", "kind = 'v'")),
            entry("pg_sequences", new Catalog(OBJECTS, "schema AS schemaname, name AS sequencename", "kind = 'S'")),
            entry(
                    "pg_indexes",
                    new Catalog(OBJECTS, "schema AS schemaname, owner AS tablename, name AS indexname", "kind = 'i'")));

    private static final Map<String, Catalog> INFORMATION_SCHEMA = Map.of(
            "schemata",
            new Catalog(OBJECTS, "schema AS schema_name"),
            "tables",
            new Catalog(
                    OBJECTS,
                    "schema AS table_schema, name AS table_name, iif(kind = 'r', 'BASE TABLE', 'VIEW') AS table_type",
                    "kind IN ('r', 'v')"),
            "views",
            new Catalog(OBJECTS, "schema AS table_schema, name AS table_name", "kind = 'v'"),
            "sequences",
            new Catalog(OBJECTS, "schema AS sequence_schema, name AS sequence_name", "kind = 'S'"),
            "columns",
            new Catalog(
                    COLUMNS,
                    "schema AS table_schema, owner AS table_name, name AS column_name, is_nullable, data_type, udt_name,"
                            + " CAST(length AS INTEGER) AS character_maximum_length"),
            "table_constraints",
            new Catalog(CONSTRAINTS, OF_CONSTRAINT + "owner AS table_name, type AS constraint_type"),
            "key_column_usage",
            new Catalog(KEYS, OF_CONSTRAINT + "owner AS table_name, column_name", "role IN ('key', 'child')"),
            "constraint_column_usage",
            new Catalog(KEYS, OF_CONSTRAINT + "owner AS table_name, column_name", "role <> 'child'"));

    private final SearchPath path;
    private final Rewriter out;
    private final Set<SchemaRows.Kind> needed = EnumSet.noneOf(SchemaRows.Kind.class);
    private final String query;

    private Catalogs(SyntaxTree tree, SearchPath path) throws SQLException {
        this.path = path;
        Names names = new Names(tree, table -> List.of());
        out = new Rewriter(tree, names);
        for (Syntax.Table table : names.tables()) {
            replace(table);
        }
        for (Expression value : tree.all(Expression.class)) {
            boolean isLookup = value instanceof Call call && call.function().startsWith("TO_REG");
            if (isLookup || !needed.isEmpty()) {
                replace(value);
            }
        }
        query = out.sql(tree.root());
    }

    /** Returns empty unless the statement is a query that reads a catalog. */
    static Optional<Catalogs> readBy(ParsedSql sql, SearchPath path) throws SQLException {
        Optional<SyntaxTree> tree =
                sql.mayReadCatalogs() ? SyntaxTree.parse(sql.text(), Dialect.POSTGRESQL) : Optional.empty();
        return tree.isPresent() && tree.get().root() instanceof Syntax.Query
                ? Optional.of(new Catalogs(tree.get(), path)).filter(found -> !found.needed.isEmpty())
                : Optional.empty();
    }

    private void replace(Syntax.Table table) throws SQLException {
        boolean isStandard = table.name().qualifier().equalsIgnoreCase("information_schema");
        Catalog catalog = (isStandard ? INFORMATION_SCHEMA : PG_CATALOG)
                .get(table.name().text().toLowerCase(Locale.ROOT));
        if (catalog != null) {
            needed.add(catalog.rows);
            out.replace(
                    table,
                    catalog.sql() + " AS "
                            + quote(table.alias().orElse(table.name()).text()));
        }
    }

    private void replace(Expression value) throws SQLException {
        if ((value instanceof Call || value instanceof Reference)
                && Names.label(value).equalsIgnoreCase("current_schema")) {
            out.replace(value, literal(path.current()));
        } else if (value instanceof Cast cast) {
            lookUp(cast, cast.type().toUpperCase(Locale.ROOT), cast.value());
        } else if (value instanceof Call call
                && call.function().startsWith("TO_")
                && call.arguments().size() == 1) {
            lookUp(
                    call,
                    call.function().substring("TO_".length()),
                    call.arguments().get(0));
        }
    }

    /** Replaces {@code 'public.t'::regclass} and its kin by the oid, which is NULL if there is no such object. */
    private void lookUp(Expression whole, String type, Expression value) throws SQLException {
        if (!(value instanceof Literal text) || !type.matches("REGCLASS|REGTYPE|REGNAMESPACE")) {
            return;
        }
        needed.add(OBJECTS);
        Cursor.Name name = new Cursor(text.value()).qualifiedName();
        String condition = (type.equals("REGCLASS") ? IS_RELATION : IS_TYPE) + " AND name = " + literal(name.name())
                + (name.schema().isEmpty() ? "" : " AND schema = " + literal(name.schema()));
        out.replace(
                whole,
                type.equals("REGNAMESPACE") ? literal(name.name()) : new Catalog(OBJECTS, "name", condition).sql());
    }

    /** Returns the query, still in PostgreSQL's SQL, on tables that {@link #around} defines. */
    String query() {
        return query;
    }

    /** Puts the schema's present objects in front of the translated query. */
    String around(String translated, TableKeys.Query lookups) throws SQLException {
        SchemaRows rows = new SchemaRows(lookups, path);
        StringJoiner with = new StringJoiner(", ", "WITH ", " SELECT * FROM (" + translated + ")");
        for (SchemaRows.Kind kind : needed) {
            with.add(rows.definition(kind));
        }
        return with.toString();
    }
}
