package io.lightraft.jdbc.liquibase;

import io.lightraft.jdbc.Driver;
import io.lightraft.jdbc.postgres.Compatibility;
import io.lightraft.jdbc.text.ColumnDefaults;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import liquibase.database.Database;
import liquibase.database.DatabaseConnection;
import liquibase.database.core.SQLiteDatabase;
import liquibase.database.jvm.JdbcConnection;
import liquibase.exception.DatabaseException;
import liquibase.exception.UnexpectedLiquibaseException;
import liquibase.statement.DatabaseFunction;
import liquibase.structure.DatabaseObject;
import liquibase.structure.core.Catalog;
import liquibase.structure.core.Index;
import liquibase.structure.core.Schema;
import liquibase.structure.core.Table;
import org.jspecify.annotations.Nullable;

/**
 * Lightraft as Liquibase sees it. It is still {@code sqlite} in a changelog's {@code dbms}, and has SQLite's types. With
 * {@code compatibility=postgresql-15} it is {@code postgresql}, and has the types of that.
 */
public class LightraftDatabase extends SQLiteDatabase {

    static final ColumnDefaults FUNCTIONS = new ColumnDefaults("CURRENT_TIMESTAMP", "uuid4()");

    /** The end of a literal whose time has fewer than three digits after the seconds. */
    private static final Pattern SHORT_TIME = Pattern.compile("(?<time>:\\d\\d:\\d\\d)(?:\\.(?<fraction>\\d{1,2}))?'$");

    /** Words that SQLite refuses as names. Liquibase quotes them for other databases, but knows none of SQLite's. */
    private static final Set<String> RESERVED = Set.of(("ADD ALL ALTER AND AS AUTOINCREMENT BETWEEN CASE CHECK COLLATE"
                    + " COMMIT CONSTRAINT CREATE DEFAULT DEFERRABLE DELETE DISTINCT DROP ELSE ESCAPE EXCEPT EXISTS FOREIGN FROM"
                    + " GROUP HAVING IN INDEX INSERT INTERSECT INTO IS ISNULL JOIN LIMIT NOT NOTHING NOTNULL NULL ON OR ORDER"
                    + " PRIMARY REFERENCES RETURNING SELECT SET TABLE THEN TO TRANSACTION UNION UNIQUE UPDATE USING VALUES WHEN"
                    + " WHERE")
            .split(" "));

    private boolean isPostgresql;

    /** Liquibase registers an unconnected instance, and only one for each name. SQLite's own must stay registered. */
    @Override
    public String getShortName() {
        if (getConnection() == null) {
            return "lightraft";
        }
        return isPostgresql ? "postgresql" : super.getShortName();
    }

    @Override
    public void setConnection(DatabaseConnection connection) {
        try {
            isPostgresql = connection instanceof JdbcConnection jdbc
                    && jdbc.getUnderlyingConnection().isWrapperFor(Compatibility.class);
        } catch (SQLException e) {
            throw new UnexpectedLiquibaseException("Could not read the settings of the Lightraft connection", e);
        }
        if (isPostgresql) {
            sequenceNextValueFunction = "nextval('%s')";
            sequenceCurrentValueFunction = "currval('%s')";
        }
        super.setConnection(connection);
        serveLiquibase(true);
    }

    private void serveLiquibase(boolean serves) {
        try {
            if (isPostgresql && !jdbc().isClosed()) {
                jdbc().unwrap(Compatibility.class).variables.serveLiquibase(serves);
            }
        } catch (SQLException e) {
            throw new UnexpectedLiquibaseException("Could not change the settings of the Lightraft connection", e);
        }
    }

    @Override
    public void close() throws DatabaseException {
        serveLiquibase(false);
        super.close();
    }

    /** Whether the driver takes PostgreSQL's DDL. */
    boolean isPostgresql() {
        return isPostgresql;
    }

    /** The sequence of a serial column goes with its table, so {@code dropAll} must not see it. */
    @Override
    public boolean isSystemObject(@Nullable DatabaseObject object) {
        return super.isSystemObject(object)
                || (isPostgresql && object instanceof Table && schema().isOwnedSequence(object.getName()));
    }

    @Override
    public int getPriority() {
        return PRIORITY_DATABASE;
    }

