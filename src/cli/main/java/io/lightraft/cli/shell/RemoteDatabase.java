package io.lightraft.cli.shell;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.server.dialect.SessionDialect;
import io.lightraft.sql.api.SqlFailure;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.schema.SqlDialect;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;

/** The copy of the database on the shell's node. */
record RemoteDatabase(ClusterConnection connection, RemoteBackend backend) implements SessionDialect.Database {

    private static final String TABLES =
            "SELECT /*driver*/ sql FROM sqlite_schema WHERE type = 'table' AND name NOT GLOB 'sqlite_*'";

    /** Any write may change it, so the node answers only when it has applied them all. */
    private static final Statement WHOLE_FILE = Statement.of("PRAGMA /*driver*/ page_count");

    @Override
    public Optional<SqlDialect> dialect() {
        try {
            return SqlDialect.ofTables(
                    ClusterConnection.queryLocally(connection.node(), TABLES, connection.newCall()).stream()
                            .map(row -> String.valueOf(((List<?>) row).get(0)))
                            .toList());
        } catch (IOException e) {
            throw new ReplicaException.NoLeader(
                    "can't read the tables of " + connection.address() + ": " + e.getMessage() + ". Nothing was done.");
        }
    }

    @Override
    public void catchUp() {
        try {
            backend.query(WHOLE_FILE, (code, message) -> {
                throw new SqlFailure(code, message);
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
