package io.lightraft.jdbc;

import io.lightraft.jdbc.base.PlainConnection;
import io.lightraft.jdbc.base.Unsupported;
import io.lightraft.jdbc.changes.Changes;
import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.hrana.ClusterAddress.Host;
import io.lightraft.jdbc.hrana.Column;
import io.lightraft.jdbc.hrana.Deadline;
import io.lightraft.jdbc.keys.SecondConnection;
import io.lightraft.jdbc.keys.TableKey;
import io.lightraft.jdbc.keys.TableKeys;
import io.lightraft.jdbc.metadata.Schema;
import io.lightraft.jdbc.metadata.SchemaMetaData;
import io.lightraft.jdbc.metadata.SchemaNames;
import io.lightraft.jdbc.postgres.Compatibility;
import io.lightraft.jdbc.postgres.Scripts;
import io.lightraft.jdbc.postgres.SessionVariables;
import io.lightraft.jdbc.text.Escapes;
import io.lightraft.jdbc.text.ParsedSql;
import io.lightraft.jdbc.transaction.SessionState;
import io.lightraft.jdbc.url.ConnectionUrl;
import io.lightraft.jdbc.url.Property;
import io.lightraft.jdbc.value.CompatibilityMode;
import io.lightraft.jdbc.value.DateTimes;
import io.lightraft.jdbc.value.DeclaredType;
import io.lightraft.jdbc.value.TimeZoneSource;
import io.lightraft.jdbc.value.TypeMode;
import java.sql.Array;
import java.sql.ClientInfoStatus;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLClientInfoException;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** A JDBC connection to the cluster. Opening, resetting and closing it is cheap, unless a transaction is open. */
final class LightraftConnection extends PlainConnection implements Schema, TimeZoneSource {

    private static final Map<Set<Host>, SchemaNames> SCHEMA_NAMES = new ConcurrentHashMap<>();

    /** How long a rollback may be held up, as by a migration that has the write lock. */
    private static final long SPEND_KEYS_MILLIS = 2_000;

    private final ConnectionUrl url;
    private final DriverSession session;

    /** Always in auto-commit mode. Null until the first {@code nextval}. */
    private volatile @Nullable DriverSession secondSession;

    private final DateTimes dateTimes;
    final SequenceTables sequences;
    final ColumnOrigins origins;
    final ColumnForms forms;

    /** Present with {@code compatibility=postgresql-15}. */
    final Optional<Compatibility> compatibility;

    final Optional<PostgresTransactions> transactions;

    private final Map<SchemaNames.Level, SchemaNames.Selection> selected = new ConcurrentHashMap<>();
    private int savepoints;

    private LightraftConnection(ConnectionUrl url) {
        this.url = url;
        this.session = new DriverSession(url);
        this.sequences = SequenceTables.of(url.cluster().hosts());
        this.origins = new ColumnOrigins(
                session, table -> keyOf(table, session.call(0)), this::resultTypes, url.compatibility());
        this.dateTimes = new DateTimes(url.zone(), url.writesMillis());
        TypeMode types = url.get(Property.TYPES).equals("declared") ? TypeMode.DECLARED : TypeMode.SQLITE;
        this.compatibility = url.isPostgresql()
                ? Optional.of(new Compatibility(
                        session.tableKeys,
                        dateTimes,
                        url.isOn(Property.CASE_SENSITIVE_LIKE),
                        new SessionVariables(
                                ZoneId.systemDefault(), url.isOn(Property.FOREIGN_KEYS), session.transaction::number)))
                : Optional.empty();
        compatibility.ifPresent(option -> option.variables.nameDefaultSchema(url.get(Property.CURRENT_SCHEMA)));
        this.transactions =
                compatibility.map(present -> new PostgresTransactions(session, present.variables, this::spendKeys));
        this.forms = new ColumnForms(types, compatibility, session.tableKeys, dateTimes);
    }

