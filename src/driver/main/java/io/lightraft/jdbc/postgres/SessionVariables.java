package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.TransactionCommand.SavepointUse;
import io.lightraft.jdbc.text.ParsedSql;
import io.lightraft.jdbc.text.SqlNames;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a connection has chosen with SET. A setting works, is listed as ignored in the manual, or is refused. */
public final class SessionVariables {

    /** These steer only PostgreSQL's planner, resources and messages, or what Lightraft lacks. The last is H2's. */
    private static final Pattern IGNORED =
            Pattern.compile("(client|enable|log|max_parallel)_\\w+|\\w+_(timeout|mem|cost)|"
                    + "application_name|check_function_bodies|default_(tablespace|table_access_method|with_oids)|"
                    + "escape_string_warning|jit|row_security|synchronous_commit|temp_buffers|xmloption|mode");

    private static final Pattern DURATION = Pattern.compile("(\\d+\\.?\\d*) *(|us|ms|s|min|h|d)");
    private static final Map<String, Double> MILLIS_PER_UNIT =
            Map.of("", 1.0, "us", 0.001, "ms", 1.0, "s", 1e3, "min", 60e3, "h", 3600e3, "d", 86400e3);

    /** A timeout of 0 is none, and an empty path or zone is the default one. */
    private record Values(
            List<String> path, long lockMillis, long statementMillis, boolean isReplica, Optional<ZoneId> zone) {
        static final Values DEFAULT = new Values(List.of(), 0, 0, false, Optional.empty());

        Values withPath(List<String> schemas) {
            return new Values(schemas, lockMillis, statementMillis, isReplica, zone);
        }
    }

    /** What a rollback restores. The start of a transaction has no name. */
    private record Mark(String savepoint, Values ofSession, Values ofTransaction) {}

    private final ZoneId defaultZone;
    private final boolean checksForeignKeys;
    private final LongSupplier transactionNumber;
    private Values ofSession = Values.DEFAULT;
    private Values ofTransaction = Values.DEFAULT;

    private final List<Mark> marks = new ArrayList<>();

    /** The number of the transaction for which {@link #ofTransaction} and {@link #marks} hold. */
    private long transaction = -1;

    private String defaultSchema = "";
    private boolean servesLiquibase;

    /** Whether {@link #switchForeignKeys} has turned them off. */
    private boolean areForeignKeysOff;

    /** @param checksForeignKeys whether the URL asks for that */
    public SessionVariables(ZoneId defaultZone, boolean checksForeignKeys, LongSupplier transactionNumber) {
        this.checksForeignKeys = checksForeignKeys;
        this.defaultZone = defaultZone;
        this.transactionNumber = transactionNumber;
    }

    private Values current() {
        return transaction == transactionNumber.getAsLong() ? ofTransaction : ofSession;
    }

    private void joinTransaction() {
        if (transaction != transactionNumber.getAsLong()) {
            transaction = transactionNumber.getAsLong();
            ofTransaction = ofSession;
            marks.clear();
            marks.add(new Mark("", ofSession, ofSession));
        }
    }

    /** Undoes what the transaction with this number has set. */
    public void rollBack(long number) {
        if (transaction == number) {
            ofSession = marks.getFirst().ofSession;
            transaction = -1;
        }
    }

    /** Follows a statement that has succeeded. */
    public void follow(TransactionCommand.OfSavepoint savepoint) {
        joinTransaction();
        if (savepoint.use() == SavepointUse.SET) {
            marks.add(new Mark(savepoint.name(), ofSession, ofTransaction));
            return;
        }
        while (marks.size() > 1 && !SqlNames.same(marks.getLast().savepoint, savepoint.name())) {
            marks.removeLast();
        }
        if (savepoint.use() == SavepointUse.ROLL_BACK) {
            ofSession = marks.getLast().ofSession;
            ofTransaction = marks.getLast().ofTransaction;
        } else if (marks.size() > 1) {
            marks.removeLast();
        }
    }

    /**
     * Makes the checks of foreign keys follow {@code session_replication_role}. Call it before each statement: SQLite can
     * switch them only between transactions, and within one they can only wait for its commit.
     */
    public void switchForeignKeys(Compatibility.Session session, boolean isInTransaction) throws SQLException {
        boolean isReplica = current().isReplica;
        if (!checksForeignKeys || isReplica == areForeignKeysOff) {
            return;
        }
        if (!isInTransaction) {
            session.execute("PRAGMA foreign_keys = " + (isReplica ? "OFF" : "ON"));
            areForeignKeysOff = isReplica;
        } else if (isReplica) {
            session.execute("PRAGMA defer_foreign_keys = ON");
        }
    }

    public ZoneId zone() {
        return current().zone.orElse(defaultZone);
    }

    public long lockTimeoutMillis() {
        return current().lockMillis;
    }

    public long statementTimeoutMillis() {
        return current().statementMillis;
    }

    /** Gives the default schema a second name, as the settings of Flyway and Liquibase do; "" for none. */
    public void nameDefaultSchema(String name) {
        defaultSchema = name.toLowerCase(Locale.ROOT);
    }

    /** Lets Liquibase's code for SQLite work. It looks for sequences in {@code getTables}, and learns whether an object exists
     * from a query that may fail, which must then not abort the transaction. */
    public void serveLiquibase(boolean serves) {
        servesLiquibase = serves;
    }

    public boolean servesLiquibase() {
        return servesLiquibase;
    }

    public String defaultSchema() {
        return defaultSchema;
    }

