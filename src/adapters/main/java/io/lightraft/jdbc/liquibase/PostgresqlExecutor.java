package io.lightraft.jdbc.liquibase;

import liquibase.database.Database;
import liquibase.executor.jvm.JdbcExecutor;
import liquibase.executor.jvm.RowMapper;

/** Gives {@code sqlCheck} a truth value as {@code t} or {@code f}, which a changelog for PostgreSQL expects. */
public final class PostgresqlExecutor extends JdbcExecutor {

    @Override
    public int getPriority() {
        return super.getPriority() + 1;
    }

    @Override
    public boolean supports(Database database) {
        return database instanceof LightraftDatabase lightraft && lightraft.isPostgresql();
    }

    @Override
    @SuppressWarnings("rawtypes") // as Liquibase declares it
    protected RowMapper getSingleColumnRowMapper(Class type) {
        RowMapper standard = super.getSingleColumnRowMapper(type);
        return (row, number) -> {
            Object value = standard.mapRow(row, number);
            if (value instanceof String && row.getObject(1) instanceof Boolean truth) {
                return truth ? "t" : "f";
            }
            return value;
        };
    }
}
