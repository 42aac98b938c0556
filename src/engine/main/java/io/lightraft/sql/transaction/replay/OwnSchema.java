package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.schema.SchemaCatalog;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.transaction.rewrite.StatementPlanner;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * The schema as a transaction sees it that has run DDL.
 *
 * @param unplanned its TEMP objects, unless the plans know them. They do if all are plain tables and their indexes
 */
record OwnSchema(StatementPlanner.Cache plans, List<SchemaObject> unplanned) {

    static OwnSchema read(Connection connection) throws SQLException {
        SchemaCatalog main = SchemaCatalog.read(connection);
        List<SchemaObject> temporary = SchemaReader.of(connection).temporaryObjects().stream()
                .filter(object -> !object.isInternal() && !object.name().startsWith(SqlText.RESERVED_PREFIX))
                .toList();
        return temporary.stream().allMatch(object -> isPlain(object, main))
                ? new OwnSchema(new StatementPlanner.Cache(main, temporary), List.of())
                : new OwnSchema(new StatementPlanner.Cache(main), temporary);
    }

    /** Whether it neither runs code, nor uses the name of an object of the database. */
    private static boolean isPlain(SchemaObject object, SchemaCatalog main) {
        return !object.runsCode()
                && main.find(object.name()) == null
                && object.parents().stream().allMatch(parent -> main.find(parent) == null);
    }
}
