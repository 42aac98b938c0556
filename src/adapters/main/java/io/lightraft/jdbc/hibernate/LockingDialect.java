package io.lightraft.jdbc.hibernate;

import jakarta.persistence.Timeout;
import java.math.BigDecimal;
import java.sql.SQLException;
import org.hibernate.JDBCException;
import org.hibernate.LockOptions;
import org.hibernate.dialect.DatabaseVersion;
import org.hibernate.dialect.Dialect;
import org.hibernate.dialect.PostgreSQLDialect;
import org.hibernate.dialect.RowLockStrategy;
import org.hibernate.dialect.lock.PessimisticLockStyle;
import org.hibernate.dialect.lock.internal.LockingSupportSimple;
import org.hibernate.dialect.lock.spi.ConnectionLockTimeoutStrategy;
import org.hibernate.dialect.lock.spi.LockTimeoutType;
import org.hibernate.dialect.lock.spi.LockingSupport;
import org.hibernate.dialect.lock.spi.OuterJoinLockingType;
import org.hibernate.engine.jdbc.dialect.spi.DialectResolutionInfo;
import org.hibernate.exception.spi.SQLExceptionConversionDelegate;
import org.jspecify.annotations.Nullable;

/**
 * The pessimistic locks of {@link LightraftDialect}. With row locks it sends what PostgreSQL's dialect does, and a
 * timeout as {@code WAIT seconds}. Otherwise every mode sends a plain {@code FOR UPDATE}: with one lock for the whole
 * database, NOWAIT and SKIP LOCKED would fail or skip because of writes to unrelated rows.
 */
@SuppressWarnings({"deprecation", "removal"}) // Hibernate 6 has only the deprecated methods
abstract class LockingDialect extends Dialect {

    private static final String UPDATE = " for update";
    static final String NO_KEY_UPDATE = " for no key update";
    static final String SHARE = " for share";
    private static final String ALL_TABLES = "";
    private static final int MILLISECOND_PLACES = 3;

    LockingDialect(DatabaseVersion version) {
        super(version);
    }

    LockingDialect(DialectResolutionInfo info) {
        super(info);
    }

    abstract boolean locksRows();

    private String clause(String strength, String aliases, int timeoutMillis) {
        if (!locksRows()) {
            return UPDATE;
        }
        String waiting = switch (timeoutMillis) {
            case LockOptions.NO_WAIT -> " nowait";
            case LockOptions.SKIP_LOCKED -> " skip locked";
            default -> timeoutMillis < 0 ? "" : " wait " + BigDecimal.valueOf(timeoutMillis, MILLISECOND_PLACES);
        };
        return strength + (aliases.isEmpty() ? "" : " of " + aliases) + waiting;
    }

    /** Returns the exception that PostgreSQL's dialect has for a lock error, which differs between Hibernate's releases. */
    final @Nullable JDBCException lockFailure(SQLException e, String message, String sql) {
        boolean isLockError = "55P03".equals(e.getSQLState()) || "40P01".equals(e.getSQLState());
        return isLockError && locksRows() ? PostgreSql.ERRORS.convert(e, message, sql) : null;
    }

    private static final class PostgreSql {
        static final SQLExceptionConversionDelegate ERRORS =
                new PostgreSQLDialect().buildSQLExceptionConversionDelegate();
    }

    /** A class of its own, because Hibernate 6 can't load it. */
    private static final class RowLocks {
        static final LockingSupport SUPPORT = new LockingSupportSimple(
                PessimisticLockStyle.CLAUSE,
                RowLockStrategy.TABLE,
                LockTimeoutType.QUERY,
                OuterJoinLockingType.FULL,
                ConnectionLockTimeoutStrategy.NONE);
    }

    @Override
    public LockingSupport getLockingSupport() {
        return locksRows() ? RowLocks.SUPPORT : super.getLockingSupport();
    }

    @Override
    public RowLockStrategy getWriteRowLockStrategy() {
        return locksRows() ? RowLockStrategy.TABLE : super.getWriteRowLockStrategy();
    }

    /** Otherwise Hibernate locks the rows after reading them, when they may no longer match the query. */
    @Override
    public boolean supportsOuterJoinForUpdate() {
        return locksRows() || super.supportsOuterJoinForUpdate();
    }

    @Override
    public boolean supportsNoWait() {
        return locksRows() || super.supportsNoWait();
    }

    @Override
    public boolean supportsSkipLocked() {
        return locksRows() || super.supportsSkipLocked();
    }

    @Override
    public boolean supportsWait() {
        return locksRows() || super.supportsWait();
    }

    @Override
    public String getForUpdateNowaitString() {
        return clause(UPDATE, ALL_TABLES, LockOptions.NO_WAIT);
    }

    @Override
    public String getForUpdateSkipLockedString() {
        return clause(UPDATE, ALL_TABLES, LockOptions.SKIP_LOCKED);
    }

    @Override
    public String getWriteLockString(int timeoutMillis) {
        return clause(NO_KEY_UPDATE, ALL_TABLES, timeoutMillis);
    }

    /** Hibernate 7.1 calls this one, and later releases the one with a {@link Timeout}. */
    @Override
    public String getWriteLockString(String aliases, int timeoutMillis) {
        return clause(NO_KEY_UPDATE, aliases, timeoutMillis);
    }

    @Override
    public String getWriteLockString(Timeout timeout) {
        return clause(NO_KEY_UPDATE, ALL_TABLES, timeout.milliseconds());
    }

    @Override
    public String getWriteLockString(String aliases, Timeout timeout) {
        return clause(NO_KEY_UPDATE, aliases, timeout.milliseconds());
    }

    @Override
    public String getReadLockString(int timeoutMillis) {
        return clause(SHARE, ALL_TABLES, timeoutMillis);
    }

    @Override
    public String getReadLockString(String aliases, int timeoutMillis) {
        return clause(SHARE, aliases, timeoutMillis);
    }

    @Override
    public String getReadLockString(Timeout timeout) {
        return clause(SHARE, ALL_TABLES, timeout.milliseconds());
    }

    @Override
    public String getReadLockString(String aliases, Timeout timeout) {
        return clause(SHARE, aliases, timeout.milliseconds());
    }
}
