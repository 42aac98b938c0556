package io.lightraft.sql.oldentries;

import io.lightraft.sql.command.SchemaOverlay;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.Cleanup;
import io.lightraft.sql.connection.Counts;
import io.lightraft.sql.connection.SessionCounts;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.feed.ChangeRecorder;
import io.lightraft.sql.schema.SchemaEditor;
import io.lightraft.sql.schema.SchemaObject;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs a statement with a {@link SchemaOverlay}. The driver can't turn triggers off, so SQLite reads an edited schema
 * before the statement, and the real one after it.
 */
public final class SchemaOverlays {

    /** It vanishes with the overlay, so a statement that writes to it can never run with the user's triggers. */
    private static final SchemaObject VIEW = new SchemaObject(
            SchemaObject.Type.VIEW,
            SchemaOverlay.VIEW,
            SchemaOverlay.VIEW,
            0,
            "CREATE VIEW " + SchemaOverlay.VIEW + "(kind, change) AS SELECT NULL, NULL");

    private static final StatementResult.Failed UNREADABLE =
            new StatementResult.Failed(SqlErrors.ERROR, "the triggers of a stored write don't fit the schema");

    private final WriteConnection writer;
    private final SessionCounts counts;
    private final ChangeRecorder feed;
    private final SchemaEditor schema;

    public SchemaOverlays(WriteConnection writer, SessionCounts counts, ChangeRecorder feed) {
        this.writer = writer;
        this.counts = counts;
        this.feed = feed;
        schema = new SchemaEditor(writer.connection(), "main");
    }

    /** If it throws, the caller must roll back. */
    public <E extends Exception> StatementResult run(SchemaOverlay overlay, LoggedWrite<E> write)
            throws E, SQLException {
        List<SchemaObject> added = new ArrayList<>(List.of(VIEW));
        for (SchemaOverlay.Trigger trigger : overlay.triggers()) {
            added.add(new SchemaObject(SchemaObject.Type.TRIGGER, trigger.name(), trigger.table(), 0, trigger.sql()));
        }
        Counts before = counts.current();
        flushVirtualTables();
        Cleanup end = this::end;
        Cleanup capturing = feed.runsTriggers(added);
        try (end;
                capturing) {
            boolean isLoaded = schema.overlay(overlay.withoutTriggers(), added);
            counts.continueAfterOwnWrites(before);
            StatementResult result = isLoaded ? write.run() : UNREADABLE;
            flushVirtualTables();
            return result instanceof StatementResult.Failed ? result : answer(overlay, result);
        }
    }

    private StatementResult answer(SchemaOverlay overlay, StatementResult own) {
        StatementResult answer = overlay.answer().orElse(own);
        switch (answer) {
            case StatementResult.Changed changed -> continueAfter(changed.lastInsertRowid(), changed.rowsAffected());
            case StatementResult.Rows rows -> continueAfter(rows.lastInsertRowid(), rows.rowsAffected());
            case StatementResult.Failed _ ->
                throw new IllegalStateException("only a write that has succeeded can be stood in for: " + answer);
        }
        return answer;
    }

    private void continueAfter(long rowid, long changes) {
        counts.continueAfterOwnWrites(new Counts(rowid, changes, changes));
    }

    private void flushVirtualTables() throws SQLException {
        counts.keepDuring(schema::flushVirtualTables);
    }

    private void end() throws SQLException {
        try {
            schema.reload();
            schema.reopenVirtualTablesOnRollback();
        } catch (SQLException e) {
            writer.markForReopen();
            throw e;
        }
    }
}
