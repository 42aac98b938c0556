package io.lightraft.server.dialect;

import io.lightraft.sql.SqlEngine;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.schema.SqlDialect;
import java.util.Optional;
import java.util.function.Supplier;

/** This node's copy of the database, for a session with these options. */
public record EngineDatabase(SqlEngine engine, Supplier<ReadOptions> options) implements SessionDialect.Database {

    @Override
    public Optional<SqlDialect> dialect() {
        return engine.dialect();
    }

    @Override
    public void catchUp() {
        engine.awaitSchema(options.get());
    }
}
