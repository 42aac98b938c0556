package io.lightraft.jdbc.flyway;

import io.lightraft.jdbc.Driver;
import java.sql.Connection;
import java.util.regex.Pattern;
import org.flywaydb.core.internal.database.sqlite.SQLiteDatabaseType;

/** Names the driver for Lightraft's URL. Once connected, Flyway goes by the product's name, which is SQLite. */
public final class LightraftDatabaseType extends SQLiteDatabaseType {

    private static final Pattern SECRETS = Pattern.compile("[?&](?:password|token)=([^&]*)");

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
        return false;
    }

    /** Flyway hides these when it logs the URL. */
    @Override
    public Pattern getJDBCCredentialsPattern() {
        return SECRETS;
    }
}
