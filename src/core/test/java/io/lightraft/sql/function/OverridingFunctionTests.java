package io.lightraft.sql.function;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.lightraft.sql.command.SqlErrors;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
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
}
