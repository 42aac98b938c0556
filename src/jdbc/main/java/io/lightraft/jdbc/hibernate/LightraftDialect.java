package io.lightraft.jdbc.hibernate;

import org.hibernate.LockMode;
import org.hibernate.LockOptions;
import org.hibernate.community.dialect.SQLiteDialect;
import org.hibernate.community.dialect.SQLiteSqlAstTranslator;
import org.hibernate.dialect.Dialect;
import org.hibernate.engine.jdbc.dialect.spi.DialectResolutionInfo;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.query.spi.QueryOptions;
import org.hibernate.sql.ast.SqlAstTranslator;
import org.hibernate.sql.ast.SqlAstTranslatorFactory;
import org.hibernate.sql.ast.spi.StandardSqlAstTranslatorFactory;
import org.hibernate.sql.ast.tree.Statement;
import org.hibernate.sql.ast.tree.select.SelectStatement;
import org.hibernate.sql.exec.spi.JdbcOperation;
import org.hibernate.sql.exec.spi.JdbcParameterBindings;
import org.jspecify.annotations.Nullable;

/**
 * SQLite's dialect, plus {@code FOR UPDATE} for every pessimistic lock mode. NOWAIT and SKIP LOCKED wait too: there is
 * one lock for the whole database, so they would fail or skip because of writes to unrelated rows.
 */
public class LightraftDialect extends SQLiteDialect {

    private static final String FOR_UPDATE = " for update";

    /** For applications that name the dialect, and don't let Hibernate read the database's metadata. */
    public LightraftDialect() {}

    public LightraftDialect(DialectResolutionInfo info) {
        super(info);
    }

    /** Returns a plain {@link Dialect}, so that callers can be loaded without the community dialects. */
    static Dialect of(DialectResolutionInfo info) {
        return new LightraftDialect(info);
    }

    @Override
    public String getForUpdateString() {
        return FOR_UPDATE;
    }

    @Override
    public SqlAstTranslatorFactory getSqlAstTranslatorFactory() {
        return new StandardSqlAstTranslatorFactory() {
            @Override
            protected <T extends JdbcOperation> SqlAstTranslator<T> buildTranslator(
                    SessionFactoryImplementor sessionFactory, Statement statement) {
                return new LockingTranslator<>(sessionFactory, statement);
            }
        };
    }

    /** Appends the clause to the outermost query. Hibernate's own hooks for it differ between its releases. */
    private static final class LockingTranslator<T extends JdbcOperation> extends SQLiteSqlAstTranslator<T> {

        private final Statement outermost;
        private boolean locks;

        LockingTranslator(SessionFactoryImplementor sessionFactory, Statement statement) {
            super(sessionFactory, statement);
            outermost = statement;
        }

        @Override
        @SuppressWarnings({"deprecation", "removal"}) // Hibernate 6 has a lock mode for each alias
        public T translate(@Nullable JdbcParameterBindings bindings, QueryOptions options) {
            LockOptions lock = options.getLockOptions();
            locks = lock != null && lock.findGreatestLockMode().greaterThan(LockMode.OPTIMISTIC_FORCE_INCREMENT);
            return super.translate(bindings, options);
        }

        @Override
        public void visitSelectStatement(SelectStatement statement) {
            super.visitSelectStatement(statement);
            if (locks && statement == outermost) {
                appendSql(FOR_UPDATE);
            }
        }
    }
}
