package io.lightraft.sql.apply;

import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Runs the statements that rebuild a table as if foreign keys were off, in a transaction that has them on. SQLite can't
 * switch them within a transaction, and its DROP TABLE would first delete each row, with all rows that refer to it.
 *
 * <p>SQLite finds the referring tables by the table's name. So the table is renamed first, by editing the rows of the
 * schema directly; ALTER TABLE would make the other tables refer to the new name:
 *
 * <pre>
 * user ◄── post     _lightraft_dropped   post ──► (user)     post ──► user, once the new table has the name
 * </pre>
 */
record TableRebuild(WriteConnection writer, SessionCounts counts) {

    private static final String NAME = "_lightraft_dropped";
    private static final String AUTOMATIC_INDEX = "sqlite_autoindex_";
    private static final String READ_SCHEMA_ANEW = "PRAGMA writable_schema = RESET";

    /**
     * Finds the tables that refer to a given one, if ALTER TABLE would change them only because foreign keys are on.
     */
    private static final String REFERRING = "SELECT s.rowid, s.sql"
            + " FROM pragma_foreign_keys, pragma_legacy_alter_table, main.sqlite_schema AS s"
            + " WHERE foreign_keys AND legacy_alter_table AND s.type = 'table' AND s.name != ?1 COLLATE NOCASE"
            + " AND EXISTS(SELECT 1 FROM pragma_foreign_key_list(s.name, 'main') AS f"
            + " WHERE f.\"table\" = ?1 COLLATE NOCASE)";

    private static final String IS_VIRTUAL = "type = 'table' AND rootpage = 0 AND name = ? COLLATE NOCASE";

    /** Runs one statement as part of the command. */
    interface Run {
        StatementResult run(Statement statement) throws SQLException;
    }

    /**
     * The table that a statement drops, according to SQLite's program for it.
     *
     * @param schema main or temp
     * @param table the name as it was spelled when the table was created
     * @param triggers the table's triggers, quoted and qualified with their schema
     */
    private record DroppedTable(String schema, String table, List<String> triggers) {}

    /**
     * Runs a statement as if {@code PRAGMA foreign_keys=OFF} were in effect, even one that drops or renames a table.
     */
    StatementResult runWithKeysOff(Statement statement, SqlHead head, Run run) throws SQLException {
        return switch (head.verb()) {
            case "DROP" -> drop(statement, run);
            case "ALTER" -> alter(statement, head, run);
            default -> run.run(statement);
        };
    }

    /**
     * Runs an ALTER TABLE. With {@code legacy_alter_table}, foreign keys keep naming the old table after a rename.
     * Scripts that rebuild a table by first renaming the old one rely on that.
     */
    private StatementResult alter(Statement statement, SqlHead head, Run run) throws SQLException {
        Map<Long, String> referring = new TreeMap<>();
        if (head.table() != null && isRename(statement.sql())) {
            Queries.forEach(
                    writer.connection(),
                    REFERRING,
                    row -> referring.put(row.getLong(1), row.getString(2)),
                    head.table());
        }
        StatementResult result = run.run(statement);
        if (referring.isEmpty() || result instanceof StatementResult.Failed) {
            return result;
        }
        execute("PRAGMA writable_schema = ON");
        try {
            for (Map.Entry<Long, String> table : referring.entrySet()) {
                writer.execute(
                        "UPDATE main.sqlite_schema SET sql = ? WHERE rowid = ?", table.getValue(), table.getKey());
            }
        } finally {
            execute(READ_SCHEMA_ANEW); // also turns writable_schema off
        }
        counts.forgetOwn();
        return result;
    }

    /** Whether an ALTER TABLE renames the table, and not a column. */
    private static boolean isRename(String alter) {
        SqlLexer lexer = new SqlLexer(alter);
        Token token = lexer.next();
        while (token != null && !token.isWord("RENAME")) {
            token = lexer.next();
        }
        Token behind = lexer.next();
        return behind != null && behind.isWord("TO");
    }

