package io.lightraft.jdbc.postgres;

import static io.lightraft.jdbc.text.SqlNames.quote;

import io.lightraft.jdbc.keys.RebuildScript;
import io.lightraft.jdbc.postgres.Cursor.Name;
import io.lightraft.jdbc.text.CreateTable;
import io.lightraft.jdbc.text.SqlNames;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Creates and renames indexes. What only makes PostgreSQL faster is left out. */
final class Indexes {

    /** Tells it from an index that stands for a unique constraint, as those of Hibernate, Liquibase and imports do. */
    private static final String NO_CONSTRAINT = " /* no constraint */";

    /** How the baselines of earlier releases spell every unique index, also one that was a constraint in the source. */
    private static final Pattern IN_OLD_BASELINE =
            Pattern.compile("(?m)^CREATE UNIQUE INDEX \"[^\"]+\" ON \"[^\"]+\"\\(\"");

    private final Tables tables;
    private final Schema schema;

    Indexes(Tables tables) {
        this.tables = tables;
        schema = tables.schema;
    }

    static boolean standsForConstraint(String createIndex) {
        return createIndex.contains(Compatibility.UNIQUE_CONSTRAINT)
                || IN_OLD_BASELINE.matcher(createIndex).find();
    }

    /** @param words what follows CREATE INDEX */
    void create(Cursor words, boolean isUnique, boolean isConstraint) throws SQLException {
        boolean concurrently = words.accept("CONCURRENTLY") && schema.isAutoCommitting();
        boolean ifMissing = words.accept("IF NOT EXISTS");
        String given = words.sees("ON") ? "" : words.name();
        words.expect("ON");
        words.accept("ONLY");
        Name target = words.qualifiedName();
        String name = target.name();
        if (tables.exists(target, false) && ifMissing) {
            checkSameSchema(given, name);
        }
        Optional<CreateTable> temporary = schema.findTemporaryTable(name);
        CreateTable table = temporary.isPresent() ? temporary.get() : schema.table(name);
        boolean isOrdered = !words.accept("USING") || words.word().matches("(?i)btree|hash|brin");
        List<String> terms = new ArrayList<>();
        List<String> columns = new ArrayList<>();
        for (Cursor item : words.group().items()) {
            String term = term(item);
            columns.add(term.startsWith("(") ? "expr" : new Cursor(term).word());
            // A search index would have no use, but a later migration may drop it.
            terms.add(
                    isOrdered
                            ? (isUnique ? tables.uniquelyIndexed(term, table) : tables.indexed(term, table)).sql()
                            : "(0 + 0)");
        }
        skipOptions(words, columns);
        String condition =
                words.accept("WHERE") ? tables.indexed(words.rest(), table).sql() : "";
        words.expectEnd();
        if (!isOrdered) {
            condition = "0";
        }
        String index =
                given.isEmpty() ? ObjectNames.unused(name, String.join("_", columns), "idx", schema::has) : given;
        String create = isUnique ? "CREATE UNIQUE INDEX " : "CREATE INDEX ";
        String marked = quote(index) + (isConstraint ? "" : NO_CONSTRAINT);
        String definition = (ifMissing ? "IF NOT EXISTS " : "") + marked
                + " ON " + quote(name) + " (" + String.join(", ", terms) + ")"
                + (condition.isEmpty() ? "" : " WHERE " + condition);
        if (!concurrently || !tryToRun(create + "CONCURRENTLY " + definition)) {
            schema.runTyped(create + definition);
        }
    }

    /** In PostgreSQL, an index of another schema is not in the way. */
    private void checkSameSchema(String index, String table) throws SQLException {
        for (String owner : tableOf(index)) {
            Optional<String> actual = schemaOf(owner);
            Optional<String> wanted = schemaOf(table);
            if (actual.isPresent() && wanted.isPresent() && !actual.equals(wanted)) {
                throw new Refusal(
                        "A second index named " + index,
                        "Lightraft has no schemas, and " + owner + " has such an index. Choose another name.");
            }
        }
    }

    private Optional<String> schemaOf(String table) throws SQLException {
        return schema.definition("table", table)
                .flatMap(SearchPath::schemaOf)
                .map(name -> name.replace("default", "public"));
    }

    private List<String> tableOf(String index) throws SQLException {
        return schema.names(
                "SELECT tbl_name FROM sqlite_schema WHERE type = 'index' AND name = ? COLLATE NOCASE", index);
    }

    boolean isOn(String index, String table) throws SQLException {
        return tableOf(index).stream().anyMatch(owner -> SqlNames.same(owner, table));
    }

    /** Whether ALTER TABLE … DROP CONSTRAINT can mean this index. */
    boolean isConstraint(String index, String table) throws SQLException {
        return isOn(index, table)
                && schema.definition("index", index)
                        .filter(Indexes::mayBeConstraint)
                        .isPresent();
    }

    static boolean mayBeConstraint(String definition) {
        return !definition.contains(NO_CONSTRAINT);
    }

    /** Fails if a foreign key needs the index. */
    void drop(String index) throws SQLException {
        boolean isUnique = schema.definition("index", index).orElse("").startsWith("CREATE UNIQUE");
        List<String> owners = isUnique ? tableOf(index) : List.of();
        schema.run("DROP INDEX " + quote(index));
        schema.runAll(owners.stream().map(RebuildScript::checkReferencesTo).toList());
    }

    /** Returns false if the node doesn't know the statement, or refuses it for this table or connection. */
    private boolean tryToRun(String sql) throws SQLException {
        try {
            schema.runTyped(sql);
            return true;
        } catch (SQLSyntaxErrorException e) {
            return false;
        }
    }

    /** Drops the operator class and the place of NULL. */
    private static String term(Cursor item) {
        String term = item.until("ASC", "DESC", "NULLS").replaceFirst("(?i)(?<!\\s)\\s++[\\w.]+_ops$", "");
        return item.accept("DESC") ? term + " DESC" : term;
    }

    private static void skipOptions(Cursor words, List<String> columns) throws SQLException {
        if (words.accept("INCLUDE")) {
            columns.addAll(words.group().words());
        }
        words.accept("NULLS DISTINCT");
        if (words.accept("WITH")) {
            words.group();
        }
        if (words.accept("TABLESPACE")) {
            words.word();
        }
    }

    /** In PostgreSQL a key is an index too. */
    void rename(String name, String newName, boolean ifExists) throws SQLException {
        Optional<String> definition = schema.definition("index", name);
        List<String> owners = schema.tablesWith("CONSTRAINT " + quote(name));
        if (definition.isPresent()) {
            Cursor words = new Cursor(definition.get());
            String kind = words.until("INDEX");
            words.until("ON");
            String comment = definition.get().contains(NO_CONSTRAINT) ? NO_CONSTRAINT : "";
            schema.run(kind + " INDEX " + quote(newName) + comment + " " + words.rest());
            schema.run("DROP INDEX " + quote(name));
        } else if (!owners.isEmpty()) {
            new AlterTable(tables, owners.get(0))
                    .run(new Cursor("RENAME CONSTRAINT " + quote(name) + " TO " + quote(newName)));
        } else if (!ifExists) {
            throw Schema.invalid("no such index: " + name);
        }
    }
}
