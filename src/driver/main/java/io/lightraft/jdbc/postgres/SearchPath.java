package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.Cursor.Name;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides whether a name may mean the one object that has it. All schemas share one set of names, so a comment in each
 * definition records the schema in which it was created.
 *
 * <p>The default schema is {@code public}, and may have a second name. A table that was imported, or created without the
 * option, is in it too. Hibernate and Liquibase drop the schema from a name, so a name without a schema or a path finds
 * any object that must exist. With IF EXISTS or OR REPLACE a statement is right also if it means another object, so it
 * is believed only if the schemas are the same.
 *
 * @param schemas in lower case; empty unless the connection has set a path
 * @param alias another name of the default schema, or ""
 */
record SearchPath(List<String> schemas, String alias) {

    static final String PUBLIC = "public";
    private static final String DEFAULT = "default";
    private static final String SEPARATOR = ", ";

    /** The second form is that of earlier releases, which recorded only other schemas than the default. */
    private static final Pattern RECORDED =
            Pattern.compile("^CREATE \\w+ \"[^\"]*\" /\\* in schema (.*?) \\*/|CONSTRAINT \"in schema ([^\"]*)\"");

    /** Returns the schema of a table or view; empty if it was imported, or created without the option. */
    static Optional<String> schemaOf(String definition) {
        return recordedIn(definition).map(path -> path.split(SEPARATOR, -1)[0]);
    }

    /** Returns the path under which an object was created. PostgreSQL takes the first schema of it that exists. */
    private static Optional<String> recordedIn(String definition) {
        Matcher found = RECORDED.matcher(definition);
        return found.find()
                ? Optional.of(found.group(found.group(1) == null ? 2 : 1).toLowerCase(Locale.ROOT))
                : Optional.empty();
    }

    /** Returns the name of the schema in which objects are created. */
    String current() {
        return schemas.isEmpty() || schemas.get(0).equals(PUBLIC) ? defaultName() : schemas.get(0);
    }

    /** Returns the name by which the program knows the schema of a table or view. */
    String schemaNameOf(String definition) {
        return schemaOf(definition).filter(name -> !name.equals(DEFAULT)).orElse(defaultName());
    }

    private String defaultName() {
        return alias.isEmpty() ? PUBLIC : alias;
    }

    /** Returns what follows the name in a definition that replaces this one. */
    static String commentOf(String definition) {
        return recordedIn(definition).map(SearchPath::comment).orElse(" ");
    }

    /** Returns what follows the name in a new object's definition. */
    String commentFor(Name created) {
        String path = schemas.isEmpty() || schemas.get(0).equals(PUBLIC) ? DEFAULT : String.join(SEPARATOR, schemas);
        return comment(created.schema().isEmpty() ? path : created.schema());
    }

    private static String comment(String schema) {
        return " /* in schema " + schema.replace("*/", "") + " */ ";
    }

    /** Returns the name of the enum without labels that records a CREATE SCHEMA. */
    static String recordOf(String schema) {
        return "schema " + schema.toLowerCase(Locale.ROOT);
    }

    /** Leaves out the schemas before the default one that were never created or used, as PostgreSQL does. */
    SearchPath withoutMissing(Schema schema) throws SQLException {
        int first = 0;
        while (first < schemas.indexOf(PUBLIC)
                && !schemas.get(first).equals(alias)
                && !schema.has(recordOf(schemas.get(first)))
                && schema.tablesWith("/* in schema " + schemas.get(first) + " */")
                        .isEmpty()
                && schema.tablesWith("/* in schema " + schemas.get(first) + ",").isEmpty()) {
            first++;
        }
        return new SearchPath(schemas.subList(first, schemas.size()), alias);
    }

    /** Returns the path for an object that is created, which only the first schema can have already. */
    SearchPath first() {
        return schemas.size() > 1 ? new SearchPath(schemas.subList(0, 1), alias) : this;
    }

    /** Refuses a name that may not mean the object with this definition. */
    void check(Name name, String definition, boolean isConditional) throws SQLException {
        if (!finds(name.schema().toLowerCase(Locale.ROOT), definition, isConditional)) {
            throw new Refusal(
                    "Looking for " + (name.schema().isEmpty() ? "" : name.schema() + ".") + name.name()
                            + " in another schema",
                    "Lightraft has no schemas, and " + name.name() + " was created in the schema "
                            + schemaOf(definition).orElse(DEFAULT).replace(DEFAULT, PUBLIC)
                            + ". Name that schema, or choose another name. If you mean the default schema, give its name as"
                            + " the URL's currentSchema.");
        }
    }

    private boolean finds(String written, String definition, boolean isConditional) {
        boolean usesDefault = written.isEmpty() && schemas.isEmpty();
        List<String> searched = written.isEmpty() ? schemas : List.of(written);
        boolean searchesDefault = usesDefault || searched.contains(PUBLIC) || searched.contains(alias);
        String actual = schemaOf(definition).orElse("");
        if (actual.isEmpty()) { // earlier releases recorded only a table's schema, and only one that was written
            return searchesDefault || written.isEmpty() || !isPlainTable(definition);
        } else if (actual.equals(DEFAULT)) {
            return searchesDefault;
        }
        List<String> possible = isConditional
                ? List.of(actual)
                : List.of(recordedIn(definition).orElseThrow().split(SEPARATOR, -1));
        return usesDefault
                ? !isConditional || actual.equals(PUBLIC) || actual.equals(alias)
                : possible.stream().anyMatch(searched::contains);
    }

    private static boolean isPlainTable(String definition) {
        return definition.startsWith("CREATE TABLE") && !definition.contains("(next_val ");
    }
}
