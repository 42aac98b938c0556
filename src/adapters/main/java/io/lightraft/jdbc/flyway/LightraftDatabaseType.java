package io.lightraft.jdbc.flyway;

import io.lightraft.jdbc.Driver;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.ResourceProvider;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.internal.database.sqlite.SQLiteDatabase;
import org.flywaydb.core.internal.database.sqlite.SQLiteDatabaseType;
import org.flywaydb.core.internal.jdbc.ExecutionTemplate;
import org.flywaydb.core.internal.jdbc.JdbcConnectionFactory;
import org.flywaydb.core.internal.jdbc.StatementInterceptor;
import org.flywaydb.core.internal.jdbc.TableLockingExecutionTemplate;
import org.flywaydb.core.internal.parser.Parser;
import org.flywaydb.core.internal.parser.ParsingContext;

/** Lightraft as Flyway sees it: SQLite with another driver. */
public final class LightraftDatabaseType extends SQLiteDatabaseType {

    private static final Pattern SECRETS = Pattern.compile("[?&](?i:password|token)=([^&]*)");

    private final Optional<MigrationLock> lock;

    public LightraftDatabaseType() {
        this(Optional.empty());
    }

    /** Creates the type that one {@link LightraftDatabase} reports. */
    LightraftDatabaseType(Optional<MigrationLock> lock) {
        this.lock = lock;
    }

    /** Takes the lock for the work for which Flyway would lock its history table. */
    @Override
    public ExecutionTemplate createTransactionalExecutionTemplate(Connection connection, boolean rollsBack) {
        ExecutionTemplate transaction = super.createTransactionalExecutionTemplate(connection, rollsBack);
        return new ExecutionTemplate() {
            @Override
            public <T> T execute(Callable<T> work) {
                return lock.isPresent() && work.getClass().getNestHost() == TableLockingExecutionTemplate.class
                        ? lock.get().around(transaction, work)
                        : transaction.execute(work);
            }
        };
    }

    @Override
    public String getName() {
        return "Lightraft";
    }

    @Override
    public boolean handlesJDBCUrl(String url) {
        return url.startsWith("jdbc:lightraft:");
    }

    @Override
    public String getDriverClass(String url, ClassLoader classLoader) {
        return Driver.class.getName();
    }

    @Override
    public boolean handlesDatabaseProductNameAndVersion(String name, String version, Connection connection) {
        try {
            return connection.getMetaData().getDriverName().startsWith("Lightraft");
        } catch (SQLException e) {
            throw new FlywayException("Could not read the name of the JDBC driver", e);
        }
    }

    /** Flyway's own type for SQLite or PostgreSQL would take the connection too. */
    @Override
    public int getPriority() {
        return super.getPriority() + 1;
    }

    @Override
    public SQLiteDatabase createDatabase(
            Configuration configuration, JdbcConnectionFactory connections, StatementInterceptor interceptor) {
        return new LightraftDatabase(configuration, connections, interceptor);
    }

    @Override
    public Parser createParser(Configuration configuration, ResourceProvider resources, ParsingContext context) {
        return new ScriptParser(configuration, context);
    }

    /** Flyway hides these when it logs the URL. */
    @Override
    public Pattern getJDBCCredentialsPattern() {
        return SECRETS;
    }
}
