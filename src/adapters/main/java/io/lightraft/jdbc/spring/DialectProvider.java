package io.lightraft.jdbc.spring;

import java.util.Optional;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.data.jdbc.core.dialect.DialectResolver;
import org.springframework.data.relational.core.dialect.Dialect;
import org.springframework.jdbc.core.JdbcOperations;

/** Gives Spring Data JDBC 4 a dialect. */
@Order(Ordered.HIGHEST_PRECEDENCE) // before the one that goes by the name PostgreSQL
public final class DialectProvider implements DialectResolver.JdbcDialectProvider {

    @Override
    public Optional<Dialect> getDialect(JdbcOperations operations) {
        return SqliteDialect.of(operations);
    }
}