    @Override
    public boolean isCorrectDatabaseImplementation(DatabaseConnection connection) throws DatabaseException {
        try {
            return connection instanceof JdbcConnection jdbc
                    && jdbc.getMetaData().getDriverName().startsWith("Lightraft");
        } catch (SQLException e) {
            throw new DatabaseException(e);
        }
    }

    @Override
    public @Nullable String getDefaultDriver(String url) {
        return url.startsWith("jdbc:lightraft:") ? Driver.class.getName() : null;
    }

    /** Without catalogs, Liquibase drops schema names. {@link SchemaValidation} checks that this is safe. */
    @Override
    public boolean supports(Class<? extends DatabaseObject> type) {
        return type != Catalog.class && super.supports(type);
    }

    @Override
    @SuppressWarnings("deprecation") // parts of Liquibase still ask this way
    public boolean supportsCatalogs() {
        return false;
    }

    /** The precondition {@code columnExists} qualifies its table anyway. */
    @Override
    public @Nullable String escapeObjectName(@Nullable String name, Class<? extends DatabaseObject> type) {
        return name != null && type == Schema.class ? "main" : super.escapeObjectName(name, type);
    }

    /** Otherwise a precondition misses an object whose name it writes in another case. */
    @Override
    public boolean isCaseSensitive() {
        return false;
    }

    /** {@code indexExists} compares the corrected names exactly. */
    @Override
    public @Nullable String correctObjectName(@Nullable String name, Class<? extends DatabaseObject> type) {
        return name != null && type == Index.class
                ? name.toLowerCase(Locale.ROOT)
                : super.correctObjectName(name, type);
    }

    /** With {@code ||}, {@code mergeColumns} would lose one value wherever the other is NULL. */
    @Override
    public String getConcatSql(String... values) {
        return "concat(" + String.join(", ", values) + ")";
    }

    @Override
    public boolean isReservedWord(String word) {
        return RESERVED.contains(word.toUpperCase(Locale.ROOT)) || super.isReservedWord(word);
    }

    @Override
    public @Nullable String generateDatabaseFunctionValue(DatabaseFunction function) {
        String sql = super.generateDatabaseFunctionValue(function);
        return sql == null || isPostgresql ? sql : FUNCTIONS.function(sql).orElse(sql);
    }

    /** Adds the fraction that the driver writes, because texts are equal only if all characters are. */
    @Override
    public String getDateLiteral(String isoDate) {
        String literal = super.getDateLiteral(isoDate);
        Matcher end = SHORT_TIME.matcher(literal);
        if (!end.find()) {
            return literal;
        }
        String fraction = Objects.toString(end.group("fraction"), "");
        String millis = fraction + "000".substring(fraction.length());
        return literal.substring(0, end.end("time")) + "." + millis + "'";
    }

    boolean writesDatesAsText() {
        return schema().firstColumn("SELECT typeof(?)", Instant.EPOCH).equals(List.of("text"));
    }

    /** A check of {@code dropTable} that fails in a change set with {@code runInTransaction="false"} has left its savepoint open. */
    @Override
    public void rollback() throws DatabaseException {
        super.rollback();
        if (getConnection().getAutoCommit()) {
            try (Statement statement = jdbc().createStatement()) {
                // To SQLite, ROLLBACK alone is an error if no transaction is open.
                statement.execute(isPostgresql ? "ROLLBACK" : "SAVEPOINT any_transaction; ROLLBACK");
            } catch (SQLException e) {
                throw new DatabaseException(e);
            }
        }
    }

    SchemaQueries schema() {
        return new SchemaQueries(jdbc());
    }

    Connection jdbc() {
        return ((JdbcConnection) getConnection()).getUnderlyingConnection();
    }

    /** Hides from a change that the database is SQLite, so that it gives ordinary statements and no rebuild of its own. */
    static Database asStandard(Database database) {
        if (!(database instanceof LightraftDatabase)) {
            return database;
        }
        Class<?>[] type = {Database.class};
        return (Database) Proxy.newProxyInstance(Database.class.getClassLoader(), type, (proxy, method, arguments) -> {
            try {
                // Liquibase caches its choice of generators by this name.
                return method.getName().equals("getShortName") ? "standard" : method.invoke(database, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
    }
}
