package io.lightraft.jdbc.spring;

import java.util.Optional;
import org.springframework.data.jdbc.repository.config.DialectResolver;
import org.springframework.data.relational.core.dialect.Dialect;
import org.springframework.jdbc.core.JdbcOperations;

/** Gives Spring Data JDBC 3 a dialect. */
@SuppressWarnings("removal")
public final class Data3DialectProvider implements DialectResolver.JdbcDialectProvider {

    @Override
    public Optional<Dialect> getDialect(JdbcOperations operations) {
        return SqliteDialect.of(operations);
    }
}
