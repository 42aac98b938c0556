package io.lightraft.jdbc;

import io.lightraft.jdbc.metadata.SchemaMetaData;
import io.lightraft.jdbc.url.ConnectionUrl;
import io.lightraft.jdbc.url.Property;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.DriverPropertyInfo;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * The JDBC driver of Lightraft. Its URL names some or all nodes of a cluster:
 *
 * <pre>{@code
 * Connection connection = DriverManager.getConnection("jdbc:lightraft://db1:4001,db2:4001,db3:4001/");
 * }</pre>
 *
 * <p>Connections use the nodes in turn, and switch to another node when theirs is gone. Properties follow a question
 * mark, as in {@code …/?user=app&password=secret&ca=tls/ca.crt}, or are given as {@link Properties}:
 *
 * <table>
 * <caption>Properties</caption>
 * <tr><th>name</th><th>default</th><th></th></tr>
 * <tr><td>user, password</td><td></td><td>to log in</td></tr>
 * <tr><td>token</td><td></td><td>to log in with a token instead</td></tr>
 * <tr><td>tls</td><td>false</td><td>encrypts connections; Java must trust the nodes' certificates</td></tr>
 * <tr><td>ca</td><td></td><td>a PEM file with the certificates to trust; implies TLS</td></tr>
 * <tr><td>connectTimeout</td><td>5000</td><td>timeout for connecting to a node: a duration such as
 *     {@code 5s}. A bare number is milliseconds, or seconds with {@code postgresql-15}</td></tr>
 * <tr><td>socketTimeout</td><td>0</td><td>how long to wait for a statement's answer; 0 for no limit</td></tr>
 * <tr><td>compatibility</td><td>sqlite</td><td>{@code postgresql-15} for an application from PostgreSQL or H2: row
 *     locks, declared types and PostgreSQL's DDL</td></tr>
 * <tr><td>begin</td><td>auto</td><td>when transactions take the write lock: {@code immediate} when they begin,
 *     {@code deferred} at their first write; {@code auto} learns which transactions write; {@code concurrent}
 *     transactions run side by side, and are checked when they commit</td></tr>
 * <tr><td>dates</td><td>text</td><td>{@code millis} to write dates and times as xerial's driver does</td></tr>
 * <tr><td>zone</td><td>UTC</td><td>the time zone in which instants are written as text</td></tr>
 * <tr><td>level</td><td>linearizable</td><td>how fresh reads outside transactions must be</td></tr>
 * <tr><td>once</td><td>false</td><td>gives each write outside a transaction an idempotency key, so that it can be
 *     resent after a lost answer and still runs only once</td></tr>
 * <tr><td>protocol</td><td>auto</td><td>{@code http} never to switch to the binary protocol</td></tr>
 * <tr><td>foreign_keys</td><td>on</td><td>whether foreign keys are enforced</td></tr>
 * <tr><td>currentSchema</td><td></td><td>another name of the default schema</td></tr>
 * <tr><td>case_sensitive_like, recursive_triggers</td><td>off</td><td>SQLite's settings of these names</td></tr>
 * </table>
 */
public final class Driver implements java.sql.Driver {

    static final String VERSION = version();

    static {
        try {
            DriverManager.registerDriver(new Driver());
        } catch (SQLException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    /** Creates the driver. Used by {@link DriverManager}, and by pools that are configured with a class name. */
    public Driver() {}

    private static String version() {
        String version = Driver.class.getPackage().getImplementationVersion();
        return version == null ? "1.0" : version;
    }

    /**
     * Connects to a node that is ready, and checks the login.
     *
     * @return the connection, or null if the URL is for another driver
     */
    @Override
    public @Nullable Connection connect(String url, @Nullable Properties info) throws SQLException {
        if (!acceptsURL(url)) {
            return null;
        }
        return LightraftConnection.open(new ConnectionUrl(url, info == null ? new Properties() : info));
    }

    @Override
    public boolean acceptsURL(@Nullable String url) {
        return url != null && url.startsWith(ConnectionUrl.PREFIX);
    }

    @Override
    public DriverPropertyInfo[] getPropertyInfo(String url, @Nullable Properties info) throws SQLException {
        Properties overrides = info == null ? new Properties() : info;
        ConnectionUrl given = acceptsURL(url) ? new ConnectionUrl(url, overrides) : null;
        List<DriverPropertyInfo> all = new ArrayList<>();
        for (Property property : Property.values()) {
            all.add(property.info(given == null ? property.defaultValue() : given.get(property)));
        }
        return all.toArray(new DriverPropertyInfo[0]);
    }

    @Override
    public int getMajorVersion() {
        return SchemaMetaData.versionPart(VERSION, 0);
    }

    @Override
    public int getMinorVersion() {
        return SchemaMetaData.versionPart(VERSION, 1);
    }

    /** Returns false, because SQLite lacks some features that JDBC requires. */
    @Override
    public boolean jdbcCompliant() {
        return false;
    }

    @Override
    public Logger getParentLogger() {
        return Logger.getLogger("io.lightraft.jdbc");
    }
}
