package io.lightraft.sql.function;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.lightraft.sql.command.SqlErrors;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Test;
import org.sqlite.SQLiteConnection;

class OverridingFunctionTests {

    private static SQLException failure(Throwable thrown) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite::memory:")) {
            OverridingFunction.define((SQLiteConnection) connection, "f", 0, 0, arguments -> {
                if (thrown instanceof Error error) {
                    throw error;
                }
                throw (RuntimeException) thrown;
            });
            try (PreparedStatement call = connection.prepareStatement("SELECT f()")) {
                return catchThrowableOfType(SQLException.class, call::executeQuery);
            }
        }
    }

    /** An exception is caused by the function's argument, which is the same on every node. */
    @Test
    void anExceptionIsTheStatementsResult() throws SQLException {
        SQLException failure = failure(new IllegalStateException("of no use to anybody"));
        assertThat(SqlErrors.message(failure)).isEqualTo("f() can't take this value");
        assertThat(SqlErrors.isDeterministic(failure)).isTrue();
        assertThat(OverridingFunction.isFault(failure)).isFalse();
    }

    /** Another node may have more memory. */
    @Test
    void anErrorIsAFailureOfThisNode() throws SQLException {
        assertThat(OverridingFunction.isFault(failure(new OutOfMemoryError("Java heap space"))))
                .isTrue();
    }

    @Test
    void anErrorThatOnlyReadsLikeAFaultIsNone() throws SQLException {
        SQLException fault = failure(new OutOfMemoryError("Java heap space"));
        assertThat(OverridingFunction.isFault(fault)).isTrue();
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite::memory:");
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE t(a)");
            statement.execute("CREATE TRIGGER r BEFORE INSERT ON t BEGIN SELECT RAISE(ABORT, new.a); END");
            SQLException raised = catchThrowableOfType(
                    SQLException.class,
                    () -> statement.execute("INSERT INTO t VALUES('" + SqlErrors.message(fault) + "')"));
            assertThat(SqlErrors.message(raised)).isEqualTo(SqlErrors.message(fault));
            assertThat(OverridingFunction.isFault(raised)).isFalse();
        }
    }
}