    /** Runs a DROP. It runs unchanged unless it drops a table that foreign keys refer to, with foreign keys on. */
    private StatementResult drop(Statement drop, Run run) throws SQLException {
        DroppedTable dropped = dropped(drop.sql());
        if (dropped == null || !isReferredTo(dropped)) {
            return run.run(drop);
        }
        boolean done = false;
        counts.runSavepointStatement("SAVEPOINT _lightraft_drop");
        try {
            rename(dropped);
            counts.forgetOwn();
            String renamed = "DROP TABLE " + dropped.schema + "." + NAME;
            StatementResult result = run.run(new Statement(renamed, drop.positional(), drop.named()));
            done = !(result instanceof StatementResult.Failed);
            return result;
        } catch (SQLException e) {
            if (!SqlErrors.isUnreadableSchema(e)) {
                throw e;
            } // the table's definition may not work under its new name
            return new StatementResult.Failed(
                    SqlErrors.ERROR,
                    SqlErrors.message(e) + ": the table can't be dropped by itself in a transaction; send PRAGMA"
                            + " foreign_keys=OFF before BEGIN");
        } finally {
            end(done);
        }
    }

    /**
     * Drops a virtual table whose DROP TABLE has just failed because SQLite can't open it. The table is turned into a
     * view first, which needs no module. Tables in which it kept its data stay, as ordinary ones.
     *
     * @return the result of the DROP, or {@code failure} if the statement failed for another reason
     */
    StatementResult dropIfUnusable(SqlHead head, StatementResult.Failed failure, Run run) throws SQLException {
        String table = head.table();
        if (table == null
                || !head.verb().equals("DROP")
                || !head.word().equals("TABLE")
                || head.temporary()
                || writer.number("SELECT count(*) FROM main.sqlite_schema WHERE " + IS_VIRTUAL, table) == 0
                || !failure.message().equals(whyUnusable(table))) {
            return failure;
        }
        boolean done = false;
        counts.runSavepointStatement("SAVEPOINT _lightraft_drop");
        try {
            execute("PRAGMA writable_schema = ON");
            writer.execute(
                    "UPDATE main.sqlite_schema SET type = 'view', sql = printf('CREATE VIEW \"%w\" AS SELECT 1', name)"
                            + " WHERE " + IS_VIRTUAL,
                    table);
            execute(READ_SCHEMA_ANEW);
            counts.forgetOwn();
            StatementResult result = run.run(Statement.of("DROP VIEW main." + Token.quoted(table)));
            done = !(result instanceof StatementResult.Failed);
            return result;
        } finally {
            end(done);
        }
    }

    private @Nullable String whyUnusable(String table) throws SQLException {
        try {
            execute("SELECT * FROM main." + Token.quoted(table) + " LIMIT 0");
            return null;
        } catch (SQLException e) {
            if (!SqlErrors.isDeterministic(e)) {
                throw e;
            }
            return SqlErrors.message(e);
        }
    }

    private void end(boolean done) throws SQLException {
        try {
            if (!done) {
                counts.runSavepointStatement("ROLLBACK TO _lightraft_drop");
            }
            counts.runSavepointStatement("RELEASE _lightraft_drop");
        } catch (SQLException e) {
            if (!SqlErrors.message(e).startsWith("no such savepoint")) {
                throw e;
            } // else the failure rolled back the whole transaction, which the caller will notice too
        } finally {
            if (!done) {
                execute(READ_SCHEMA_ANEW); // SQLite doesn't know that the schema has changed
            }
        }
    }

    /**
     * Returns the table that a DROP removes. Null if that is not an ordinary table, or if SQLite refuses the statement.
     */
    private @Nullable DroppedTable dropped(String sql) throws SQLException {
        DroppedTable dropped = null;
        List<String> triggers = new ArrayList<>();
        boolean hasPages = false;
        try (PreparedStatement explain = writer.connection().prepareStatement("EXPLAIN " + sql);
                ResultSet program = explain.executeQuery()) {
            while (program.next()) {
                String schema = program.getInt("p1") == 0 ? "main" : "temp";
                String name = program.getString("p4");
                switch (program.getString("opcode")) {
                    case "DropTrigger" -> triggers.add(schema + "." + Token.quoted(name));
                    case "Destroy" -> hasPages = true;
                    case "DropTable" -> dropped = new DroppedTable(schema, name, triggers);
                    default -> {}
                }
            }
        } catch (SQLException e) {
            if (!SqlErrors.isDeterministic(e)) {
                throw e;
            }
        }
        return hasPages ? dropped : null;
    }

