package io.lightraft.sql.function;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * A text that makes a long search interruptible. After each portion of work it runs a small query on the connection,
 * which counts towards the entry's {@link StepBudget} and fails if the statement was interrupted. The driver offers no
 * other way to ask.
 */
final class MeteredText implements CharSequence {

    /** Characters times instructions of the pattern: at most about a millisecond. */
    private static final int PORTION = 50_000;

    /** Takes just over the thousand steps after which SQLite calls a progress handler. */
    private static final String QUERY =
            "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 80) SELECT count(*) FROM n";

    /** Carries the query's failure through the search. */
    static final class Stopped extends RuntimeException {
        final SQLException reason;

        Stopped(SQLException reason) {
            super(null, reason, false, false);
            this.reason = reason;
        }
    }

    private final String text;
    private final int workPerCharacter;
    private final Connection connection;
    private int work;

    MeteredText(String text, int workPerCharacter, Connection connection) {
        this.text = text;
        this.workPerCharacter = workPerCharacter;
        this.connection = connection;
    }

    @Override
    public char charAt(int index) {
        work += workPerCharacter;
        if (work >= PORTION) {
            work = 0;
            try (PreparedStatement query = connection.prepareStatement(QUERY);
                    ResultSet row = query.executeQuery()) {
                row.next();
            } catch (SQLException e) {
                throw new Stopped(e);
            }
        }
        return text.charAt(index);
    }

    @Override
    public int length() {
        return text.length();
    }

    @Override
    public CharSequence subSequence(int start, int end) {
        return text.substring(start, end);
    }

    @Override
    public String toString() {
        return text;
    }
}
