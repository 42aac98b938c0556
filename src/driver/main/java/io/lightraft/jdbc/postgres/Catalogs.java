package io.lightraft.jdbc.postgres;

import static io.lightraft.jdbc.keys.RebuildScript.literal;
import static io.lightraft.jdbc.text.SqlNames.quote;
import static java.util.Map.entry;

import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.SyntaxTree;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * PostgreSQL's catalogs, as far as the preconditions of migrations ask them whether something exists. They have only the
 * columns whose values are known, so that a query for any other fails.
 */
final class Catalogs {

    private static final Pattern MENTION = Pattern.compile("(?i)\\bpg_|information_schema");

    private static final String OBJECTS = """
            objects_(name, owner, sql, schema, kind) AS (
              SELECT lower(o.name), lower(o.tbl_name), o.sql,
                coalesce(nullif(lower(regexp_replace(regexp_substr(t.sql, %s), %1$s, '$1$2')), 'default'), 'public'),
                CASE (SELECT name FROM pragma_table_info(o.name)) WHEN 'next_val' THEN 'S' WHEN 'enum_label' THEN 'e'
                  ELSE replace(substr(o.type, 1, 1), 't', 'r') END
              FROM sqlite_schema o JOIN sqlite_schema t ON t.name = o.tbl_name AND t.type <> 'trigger'
              WHERE o.type <> 'trigger' AND o.name NOT GLOB 'sqlite_*'),
            constraints_(name, owner, schema, kind) AS (
              SELECT lower(c.value ->> 0), o.name, o.schema, upper(c.value ->> 1) FROM objects_ o, json_each('[' ||
                regexp_replace(o.sql, '(?is).*?\\bCONSTRAINT\\s+"?(\\w+)"?\\s+(PRIMARY|UNIQUE|CHECK|FOREIGN|REFERENCES)\\b|.+',
                  '["$1","$2"],') || '["",""]]') c
              WHERE o.kind = 'r' AND c.value ->> 0 <> ''),
            relations_(name, owner, schema, kind) AS (
              SELECT name, owner, schema, kind FROM objects_ WHERE kind <> 'e'
              UNION ALL SELECT name, owner, schema, 'i' FROM constraints_ WHERE kind IN ('PRIMARY', 'UNIQUE'))\
            """.formatted(literal(SearchPath.RECORD));

    /** By their names: what follows in a WITH clause. Extensions are ignored, so there are none. */
    private static final Map<String, String> QUERIES = Map.ofEntries(
            entry("pg_available_extensions", "(name, installed_version) AS (SELECT '', '' WHERE 0)"),
            entry("pg_extension", "(extname) AS (SELECT '' WHERE 0)"),
            entry("pg_class", "(relname, relkind) AS (SELECT name, kind FROM relations_)"),
            entry("pg_type", "(typname) AS (SELECT name FROM objects_ WHERE kind IN ('e', 'r', 'v'))"),
            entry("pg_constraint", "(conname) AS (SELECT name FROM constraints_)"),
            entry("pg_tables", "(schemaname, tablename) AS (SELECT schema, name FROM objects_ WHERE kind = 'r')"),
            entry("pg_views", "(schemaname, viewname) AS (SELECT schema, name FROM objects_ WHERE kind = 'v')"),
            entry("pg_sequences", "(schemaname, sequencename) AS (SELECT schema, name FROM objects_ WHERE kind = 'S')"),
            entry(
                    "pg_indexes",
                    "(schemaname, tablename, indexname) AS (SELECT schema, owner, name FROM relations_ WHERE kind = 'i')"),
            entry("tables", """
                    (table_schema, table_name, table_type) AS (SELECT schema, name, iif(kind = 'r', 'BASE TABLE', 'VIEW')
                    FROM objects_ WHERE kind IN ('r', 'v'))"""),
            entry("columns", """
                    (table_schema, table_name, column_name, is_nullable) AS (SELECT o.schema, o.name, lower(c.name),
                    iif(c."notnull", 'NO', 'YES') FROM objects_ o, pragma_table_xinfo(o.name) c WHERE kind IN ('r', 'v'))"""),
            entry("table_constraints", """
                    (table_schema, table_name, constraint_name, constraint_type) AS (SELECT schema, owner, name,
                    CASE WHEN kind IN ('UNIQUE', 'CHECK') THEN kind WHEN kind = 'PRIMARY' THEN 'PRIMARY KEY'
                    ELSE 'FOREIGN KEY' END FROM constraints_)"""));

    private Catalogs() {}

    /** Translates a statement. A query gets a WITH clause that defines the catalogs which it reads. */
    static String around(String sql, Statements.Queries translation) throws SQLException {
        Optional<SyntaxTree> tree =
                MENTION.matcher(sql).find() ? SyntaxTree.parse(sql, Dialect.POSTGRESQL) : Optional.empty();
        if (tree.isEmpty() || !(tree.get().root() instanceof Syntax.Query query)) {
            return translation.rewrite(sql);
        }
        Names names = new Names(tree.get(), table -> List.of());
        Rewriter output = new Rewriter(tree.get(), names);
        Set<String> definitions = new TreeSet<>();
        for (Syntax.Table table : names.tables()) {
            String name = table.name().text().toLowerCase(Locale.ROOT);
            boolean isCatalog =
                    name.startsWith("pg_") || table.name().qualifier().equalsIgnoreCase("information_schema");
            if (isCatalog && QUERIES.containsKey(name)) {
                definitions.add("catalog_" + name + QUERIES.get(name));
                output.replace(
                        table,
                        "catalog_" + name + " AS "
                                + quote(table.alias().orElse(table.name()).text()));
            }
        }
        if (definitions.isEmpty()) {
            return translation.rewrite(sql);
        }
        for (Expression value : query.all(Expression.class)) {
            if (Names.label(value).equalsIgnoreCase("current_schema")) {
                output.replace(value, "'public'");
            }
        }
        return "WITH " + OBJECTS + ", " + String.join(", ", definitions) + " SELECT * FROM ("
                + translation.rewrite(output.sql(query)) + ")";
    }
}