    private boolean isReferredTo(DroppedTable dropped) throws SQLException {
        return writer.number(
                        "SELECT foreign_keys AND EXISTS(SELECT 1 FROM " + dropped.schema + ".sqlite_schema AS s, "
                                + "pragma_foreign_key_list(s.name, '" + dropped.schema + "') AS f"
                                + " WHERE s.type = 'table' AND f.\"table\" = ? COLLATE NOCASE)"
                                + " FROM pragma_foreign_keys",
                        dropped.table)
                > 0;
    }

    /** Renames the table, after removing everything that DROP TABLE would look up by the old name. */
    private void rename(DroppedTable dropped) throws SQLException {
        String schema = dropped.schema + ".sqlite_schema";
        for (String trigger : dropped.triggers) {
            execute("DROP TRIGGER " + trigger);
        }
        for (String index : texts(
                "SELECT name FROM " + schema + " WHERE type = 'index' AND sql IS NOT NULL AND tbl_name = ?",
                dropped.table)) {
            execute("DROP INDEX " + dropped.schema + "." + Token.quoted(index));
        }
        for (String own : texts("SELECT name FROM " + schema
                + " WHERE name IN ('sqlite_sequence', 'sqlite_stat1', 'sqlite_stat3', 'sqlite_stat4')")) {
            String column = own.equals("sqlite_sequence") ? "name" : "tbl";
            writer.execute("DELETE FROM " + dropped.schema + "." + own + " WHERE " + column + " = ?", dropped.table);
        }
        String create = texts("SELECT sql FROM " + schema + " WHERE type = 'table' AND name = ?", dropped.table)
                .get(0);
        execute("PRAGMA writable_schema = ON");
        writer.execute(
                "UPDATE " + schema + " SET tbl_name = '" + NAME + "', name = '" + AUTOMATIC_INDEX + NAME
                        + "' || substr(name, ?) WHERE type = 'index' AND tbl_name = ?",
                AUTOMATIC_INDEX.length() + dropped.table.codePointCount(0, dropped.table.length()) + 1,
                dropped.table);
        writer.execute(
                "UPDATE " + schema + " SET name = '" + NAME + "', tbl_name = '" + NAME
                        + "', sql = ? WHERE type = 'table' AND name = ?",
                renamed(create, dropped.table),
                dropped.table);
        execute(READ_SCHEMA_ANEW);
    }

    /**
     * Returns a table's definition under the new name, including qualified columns as in {@code CHECK(t.a > 0)}. It
     * keeps its foreign keys, because SQLite counts violations of deferred keys, and dropping the rows must lower that
     * count.
     */
    private static String renamed(String create, String table) {
        List<Token> tokens = SqlLexer.tokens(create);
        int columns = 0;
        while (!tokens.get(columns).isOther('(')) {
            columns++;
        }
        StringBuilder renamed = new StringBuilder(create);
        for (int i = tokens.size() - 2; i > columns; i--) { // backwards, so that earlier offsets stay valid
            Token name = tokens.get(i);
            if (tokens.get(i + 1).isOther('.') && name.text().equalsIgnoreCase(table)) {
                renamed.replace(name.start(), name.end(), NAME);
            }
        }
        return "CREATE TABLE " + NAME + renamed.substring(tokens.get(columns).start());
    }

    private List<String> texts(String query, Object... parameters) throws SQLException {
        return Queries.list(writer.connection(), query, row -> row.getString(1), parameters);
    }

    private void execute(String sql) throws SQLException {
        SqliteConnections.execute(writer.connection(), sql);
    }
}
