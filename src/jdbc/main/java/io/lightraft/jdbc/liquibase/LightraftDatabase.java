package io.lightraft.jdbc.liquibase;

import io.lightraft.jdbc.Driver;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import liquibase.database.Database;
import liquibase.database.DatabaseConnection;
import liquibase.database.core.SQLiteDatabase;
import liquibase.database.jvm.JdbcConnection;
import liquibase.exception.DatabaseException;
import org.jspecify.annotations.Nullable;

/** Lightraft as Liquibase sees it. It is still {@code sqlite} in a changelog's {@code dbms}, and has SQLite's types. */
public class LightraftDatabase extends SQLiteDatabase {

    /** Liquibase registers an unconnected instance, and only one for each name. SQLite's own must stay registered. */
    @Override
    public String getShortName() {
        return getConnection() == null ? "lightraft" : super.getShortName();
    }

    @Override
    public int getPriority() {
        return PRIORITY_DATABASE;
    }

    @Override
    public boolean isCorrectDatabaseImplementation(DatabaseConnection connection) throws DatabaseException {
        try {
            return connection instanceof JdbcConnection jdbc
                    && super.isCorrectDatabaseImplementation(connection)
                    && jdbc.getMetaData().getDriverName().startsWith("Lightraft");
        } catch (SQLException e) {
            throw new DatabaseException(e);
        }
    }

    @Override
    public @Nullable String getDefaultDriver(String url) {
        return url.startsWith("jdbc:lightraft:") ? Driver.class.getName() : null;
    }

    @Override
    protected boolean isCurrentTimeFunction(String function) {
        return super.isCurrentTimeFunction(function) || "now()".equals(function);
    }

    /** Adds the fraction that the driver writes, because texts are equal only if all characters are. */
    @Override
    public String getDateLiteral(String isoDate) {
        return super.getDateLiteral(isoDate).replaceFirst("(:\\d\\d:\\d\\d)'$", "$1.000'");
    }

    /** A rebuild that fails in a change set with {@code runInTransaction="false"} has left its savepoint open. */
    @Override
    public void rollback() throws DatabaseException {
        super.rollback();
        if (getConnection().getAutoCommit()) {
            try (Statement statement = jdbc().createStatement()) {
                statement.execute("SAVEPOINT any_transaction; ROLLBACK");
            } catch (SQLException e) {
                throw new DatabaseException(e);
            }
        }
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
