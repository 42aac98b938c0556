package io.lightraft.sql.oldentries;

import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.command.StatementResult.Failed;
import io.lightraft.sql.connection.SessionCounts;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.oldentries.AlterConstraint.AddCheck;
import io.lightraft.sql.oldentries.AlterConstraint.Drop;
import io.lightraft.sql.oldentries.AlterConstraint.DropNotNull;
import io.lightraft.sql.oldentries.AlterConstraint.SetNotNull;
import io.lightraft.sql.schema.SchemaEditor;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.Token;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Adds or drops one constraint in an older {@link AlterDialect}. The result, the error and the table's new text are those of
 * that release of SQLite. The caller undoes a statement that fails.
 */
public final class ConstraintChanges {

    public interface Run {
        StatementResult run(Statement statement) throws SQLException;
    }

    /** Creating and dropping it tells all connections that the schema has changed, also if that is rolled back. */
    private static final String SIGNAL = "_lightraft_changed";

    private static final Failed NO_SUCH_SYNTAX = new Failed(
            SqlErrors.ERROR,
            "this ALTER TABLE needs SQLite 3.53, and the cluster keeps the rules of a release with an older one. Rebuild"
                    + " the table, or complete the upgrade");

    private static final Failed VIOLATED = new Failed(SqlErrors.CONSTRAINT, "constraint failed");

    /** @param database main or temp */
    private record Table(String database, SchemaObject stored, List<String> columns) {

        int positionOf(String column) {
            return columns.stream().map(AsciiCase::lower).toList().indexOf(AsciiCase.lower(column));
        }
    }

    private final WriteConnection writer;
    private final SessionCounts counts;
    private final AlterDialect dialect;
    private final Run query;
    private final Run lastStep;

    /**
     * @param query runs a query within the command's limits
     * @param lastStep runs the statement whose result the client gets
     */
    public ConstraintChanges(
            WriteConnection writer, SessionCounts counts, AlterDialect dialect, Run query, Run lastStep) {
        this.writer = writer;
        this.counts = counts;
        this.dialect = dialect;
        this.query = query;
        this.lastStep = lastStep;
    }

    public StatementResult run(AlterConstraint change) throws SQLException {
        if (dialect == AlterDialect.BEFORE_3_53) {
            return NO_SUCH_SYNTAX;
        }
        for (String database : List.of("temp", "main")) {
            SchemaReader reader = SchemaReader.of(writer.connection()).in(database);
            SchemaObject stored =
                    change.database().orElse(database).equals(database) ? reader.find(change.table()) : null;
            if (stored != null && stored.isStoredTable() && !stored.isInternal()) {
                List<String> columns = reader.columns(stored.name()).stream()
                        .map(column -> column.name())
                        .toList();
                return run(new Table(database, stored, columns), change.action());
            } else if (stored != null && stored.isTableOrView()) {
                return error("table " + stored.name() + " may not be altered");
            }
        }
        return error(
                "no such table: " + change.database().map(name -> name + ".").orElse("") + change.table());
    }

    private StatementResult run(Table table, AlterConstraint.Action action) throws SQLException {
        ConstraintText text = new ConstraintText(table.stored.sql());
        if (action instanceof AddCheck check) {
            return add(table, text, check);
        } else if (action instanceof Drop drop) {
            return drop(table, text, drop.name());
        }
        String column = action instanceof SetNotNull set ? set.column() : ((DropNotNull) action).column();
        int position = table.positionOf(column);
        if (position < 0) {
            return error("no such column: " + column);
        }
        return action instanceof SetNotNull set
                ? defineUnless(table, Token.quoted(column) + " IS NULL", text.withNotNull(position, set.clause()))
                : define(table, text.withoutNotNull(position));
    }

    private StatementResult add(Table table, ConstraintText text, AddCheck check) throws SQLException {
        // SQLite judges the condition when it prepares a table with it, here one of the same name in the other
        // database.
        String twin = "CREATE TABLE %s.%s(%s, %s)"
                .formatted(
                        table.database.equals("main") ? "temp" : "main",
                        Token.quoted(table.stored.name()),
                        table.columns.stream().map(Token::quoted).collect(Collectors.joining(", ")),
                        check.clause());
        ((Connection) writer.connection()).prepareStatement(twin).close();
        Optional<String> taken = check.name().filter(name -> text.find(name).isPresent());
        if (taken.isPresent()) {
            return error("constraint " + taken.get() + " already exists");
        }
        return defineUnless(table, "(" + check.condition() + ") IS NOT TRUE", text.withCheck(check.clause()));
    }

    private StatementResult drop(Table table, ConstraintText text, String name) throws SQLException {
        Optional<ConstraintText.Clause> clause = text.find(name);
        if (clause.isEmpty()) {
            return error("no such constraint: " + name);
        }
        return clause.get().kind() == ConstraintText.Kind.FIXED
                ? error("constraint may not be dropped: " + name)
                : define(table, text.without(clause.get()));
    }

    private StatementResult defineUnless(Table table, String violation, String definition) throws SQLException {
        StatementResult found = query.run(Statement.of("SELECT 1 FROM %s.%s WHERE %s LIMIT 1"
                .formatted(table.database, Token.quoted(table.stored.name()), violation)));
        if (!(found instanceof StatementResult.Rows rows)) {
            return found;
        }
        return rows.rows().isEmpty() ? define(table, definition) : VIOLATED;
    }

    private StatementResult define(Table table, String sql) throws SQLException {
        SchemaObject old = table.stored;
        String signal = table.database + "." + SIGNAL;
        writer.execute("CREATE VIEW " + signal + " AS SELECT 1");
        new SchemaEditor(writer.connection(), table.database)
                .restoreDefinitions(
                        List.of(new SchemaObject(old.type(), old.name(), old.table(), old.rootPage(), sql)));
        counts.restoreSaved();
        return lastStep.run(Statement.of("DROP VIEW " + signal));
    }

    private static Failed error(String message) {
        return new Failed(SqlErrors.ERROR, message);
    }
}