    static LightraftConnection open(ConnectionUrl url) throws SQLException {
        LightraftConnection connection = new LightraftConnection(url);
        try {
            connection.session.check(connection.session.call(0));
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
        return connection;
    }

    DriverSession session() {
        return session;
    }

    /** Returns a session for writes that must not be part of this connection's transaction. */
    synchronized DriverSession secondSession() {
        DriverSession second = secondSession;
        if (second == null) {
            second = new DriverSession(url);
            secondSession = second;
        }
        return second;
    }

    private void spendKeys(long transaction) {
        Call call = new Call(Deadline.in(SPEND_KEYS_MILLIS));
        try {
            compatibility
                    .orElseThrow()
                    .spendKeys(
                            transaction, new SqliteSession(this, new Execution(this, GeneratedKeys.NONE, call), call));
        } catch (SQLException e) {
            // The rollback matters more. No row keeps these keys.
        }
    }

    DateTimes dateTimes() {
        return compatibility.map(Compatibility::dateTimes).orElse(dateTimes);
    }

    TableKey keyOf(String table, Call call) throws SQLException {
        return session.tableKeys.get(table, queries(call));
    }

    private List<DeclaredType> resultTypes(String query, List<@Nullable Object> values) throws SQLException {
        return compatibility.isPresent() ? compatibility.get().resultTypes(query, values, this::query) : List.of();
    }

    /** Returns a program's text with the quotes and comments that SQLite has. */
    String standardized(String sql) throws SQLException {
        return compatibility.isPresent() ? Scripts.standardize(sql) : sql;
    }

    /** Parses a program's text. */
    ParsedSql parse(String sql) {
        return compatibility.isPresent() ? ParsedSql.of(sql) : ParsedSql.ofProgram(sql);
    }

    /** Runs the driver's own queries as part of a call. */
    TableKeys.Query queries(Call call) {
        return new SessionQuery(session, this::secondSession, call);
    }

    @Override
    public String nativeSQL(String sql) throws SQLException {
        checkOpen();
        return withoutEscapes(standardized(sql));
    }

    String withoutEscapes(String standardized) throws SQLException {
        return Escapes.translate(standardized, dateTimes(), forms.mode);
    }

    @Override
    public ZoneId zone() {
        return dateTimes.zone();
    }

    private void checkOpen() throws SQLException {
        if (session.isClosed()) {
            throw Errors.connectionClosed();
        }
    }

    @Override
    public Array createArrayOf(String type, Object[] elements) throws SQLException {
        checkOpen();
        return compatibility.isPresent()
                ? SqlArray.copyOf(elements, Compatibility.typeNamed(type), dateTimes)
                : super.createArrayOf(type, elements);
    }

    @Override
    public Statement createStatement() throws SQLException {
        checkOpen();
        return new LightraftStatement(this, false);
    }

    @Override
    public Statement createStatement(int type, int concurrency) throws SQLException {
        checkOpen();
        return new LightraftStatement(this, scrolls(type, concurrency));
    }

    @Override
    public Statement createStatement(int type, int concurrency, int holdability) throws SQLException {
        return createStatement(type, concurrency);
    }

    /** Refuses updatable result sets. A sensitive one is downgraded to insensitive, as JDBC allows. */
    private static boolean scrolls(int type, int concurrency) throws SQLException {
        if (concurrency != ResultSet.CONCUR_READ_ONLY) {
            throw Unsupported.because("Updatable result sets are not supported. Use CONCUR_READ_ONLY and an UPDATE.");
        }
        return type == ResultSet.TYPE_SCROLL_INSENSITIVE || type == ResultSet.TYPE_SCROLL_SENSITIVE;
    }

    private PreparedStatement prepare(String sql, GeneratedKeys keys) throws SQLException {
        checkOpen();
        return new LightraftPreparedStatement(this, standardized(sql), keys, false);
    }

    @Override
    public PreparedStatement prepareStatement(String sql) throws SQLException {
        return prepare(sql, GeneratedKeys.NONE);
    }

    @Override
    public PreparedStatement prepareStatement(String sql, int type, int concurrency) throws SQLException {
        checkOpen();
        return new LightraftPreparedStatement(this, standardized(sql), GeneratedKeys.NONE, scrolls(type, concurrency));
    }

    @Override
    public PreparedStatement prepareStatement(String sql, int type, int concurrency, int holdability)
            throws SQLException {
        return prepareStatement(sql, type, concurrency);
    }

    @Override
    public PreparedStatement prepareStatement(String sql, int generatedKeys) throws SQLException {
        return prepare(sql, GeneratedKeys.of(generatedKeys));
    }

    @Override
    public PreparedStatement prepareStatement(String sql, int[] columns) throws SQLException {
        return prepare(sql, GeneratedKeys.of(columns));
    }

    @Override
    public PreparedStatement prepareStatement(String sql, String[] columns) throws SQLException {
        return prepare(sql, GeneratedKeys.of(columns));
    }

    @Override
    public void setAutoCommit(boolean on) throws SQLException {
        checkOpen();
        if (on && !getAutoCommit()) {
            commit();
        }
        session.modes.setAutoCommitFlag(on);
    }

    @Override
    public boolean getAutoCommit() throws SQLException {
        checkOpen();
        return session.modes.autoCommitFlag();
    }

    private void checkTransaction() throws SQLException {
        checkOpen();
        if (session.modes.autoCommitFlag()) {
            throw new SQLException(
                    "Not allowed in auto-commit mode. Call setAutoCommit(false) first.",
                    SqlStates.INVALID_TRANSACTION_STATE);
        }
    }

    @Override
    public void commit() throws SQLException {
        checkTransaction();
        if (transactions.isPresent()) {
            transactions.get().commit();
        } else {
            session.commit();
        }
    }

    @Override
    public void rollback() throws SQLException {
        checkTransaction();
        transactions.ifPresentOrElse(PostgresTransactions::rollback, session::rollback);
    }

    private Savepoint savepoint(@Nullable String name) throws SQLException {
        checkTransaction();
        NamedSavepoint savepoint = new NamedSavepoint(++savepoints, name);
        run("SAVEPOINT " + savepoint.sql());
        return savepoint;
    }

    private void run(String sql) throws SQLException {
        try (Statement statement = createStatement()) {
            statement.setEscapeProcessing(false);
            statement.execute(sql);
        }
    }

    @Override
    public Savepoint setSavepoint() throws SQLException {
        return savepoint(null);
    }

    @Override
    public Savepoint setSavepoint(String name) throws SQLException {
        return savepoint(name);
    }

    private String sql(Savepoint savepoint) throws SQLException {
        checkTransaction();
        if (savepoint instanceof NamedSavepoint ours) {
            return ours.sql();
        }
        throw new SQLException("This savepoint does not belong to this connection.", SqlStates.INVALID_SAVEPOINT);
    }

    @Override
    public void rollback(Savepoint savepoint) throws SQLException {
        run("ROLLBACK TO " + sql(savepoint));
    }

    @Override
    public void releaseSavepoint(Savepoint savepoint) throws SQLException {
        run("RELEASE " + sql(savepoint));
    }

    /** Closes the connection, and rolls back an open transaction. */
    @Override
    public void close() {
        session.close();
        DriverSession second = secondSession;
        if (second != null) {
            second.close();
        }
    }

    @Override
    public boolean isClosed() {
        return session.isClosed();
    }

    @Override
    public boolean isValid(int seconds) throws SQLException {
        if (seconds < 0) {
            throw new SQLException("The timeout cannot be negative.", SqlStates.INVALID_ARGUMENT);
        }
        try {
            checkOpen();
            session.check(new Call(Deadline.in(seconds * 1000L)));
            return true;
        } catch (SQLException e) {
            return false;
        }
    }

    @Override
    public void abort(@Nullable Executor executor) throws SQLException {
        if (executor == null) {
            throw new SQLException("The executor cannot be null.", SqlStates.INVALID_ARGUMENT);
        }
        session.abort();
        executor.execute(this::close);
    }

    @Override
    public void setNetworkTimeout(Executor executor, int millis) throws SQLException {
        checkOpen();
        if (millis < 0) {
            throw new SQLException("The timeout cannot be negative.", SqlStates.INVALID_ARGUMENT);
        }
        session.setTimeoutMillis(millis);
    }

    @Override
    public int getNetworkTimeout() throws SQLException {
        checkOpen();
        return session.timeoutMillis();
    }

    @Override
    public void setReadOnly(boolean readOnly) throws SQLException {
        checkOpen();
        session.setReadOnly(readOnly);
    }

    @Override
    public boolean isReadOnly() throws SQLException {
        checkOpen();
        return session.modes.readOnlyFlag();
    }

    @Override
    public CompatibilityMode compatibilityMode() {
        return url.compatibility();
    }

    @Override
    public boolean listsSequencesAsTables() {
        return compatibility.isEmpty() || compatibility.get().variables.servesLiquibase();
    }

    @Override
    public int defaultIsolation() {
        return Isolation.of(url).level();
    }

    /** Unless the URL allows READ COMMITTED, every level gives serializable transactions: programs depend on that. */
    @Override
    public void setTransactionIsolation(int level) throws SQLException {
        checkOpen();
        if (level != TRANSACTION_READ_UNCOMMITTED
                && level != TRANSACTION_READ_COMMITTED
                && level != TRANSACTION_REPEATABLE_READ
                && level != TRANSACTION_SERIALIZABLE) {
            throw new SQLException("Invalid transaction isolation level: " + level + ".", SqlStates.INVALID_ARGUMENT);
        }
        session.setIsolation(level, url.isReadCommitted() ? Isolation.of(level) : Isolation.SERIALIZABLE);
    }

    @Override
    public int getTransactionIsolation() throws SQLException {
        checkOpen();
        return session.modes.current().level();
    }

    @Override
    public void setSchema(@Nullable String schema) throws SQLException {
        checkOpen();
        select(SchemaNames.Level.SCHEMA, schema);
        List<String> path = schema == null || schema.isBlank() || SchemaNames.isDefault(schema)
                ? List.of()
                : List.of(schema.strip());
        compatibility.ifPresent(option -> option.variables.setPath(path));
    }

    @Override
    public void setCatalog(@Nullable String catalog) throws SQLException {
        checkOpen();
        select(SchemaNames.Level.CATALOG, catalog);
    }

    private void select(SchemaNames.Level level, @Nullable String name) {
        if (name == null || name.isBlank()) {
            selected.remove(level);
        } else {
            selected.put(level, schemaNames().select(level, name));
        }
    }

    /** Refuses a statement if one of its tables has been used under another schema or catalog than this connection's. */
    void claimTables(ParsedSql sql) throws SQLException {
        for (SchemaNames.Selection selection : selected.values()) {
            selection.claim(sql.tables());
        }
    }

    private SchemaNames schemaNames() {
        return SCHEMA_NAMES.computeIfAbsent(Set.copyOf(url.cluster().hosts()), hosts -> new SchemaNames());
    }

    @Override
    public DatabaseMetaData getMetaData() throws SQLException {
        checkOpen();
        String user = url.get(Property.USER);
        return new SchemaMetaData(this, this, url.withoutSecrets(), user.isEmpty() ? null : user, Driver.VERSION);
    }

    @Override
    public List<@Nullable Object[]> query(String sql, @Nullable Object... values) throws SQLException {
        return session.query(BoundStatement.ofDriver(sql, values), session.call(0))
                .drain();
    }

    @Override
    public ResultSet result(List<Column> columns, List<@Nullable Object[]> rows) {
        return new LightraftResultSet(null, new Rows(columns, rows), dateTimes);
    }

    @Override
    public void setHoldability(int holdability) throws SQLException {
        checkOpen();
        if (holdability != ResultSet.CLOSE_CURSORS_AT_COMMIT) {
            throw Unsupported.because("Holdable result sets are not supported. Use CLOSE_CURSORS_AT_COMMIT.");
        }
    }

    @Override
    public int getHoldability() throws SQLException {
        checkOpen();
        return ResultSet.CLOSE_CURSORS_AT_COMMIT;
    }

    /** Ignores the property, because the cluster stores no client information. */
    @Override
    public void setClientInfo(String name, @Nullable String value) throws SQLClientInfoException {
        if (session.isClosed()) {
            throw new SQLClientInfoException(Map.of(name, ClientInfoStatus.REASON_UNKNOWN));
        }
    }

    /** Also gives the cluster's {@link Changes}, and to the Hibernate dialect its {@link SchemaNames} and {@link TypeMode}. */
    @Override
    public <T> T unwrap(Class<T> type) throws SQLException {
        if (type == SchemaNames.class) {
            return type.cast(schemaNames());
        } else if (type == SecondConnection.class) {
            SecondConnection second = () -> open(url);
            return type.cast(second);
        } else if (type == CompatibilityMode.class) {
            return type.cast(url.compatibility());
        } else if (type == TypeMode.class) {
            return type.cast(forms.mode);
        } else if (type == SessionState.class && transactions.isPresent()) {
            return type.cast(new PostgresSessionState(transactions.get(), this));
        } else if (type == Compatibility.class && compatibility.isPresent()) {
            return type.cast(compatibility.get());
        }
        return type == Changes.class ? type.cast(new Changes(() -> open(url), dateTimes)) : super.unwrap(type);
    }

    @Override
    public boolean isWrapperFor(Class<?> type) {
        return type == Changes.class
                || type == SchemaNames.class
                || type == SecondConnection.class
                || type == CompatibilityMode.class
                || type == TypeMode.class
                || (type == SessionState.class && transactions.isPresent())
                || (type == Compatibility.class && compatibility.isPresent())
                || super.isWrapperFor(type);
    }

    /** Describes the connection without its credentials. */
    @Override
    public String toString() {
        return "connection to Lightraft at " + url.cluster();
    }
}
