package io.lightraft.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.connection.SqliteConnections;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.sqlite.ProgressHandler;
import org.sqlite.SQLiteConnection;

class SchemaRepairTests {

    @Test
    void anInterruptDuringARepairIsReportedAsItIs() throws SQLException {
        try (SQLiteConnection connection = (SQLiteConnection) DriverManager.getConnection("jdbc:sqlite::memory:")) {
            SqliteConnections.execute(connection, "CREATE TABLE t(a)");
            SqliteConnections.execute(connection, "INSERT INTO t(rowid) VALUES (" + Long.MAX_VALUE + ")");
            AtomicBoolean hasWritten = new AtomicBoolean();
            connection.addUpdateListener((type, database, table, rowid) -> hasWritten.set(true));
            ProgressHandler.setHandler(connection, 1, new ProgressHandler() {
                @Override
                protected int progress() {
                    return hasWritten.getAndSet(false) ? 1 : 0;
                }
            });
            SchemaRepair repair = new SchemaRepair(connection, SqliteConnections.jdbc(connection), new ArrayList<>());

            assertThatThrownBy(repair::run)
                    .isInstanceOfSatisfying(
                            SQLException.class,
                            e -> assertThat(SqlErrors.code(e)).isEqualTo(SqlErrors.INTERRUPT));
        }
    }
}
