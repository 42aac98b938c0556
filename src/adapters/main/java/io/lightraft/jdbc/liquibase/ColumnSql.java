package io.lightraft.jdbc.liquibase;

import io.lightraft.jdbc.keys.RebuildScript;
import io.lightraft.jdbc.text.ColumnDefaults;
import java.math.BigInteger;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import liquibase.Scope;
import liquibase.database.Database;
import liquibase.datatype.DataTypeFactory;
import liquibase.datatype.LiquibaseDataType;
import liquibase.datatype.core.CurrencyType;
import liquibase.datatype.core.DateTimeType;
import liquibase.datatype.core.UUIDType;
import liquibase.statement.DatabaseFunction;
import org.jspecify.annotations.Nullable;

/** Writes the parts of a column's definition as SQLite accepts them. */
final class ColumnSql {

    private static final Pattern UNDEFINED_PROPERTY = Pattern.compile("\\$\\{(?<name>\\w+)}");
    private static final Pattern QUALIFIED_REFERENCE =
            Pattern.compile("(?i)(\\bREFERENCES\\s+)(?:\\w+\\.|\"[^\"]+\"\\.)++");

    private static final String GENERATED = "GENERATED ";

    private ColumnSql() {}

    static String type(@Nullable String type, Database database) {
        return type == null ? "" : type(DataTypeFactory.getInstance().fromDescription(type, database), database);
    }

    /** Liquibase would make timestamps and UUIDs plain TEXT, and nothing could tell them from strings. */
    static String type(LiquibaseDataType type, Database database) {
        if (type instanceof DateTimeType) {
            return "TIMESTAMP";
        } else if (type instanceof UUIDType) {
            return "UUID TEXT"; // the second word keeps SQLite from converting digits to a number
        } else if (type instanceof CurrencyType && database instanceof LightraftDatabase own && own.isPostgresql()) {
            return "DECIMAL"; // as for PostgreSQL. SQLite's REAL would have single precision
        }
        return withoutUndefinedProperty(type.toDatabaseDataType(database).toString());
    }

    /** Drops the schema from {@code REFERENCES public.team(id)}. */
    static String withoutReferencedSchema(String constraint) {
        return QUALIFIED_REFERENCE.matcher(constraint).replaceFirst("$1");
    }

    /**
     * Changelogs often define types as properties for a few databases only. SQLite takes any name as a type, and finds
     * what it needs in {@code clobType}, {@code blobType} or {@code floatType}.
     */
    private static String withoutUndefinedProperty(String type) {
        Matcher property = UNDEFINED_PROPERTY.matcher(type);
        if (!property.matches()) {
            return type;
        }
        String name = property.group("name");
        Scope.getCurrentScope()
                .getLog(ColumnSql.class)
                .warning(
                        "The property " + name + " has no value for dbms=\"sqlite\", so its name is used as the type.");
        return name;
    }

    static String defaultClause(Object value, @Nullable String type, Database database) {
        DataTypeFactory types = DataTypeFactory.getInstance();
        if (value instanceof DatabaseFunction function) {
            String sql = database.generateDatabaseFunctionValue(function);
            if ("date".equalsIgnoreCase(type) && LightraftDatabase.FUNCTIONS.isNow(sql)) {
                return "DEFAULT " + ColumnDefaults.TODAY;
            }
            boolean isClause = sql.regionMatches(true, 0, GENERATED, 0, GENERATED.length());
            return isClause ? sql : "DEFAULT (" + sql + ")";
        }
        LiquibaseDataType dataType =
                type == null ? types.fromObject(value, database) : types.fromDescription(type, database);
        return "DEFAULT " + dataType.objectToSql(value, database);
    }

    /** Returns the statements that make a table's generated ids at least {@code first}. */
    static List<String> startWith(String table, @Nullable BigInteger first) {
        if (first == null) {
            return List.of();
        }
        String name = RebuildScript.literal(table);
        String row = "name = " + name + " COLLATE NOCASE";
        return List.of(
                "INSERT INTO sqlite_sequence SELECT " + name
                        + ", 0 WHERE NOT EXISTS (SELECT 1 FROM sqlite_sequence WHERE " + row + ")",
                "UPDATE sqlite_sequence SET seq = max(seq, " + first + " - 1) WHERE " + row);
    }
}
