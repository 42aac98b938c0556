package io.lightraft.backup.undo;

import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.Token;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** The databases before and after an entry, on one connection. Only the later one can be written, for trials. */
final class EntryStates implements AutoCloseable {

    /** The names under which the connection has the two states. */
    static final String BEFORE = "earlier";

    static final String AFTER = "main";

    final Schema before;
    final Schema after;

    private final Connection connection;
    private final Map<String, TableDiff> diffs = new HashMap<>();

    EntryStates(Path beforeFile, Path afterFile) throws SQLException {
        before = Schema.read(beforeFile);
        after = Schema.read(afterFile);
        connection = SqliteConnections.openScratchCopy(afterFile);
        try (PreparedStatement attach = connection.prepareStatement("ATTACH ? AS " + BEFORE)) {
            attach.setString(1, beforeFile.toAbsolutePath().toUri() + "?immutable=1");
            attach.execute();
        } catch (SQLException e) {
            try {
                connection.close();
            } catch (SQLException notClosed) {
                e.addSuppressed(notClosed);
            }
            throw e;
        }
    }

    /** Compares a table that exists in at least one of the states. */
    TableDiff diff(Table table) throws SQLException, IOException {
        String id = AsciiCase.lower(table.name());
        TableDiff diff = diffs.get(id);
        if (diff == null) {
            diff = new TableDiff(
                    connection,
                    table,
                    before.tables().containsKey(id),
                    after.tables().get(id));
            diffs.put(id, diff);
        }
        return diff;
    }

    /** Whether the entry wrote to the shadow tables of a virtual table that existed before it, or dropped them. */
    boolean hasChangedShadows(String id) throws SQLException {
        Table earlier = before.tables().get(id);
        Table later = after.tables().get(id);
        if (earlier == null || earlier.shadows().isEmpty()) {
            return false;
        }
        if (later == null || !Set.copyOf(earlier.shadows()).equals(Set.copyOf(later.shadows()))) {
            return true;
        }
        for (String shadow : earlier.shadows()) {
            String name = Token.quoted(shadow);
            if (!haveSameRows("SELECT * FROM " + BEFORE + "." + name, "SELECT * FROM " + AFTER + "." + name)) {
                return true;
            }
        }
        return false;
    }

    boolean haveSameRows(String query, String otherQuery) throws SQLException {
        return isTrue("NOT EXISTS(%1$s EXCEPT %2$s) AND NOT EXISTS(%2$s EXCEPT %1$s)".formatted(query, otherQuery));
    }

    boolean isTrue(String condition) throws SQLException {
        return Queries.list(connection, "SELECT " + condition, row -> row.getBoolean(1))
                .get(0);
    }

    void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
