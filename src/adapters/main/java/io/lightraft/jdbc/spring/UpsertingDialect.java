package io.lightraft.jdbc.spring;

import java.sql.Connection;
import java.sql.SQLException;
import org.springframework.data.relational.core.sql.render.PostgresUpsertRenderContext;
import org.springframework.data.relational.core.sql.render.UpsertRenderContext;

/** The dialect from Spring Data 4.1 on. Spring would fail to inspect a bean whose methods name a missing class. */
final class UpsertingDialect extends SqliteDialect {
    static final String NEEDED_CLASS = "org.springframework.data.relational.core.sql.render.UpsertRenderContext";

    UpsertingDialect(Connection connection) throws SQLException {
        super(connection);
    }

    /** SQLite has PostgreSQL's ON CONFLICT. */
    @Override
    public UpsertRenderContext getUpsertRenderContext() {
        return PostgresUpsertRenderContext.INSTANCE;
    }
}
