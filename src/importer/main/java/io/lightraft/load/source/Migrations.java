package io.lightraft.load.source;

import static io.lightraft.sql.text.Token.literal;
import static io.lightraft.sql.text.Token.quoted;

import io.lightraft.jdbc.postgres.Compatibility;
import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Lets an application's migration tool go on from the copied schema. */
final class Migrations {

    private static final String FLYWAY = "flyway_schema_history";
    private static final String LIQUIBASE = "databasechangelog";

    /** The tools create these themselves. */
    private static final Pattern NOT_IN_BASELINE =
            Pattern.compile("(?i)" + FLYWAY + "|" + LIQUIBASE + "(lock)?|sqlite_.*");

    /** Liquibase skips the file where its first table exists. To other tools, these are comments. */
    private static final String HEADER = """
            --liquibase formatted sql
            --changeset lightraft:baseline splitStatements:false
            --preconditions onFail:MARK_RAN
            --precondition-sql-check expectedResult:0 SELECT count(*) FROM pragma_table_info(%s)
            """;

    private final Connection copy;
    private final Collection<SourceTable> tables;

    Migrations(Connection copy, Collection<SourceTable> tables) {
        this.copy = copy;
        this.tables = tables;
    }

    private boolean has(String table, String column) {
        return tables.stream()
                .filter(candidate -> candidate.name().equalsIgnoreCase(table))
                .flatMap(found -> found.columns().stream())
                .anyMatch(candidate -> candidate.name().equalsIgnoreCase(column));
    }

    /** A checksum covers the properties that a changelog has for each product. Liquibase fills in those that are NULL. */
    void clearChecksums(Report report) throws SQLException {
        if (has(LIQUIBASE, "md5sum")) {
            SqliteConnections.execute(copy, "UPDATE " + LIQUIBASE + " SET md5sum = NULL");
            report.remark(LIQUIBASE + ".md5sum", "cleared, for Liquibase to compute again when it starts");
        }
    }

    /** Returns the migration that creates the copied schema without its rows. Sequences start at 1. */
    Baseline baseline(Set<String> sequences) throws SQLException {
        List<SchemaObject> objects = SchemaReader.of(copy).objects().stream()
                .filter(object -> !NOT_IN_BASELINE.matcher(object.table()).matches()
                        && !object.sql().isEmpty())
                .toList();
        StringBuilder sql = new StringBuilder(
                HEADER.formatted(literal(objects.isEmpty() ? "" : objects.get(0).table())));
        for (SchemaObject object : objects) {
            // An imported index may stand for a constraint, which a later migration drops as such.
            String definition =
                    object.sql().replaceFirst("^CREATE UNIQUE ", "$0" + Compatibility.UNIQUE_CONSTRAINT + " ");
            sql.append('\n').append(definition).append(";\n");
            if (sequences.contains(object.name())) {
                sql.append("INSERT INTO ").append(quoted(object.name())).append(" VALUES(1);\n");
            }
        }
        return new Baseline("B" + flywayVersion().orElse("1") + "__baseline.sql", sql.toString());
    }

    private Optional<String> flywayVersion() throws SQLException {
        if (!has(FLYWAY, "version")) {
            return Optional.empty();
        }
        String query = "SELECT version FROM " + FLYWAY + " WHERE success AND version NOT NULL";
        return Queries.list(copy, query, row -> row.getString(1)).stream()
                .filter(version -> version.matches("\\d++(\\.\\d++)*+"))
                .max((one, other) -> Arrays.compare(parts(one), parts(other)));
    }

    private static BigInteger[] parts(String version) {
        return Arrays.stream(version.split("\\.")).map(BigInteger::new).toArray(BigInteger[]::new);
    }
}
