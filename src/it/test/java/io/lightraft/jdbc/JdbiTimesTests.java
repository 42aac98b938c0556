package io.lightraft.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.sql.Types;
import java.time.LocalDateTime;
import java.util.TimeZone;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.argument.AbstractArgumentFactory;
import org.jdbi.v3.core.argument.Argument;
import org.jdbi.v3.core.argument.ObjectArgument;
import org.jdbi.v3.core.config.ConfigRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** The manual's two ways to make JDBI agree with JDBC on a LocalDateTime, which it passes through a Timestamp. */
@Isolated
class JdbiTimesTests extends StatementFixture {

    private static final LocalDateTime TEN = LocalDateTime.of(2026, 1, 15, 10, 0);

    private final TimeZone original = TimeZone.getDefault();

    @BeforeEach
    void moveToBerlin() {
        TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
    }

    @AfterEach
    void moveBack() {
        TimeZone.setDefault(original);
    }

    @Test
    void theSystemZoneLeavesLocalTimesUnshifted() throws SQLException {
        assertAgreesWithJdbc(Jdbi.create(node.url + "?zone=system"));
    }

    @Test
    void aMapperAndAnArgumentLeaveLocalTimesUnshifted() throws SQLException {
        Jdbi jdbi = Jdbi.create(node.url);
        jdbi.registerColumnMapper(LocalDateTime.class, (row, i, context) -> row.getObject(i, LocalDateTime.class));
        jdbi.registerArgument(new AbstractArgumentFactory<LocalDateTime>(Types.TIMESTAMP) {
            @Override
            protected Argument build(LocalDateTime value, ConfigRegistry config) {
                return ObjectArgument.of(value);
            }
        });

        assertAgreesWithJdbc(jdbi);
    }

    private void assertAgreesWithJdbc(Jdbi jdbi) throws SQLException {
        statement.execute("CREATE TABLE t(at TIMESTAMP)");
        run("INSERT INTO t VALUES (?)", TEN);

        jdbi.useHandle(handle -> assertThat(handle.select("SELECT at FROM t WHERE at = ?", TEN)
                        .mapTo(LocalDateTime.class)
                        .list())
                .containsExactly(TEN));
    }
}