    /** Sets the search path for JDBC's {@code setSchema}, which no rollback undoes. An empty one is the default. */
    public void setPath(List<String> schemas) {
        List<String> path =
                schemas.stream().map(name -> name.toLowerCase(Locale.ROOT)).toList();
        ofSession = ofSession.withPath(path);
        ofTransaction = ofTransaction.withPath(path);
        marks.replaceAll(
                mark -> new Mark(mark.savepoint, mark.ofSession.withPath(path), mark.ofTransaction.withPath(path)));
    }

    public List<String> path() {
        return ofSession.path;
    }

    SearchPath searchPath() {
        return new SearchPath(current().path, defaultSchema);
    }

    /** The modes of transactions are a {@link TransactionCommand}, or the node's. */
    static boolean handles(ParsedSql sql) {
        Cursor words = new Cursor(sql.text());
        return isCall(sql.text()) || showsZone(sql) || (words.sees("SET", "RESET") && !words.sees("SET TRANSACTION"));
    }

    private static boolean showsZone(ParsedSql sql) {
        return sql.firstWord().equals("SHOW") && new Cursor(sql.text()).sees("SHOW TIME ZONE", "SHOW TIMEZONE");
    }

    /** Returns the query that gives the result of a statement which this class {@link #handles}, if it has one. */
    public Optional<String> resultOf(ParsedSql sql) {
        if (showsZone(sql)) {
            return Optional.of("SELECT " + SqlNames.literal(ZoneNames.shown(zone())) + " AS \"TimeZone\"");
        }
        return sql.isDataStatement() ? Optional.of("SELECT '' AS set_config") : Optional.empty();
    }

    /** Whether a query is the call of {@code set_config} with which a dump sets the path. */
    static boolean isCall(String query) {
        return (query.contains("set_config") || query.contains("SET_CONFIG")) && acceptCall(new Cursor(query));
    }

    private static boolean acceptCall(Cursor words) {
        return words.accept("SELECT PG_CATALOG . SET_CONFIG ( 'SEARCH_PATH' ,");
    }

    /** Runs SET, RESET or such a call. */
    void run(String sql, boolean isInTransaction) throws SQLException {
        Cursor words = new Cursor(sql);
        boolean isLocal;
        UnaryOperator<Values> change;
        if (words.sees("SHOW")) {
            return;
        } else if (acceptCall(words)) {
            change = change("search_path", new Cursor(words.word()), sql);
            isLocal = words.sees(", TRUE");
        } else if (words.accept("RESET ALL")) {
            change = old -> Values.DEFAULT;
            isLocal = false;
        } else {
            isLocal = words.accept("SET LOCAL");
            if (!isLocal) {
                words.accept("SET SESSION", "SET", "RESET");
            }
            String name = words.accept("TIME ZONE") ? "timezone" : words.word();
            if (words.sees(".")) { // an extension's or the program's own, which no function here reads
                return;
            }
            words.accept("TO", "=");
            words.accept("DEFAULT");
            change = change(name.toLowerCase(Locale.ROOT), words, sql);
        }
        if (isInTransaction) {
            joinTransaction();
            ofTransaction = change.apply(ofTransaction);
        } else {
            transaction = -1;
        }
        if (!isLocal) {
            ofSession = change.apply(ofSession);
        }
    }

    /** @param value at its end for the default */
    private UnaryOperator<Values> change(String name, Cursor value, String sql) throws SQLException {
        switch (name) {
            case "search_path", "schema" -> {
                List<String> path = value.words().stream()
                        .map(schema -> schema.toLowerCase(Locale.ROOT))
                        .filter(schema -> !schema.matches("|\\$user|pg_catalog|pg_temp"))
                        .toList();
                return old -> old.withPath(path);
            }
            case "lock_timeout" -> {
                long millis = millis(value);
                return old -> new Values(old.path, millis, old.statementMillis, old.isReplica, old.zone);
            }
            case "statement_timeout", "query_timeout" -> { // the second is H2's
                long millis = millis(value);
                return old -> new Values(old.path, old.lockMillis, millis, old.isReplica, old.zone);
            }
            case "session_replication_role" -> {
                String role = value.isAtEnd() ? "origin" : value.word().toLowerCase(Locale.ROOT);
                if (!role.matches("origin|local|replica")) {
                    throw new SQLException(
                            "Invalid session_replication_role: " + role + ". Write replica or origin.", "22023");
                }
                return old ->
                        new Values(old.path, old.lockMillis, old.statementMillis, role.equals("replica"), old.zone);
            }
            case "timezone" -> {
                Optional<ZoneId> zone = value.isAtEnd() || value.sees("LOCAL")
                        ? Optional.empty()
                        : Optional.of(ZoneNames.ofSetting(value));
                return old -> new Values(old.path, old.lockMillis, old.statementMillis, old.isReplica, zone);
            }
            case "constraints", "referential_integrity" ->
                throw new Refusal(sql, "Write PRAGMA defer_foreign_keys = ON.");
            default -> {
                boolean isAsAlways = name.equals("standard_conforming_strings") && value.sees("ON", "'ON'");
                if (!isAsAlways && !IGNORED.matcher(name).matches()) {
                    throw new Refusal(
                            sql,
                            "Only search_path, timezone, lock_timeout, statement_timeout and session_replication_role can be set.");
                }
            }
        }
        return UnaryOperator.identity();
    }

    private static long millis(Cursor value) throws SQLException {
        String written = value.isAtEnd() ? "0" : value.rest();
        Matcher duration = DURATION.matcher(written.replaceAll("['\"]", "").strip());
        double millis = duration.matches()
                ? Double.parseDouble(duration.group(1)) * MILLIS_PER_UNIT.getOrDefault(duration.group(2), 1.0)
                : -1;
        if (millis < 0 || millis > Integer.MAX_VALUE) {
            throw new SQLException(
                    "Invalid timeout: " + written + ". Write milliseconds, or a text such as '5s'.", "22023");
        }
        return Math.round(millis);
    }
}
