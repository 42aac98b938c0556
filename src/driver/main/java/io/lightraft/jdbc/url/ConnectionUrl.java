package io.lightraft.jdbc.url;

import io.lightraft.jdbc.hrana.ClusterAddress;
import io.lightraft.jdbc.hrana.ClusterAddress.Host;
import io.lightraft.jdbc.hrana.LocalNode;
import io.lightraft.jdbc.value.CompatibilityMode;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** Parses a JDBC URL such as {@code jdbc:lightraft://db1:4001,db2:4001/?name=value&…}. */
public final class ConnectionUrl {

    public static final String PREFIX = "jdbc:lightraft:";

    private static final String SLASHES = "//";
    private static final String LOCAL = "embedded";
    private static final String DEFAULT_HOST = "localhost";
    private static final int DEFAULT_PORT = 4001;
    private static final int MAX_PORT = 65_535;
    private static final int MAX_APPLICATION_NAME = 64;

    /** A secret that follows a wrong separator, and so has become a part of something else. */
    private static final Pattern MISPLACED_SECRET = Pattern.compile("(?i).(password|pass|pwd|token)\\s*=");

    /** As in {@code ann:why?not@host}: the {@code @} comes before any {@code =}, so the {@code ?} begins no query. */
    private static final Pattern LOGIN_WITH_QUESTION_MARK = Pattern.compile("(?s)[^=?]*+\\?[^=@]*+@.*");

    private static final Pattern SECRET_WITHOUT_EQUALS = Pattern.compile("(?i)(password|token)\\W");

    private final String text;
    private final Map<Property, String> values = new EnumMap<>(Property.class);
    private final CompatibilityMode compatibility;
    private final ClusterAddress cluster;
    private final ZoneId zone;

    /**
     * Parses a URL.
     *
     * @param info properties that override those in the URL. Unknown names are ignored, since they may be meant for
     *     somebody else.
     */
    public ConnectionUrl(String text, Properties info) throws SQLException {
        this(text, info, null);
    }

    /** Creates the URL of a node in this process. */
    public ConnectionUrl(LocalNode node, Properties info) throws SQLException {
        this(PREFIX + LOCAL, info, node);
    }

    private ConnectionUrl(String text, Properties info, @Nullable LocalNode local) throws SQLException {
        this.text = text;
        String address = local == null ? address(text) : LOCAL;
        int query = text.indexOf('?');
        if (query >= 0) {
            readQuery(text.substring(query + 1));
        }
        readProperties(info);
        compatibility = CompatibilityMode.of(get(Property.COMPATIBILITY));
        for (Map.Entry<Property, String> value : values.entrySet()) {
            value.setValue(value.getKey().normalize(value.getValue(), compatibility));
        }
        if (isPostgresql()) {
            implyPostgresql();
        }
        this.zone = zone(get(Property.ZONE));
        List<Host> hosts =
                local == null ? hosts(address) : List.of(new Host(LOCAL, System.identityHashCode(local.cluster())));
        boolean upgrades = get(Property.PROTOCOL).equals("auto");
        this.cluster = new ClusterAddress(
                hosts,
                tls(),
                authorization(),
                (int) number(Property.CONNECT_TIMEOUT),
                local,
                upgrades,
                applicationName(),
                "");
    }

    private void implyPostgresql() throws SQLException {
        values.putIfAbsent(Property.ISOLATION, "read-committed");
        values.putIfAbsent(Property.CASE_SENSITIVE_LIKE, "on");
        if (!get(Property.TYPES).equals("declared")) {
            throw Property.TYPES.invalid(get(Property.TYPES), "declared, because compatibility is postgresql-15");
        } else if (writesMillis()) {
            throw invalid("compatibility=" + get(Property.COMPATIBILITY)
                    + " stores dates as text. Remove dates=millis, or replace"
                    + " compatibility with isolation=read-committed");
        }
    }

    /** Returns what is between the two slashes and the query. Refuses credentials there. */
    private static String address(String url) throws SQLException {
        if (!url.startsWith(SLASHES, PREFIX.length())) {
            throw invalid("Invalid JDBC URL. Expected jdbc:lightraft://host:port,host:port/?name=value");
        }
        String rest = url.substring(PREFIX.length() + SLASHES.length());
        int query = rest.indexOf('?');
        String address = query < 0 ? rest : rest.substring(0, query);
        if (address.contains("@") || LOGIN_WITH_QUESTION_MARK.matcher(rest).matches()) {
            throw invalid(
                    "Credentials before the host are not supported in the JDBC URL. Use ?user=NAME&password=PASSWORD");
        }
        refuseMisplacedSecret(address);
        return address;
    }

    private void readQuery(String query) throws SQLException {
        boolean afterSecret = false;
        for (String pair : query.split("&")) {
            if (pair.isEmpty()) {
                continue;
            }
            int equals = pair.indexOf('=');
            String name = decoded(equals < 0 ? pair : pair.substring(0, equals));
            Property property = Property.of(name);
            if (property == null) {
                throw unknownProperty(name, afterSecret);
            }
            afterSecret = property.isSecret();
            if (!afterSecret) {
                refuseMisplacedSecret(pair);
            }
            values.put(property, equals < 0 ? "true" : decoded(pair.substring(equals + 1)));
        }
    }

    /** Quotes the name only if it can't be a part of a secret. */
    private static SQLException unknownProperty(String name, boolean afterSecret) {
        if (afterSecret) {
            return invalid("Unknown connection property after the password or token. Check its name, or write"
                    + " %26 for an & in the secret");
        }
        return SECRET_WITHOUT_EQUALS.matcher(name).find() ? invalidSeparator() : Property.unknown(name);
    }

    private void readProperties(Properties info) {
        for (Property property : Property.values()) {
            String value = info.getProperty(property.key());
            if (value != null) {
                values.put(property, value);
            }
        }
    }

    /** It is sent with each HTTP request, and a node shows no more of it. */
    private String applicationName() {
        String name = get(Property.APPLICATION_NAME).strip();
        return name.substring(0, Math.min(name.length(), MAX_APPLICATION_NAME));
    }

    private @Nullable SSLSocketFactory tls() throws SQLException {
        boolean encrypts = isOn(Property.TLS) || values.containsKey(Property.CA);
        return encrypts ? Certificates.socketFactory(values.get(Property.CA)) : null;
    }

    /** Decodes percent escapes. A plus stays a plus, because people write passwords without escaping them. */
    private static String decoded(String value) throws SQLException {
        try {
            return URLDecoder.decode(value.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw invalid("Invalid percent-encoding in the JDBC URL. Write %25 for a percent sign");
        }
    }

    private static List<Host> hosts(String address) throws SQLException {
        int slash = address.indexOf('/');
        if (slash >= 0 && slash < address.length() - 1) {
            throw invalid("Database names are not supported: a cluster has one database. Remove '"
                    + address.substring(slash + 1) + "' from the JDBC URL");
        }
        List<Host> hosts = new ArrayList<>();
        for (String host : (slash < 0 ? address : address.substring(0, slash)).split(",")) {
            hosts.add(host(host.strip()));
        }
        if (hosts.isEmpty()) {
            throw invalid("The JDBC URL names no host. Expected jdbc:lightraft://host:port,host:port/?name=value");
        }
        return hosts;
    }

    private static Host host(String host) throws SQLException {
        int colon = host.lastIndexOf(':');
        boolean withPort = colon > host.lastIndexOf(']');
        String name = withPort ? host.substring(0, colon) : host;
        try {
            int port = withPort ? Integer.parseInt(host.substring(colon + 1)) : DEFAULT_PORT;
            if (port > 0 && port <= MAX_PORT) {
                return new Host(name.isEmpty() ? DEFAULT_HOST : name.replaceAll("[\\[\\]]", ""), port);
            }
        } catch (NumberFormatException e) {
            // reported below
        }
        throw invalid("Invalid port in the JDBC URL: '" + host + "'. Expected a number from 1 to 65535");
    }

    private @Nullable String authorization() throws SQLException {
        String token = values.get(Property.TOKEN);
        if (token != null && !token.isEmpty()) {
            if (token.contains("\r") || token.contains("\n")) { // it would end the HTTP header
                throw invalid("The token contains a line break. Remove it");
            }
            return "Bearer " + token;
        }
        String login = get(Property.USER) + ":" + get(Property.PASSWORD);
        boolean hasUser = !login.startsWith(":");
        return hasUser ? "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)) : null;
    }

    private static ZoneId zone(String name) throws SQLException {
        try {
            return name.equals("system") ? ZoneId.systemDefault() : ZoneId.of(name);
        } catch (DateTimeException e) {
            throw invalid("Invalid value '" + name
                    + "' for property zone. Expected a time zone such as UTC, Europe/Vienna or system");
        }
    }

    static SQLException invalid(String message) {
        return new SQLNonTransientConnectionException(message + ".", "08001");
    }

    /** Fails without quoting the part of the URL, as later messages would. */
    private static void refuseMisplacedSecret(String part) throws SQLException {
        if (MISPLACED_SECRET.matcher(part).find()) {
            throw invalidSeparator();
        }
    }

    private static SQLException invalidSeparator() {
        return invalid("Invalid separator in the JDBC URL. Write properties as in /?user=NAME&password=PASSWORD");
    }

    /** Returns the URL without its password and token. Frameworks write it to their logs. */
    public String withoutSecrets() throws SQLException {
        int query = text.indexOf('?');
        if (query < 0) {
            return text;
        }
        StringJoiner shown = new StringJoiner("&", "?", "").setEmptyValue("");
        for (String pair : text.substring(query + 1).split("&")) {
            Property property = Property.of(decoded(pair.split("=", 2)[0]));
            if (property != null && !property.isSecret()) {
                shown.add(pair);
            }
        }
        return text.substring(0, query) + shown;
    }

    /** Returns the statements that give a session those of SQLite's settings that differ from the default. */
    public List<String> pragmas() {
        return Arrays.stream(Property.values())
                .filter(property -> property.isPragma() && isOn(property) != isOn(property.defaultValue()))
                .filter(property -> property != Property.CASE_SENSITIVE_LIKE || !isPostgresql()) // LIKE is rewritten
                .map(property -> "PRAGMA " + property.key() + (isOn(property) ? " = ON" : " = OFF"))
                .toList();
    }

    public ClusterAddress cluster() {
        return cluster;
    }

    /** Returns the time zone in which instants are written as text. */
    public ZoneId zone() {
        return zone;
    }

    public CompatibilityMode compatibility() {
        return compatibility;
    }

    public boolean isPostgresql() {
        return compatibility.isPostgresql();
    }

    public boolean isReadCommitted() {
        return get(Property.ISOLATION).equals("read-committed");
    }

    public boolean writesMillis() {
        return get(Property.DATES).equals("millis");
    }

    public String get(Property property) {
        return values.getOrDefault(property, property.defaultValue());
    }

    public boolean isOn(Property property) {
        return isOn(get(property));
    }

    private static boolean isOn(String value) {
        return value.equals("true") || value.equals("on");
    }

    public long number(Property property) {
        return Long.parseLong(get(property));
    }
}
