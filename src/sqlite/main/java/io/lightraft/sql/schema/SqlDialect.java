package io.lightraft.sql.schema;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The SQL that a database's application speaks. The definitions of its tables tell, so a dump, a backup and the data of
 * earlier releases all keep their dialect. No log entry depends on it.
 */
public enum SqlDialect {
    SQLITE("sqlite"),
    POSTGRESQL("postgresql-15");

    /** Follows the name of a table that was imported from another database server. */
    public static final String IMPORT_MARK = "/* for postgresql-15 */";

    /** The driver's comment with the schema, the importer's mark, or a column's limit, as earlier imports have only that. */
    private static final Pattern MARKS =
            Pattern.compile("^CREATE TABLE \"(?:[^\"]|\"\")*+\" /\\* (?:in schema |for postgresql-15 )"
                    + "| CONSTRAINT \"[^\"]+ fits [A-Z\\d][^\"]*\" CHECK");

    private final String option;

    SqlDialect(String option) {
        this.option = option;
    }

    /**
     * Returns the dialect of a database, or empty if it has no tables. One table for PostgreSQL decides, since sequences
     * and full-text tables have no mark.
     */
    public static Optional<SqlDialect> ofTables(List<String> definitions) {
        if (definitions.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(definitions.stream().anyMatch(MARKS.asPredicate()) ? POSTGRESQL : SQLITE);
    }

    public static Optional<SqlDialect> named(String name) {
        return Arrays.stream(values())
                .filter(dialect -> dialect.option.equalsIgnoreCase(name))
                .findFirst();
    }

    /** Returns the value of the driver's {@code compatibility}. */
    @Override
    public String toString() {
        return option;
    }
}
