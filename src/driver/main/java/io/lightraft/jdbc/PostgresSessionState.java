package io.lightraft.jdbc;

import io.lightraft.jdbc.transaction.SessionState;
import java.time.ZoneId;

record PostgresSessionState(PostgresTransactions transactions, LightraftConnection connection) implements SessionState {

    @Override
    public boolean isInTransaction() {
        return transactions.isInTransaction();
    }

    @Override
    public boolean isAborted() {
        return transactions.isAborted();
    }

    @Override
    public void rollBack() {
        transactions.rollback();
    }

    @Override
    public ZoneId zone() {
        return connection.dateTimes().session();
    }
}
