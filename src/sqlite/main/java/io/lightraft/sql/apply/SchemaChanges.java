package io.lightraft.sql.apply;

import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.LikeInSchema;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.guard.ShadowTables;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import io.lightraft.sql.text.VirtualTableRow;
import io.lightraft.sql.text.WrittenTables;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Checks schema changes, so that every node can still open the file and has the same schema. Confined to the thread
 * that uses the writer.
 */
final class SchemaChanges {

    private static final String EXISTS = "SELECT EXISTS(SELECT 1 FROM sqlite_schema WHERE name = ? COLLATE NOCASE)";

    /**
     * Finds columns whose names SQLite made up at random. It numbers duplicate names, as in a join of tables that all
     * have an id: {@code id}, then {@code id:1} to {@code id:4}, then random numbers up to four billion.
     */
    private static final String RANDOM_COLUMN_NAMES = "SELECT x.name, s.name FROM %1$s.sqlite_schema s"
            + " JOIN pragma_table_xinfo(s.name, '%1$s') x WHERE s.type = 'table' AND s.name = ? COLLATE NOCASE"
            + " AND x.name GLOB '*:[1-9][0-9][0-9][0-9]*' ORDER BY x.cid";

    private static final Pattern NUMBERED = Pattern.compile("(?s)(.*):[0-9]{4,10}");
    private static final int FIRST_DRAWN = 5;

    private static final String DEFINITION =
            "SELECT sql FROM sqlite_schema WHERE type = 'table' AND name = ? COLLATE NOCASE";

    private final WriteConnection writer;
    private final Rules rules;

    SchemaChanges(WriteConnection writer, Rules rules) {
        this.rules = rules;
        this.writer = writer;
    }

    /** Checks a statement that is about to run. Returns the failure to report, or null if it may run. */
    StatementResult.@Nullable Failed violation(String sql, SqlHead head, SchemaTraits traits) throws SQLException {
        if (!rules.checksSchemaChanges()) {
            return rules.refusesLikeInSchema() ? violationOfLike(sql, head) : null;
        }
        if (head.isSchemaTable()) {
            VirtualTableRow row = VirtualTableRow.of(sql);
            return row == null ? null : violation(row);
        }
        // A write to rows was checked before it became an entry, but on a node that may have lagged.
        if (!ShadowTables.needsCheck(head, traits.ordinaryTables())) {
            return null;
        }
        SqlHead own = writer.cache().get(sql).head(); // this may be only a step of the client's statement
        return refusal(ShadowTables.violation(writer.connection(), sql, own, traits.ordinaryTables()));
    }

    /**
     * Refuses LIKE in an index, as SQLite did under versions 2 and 3 of the rules, where every connection had set
     * case_sensitive_like. Returns null if the statement may run.
     */
    private StatementResult.@Nullable Failed violationOfLike(String sql, SqlHead head) throws SQLException {
        if (!head.verb().equals("CREATE") || !AsciiCase.contains(sql, "like")) {
            return null;
        }
        List<String> on = List.copyOf(WrittenTables.of(sql));
        List<String> table = on.isEmpty() ? List.of() : writer.jdbc().queryForList(DEFINITION, String.class, on.get(0));
        String violation = LikeInSchema.complaint(table.isEmpty() ? null : table.get(0), sql);
        return violation == null ? null : new StatementResult.Failed(SqlErrors.ERROR, violation);
    }

    /**
     * Whether a statement empties a sqlite_sequence that doesn't exist. A dump has such a statement if its database
     * once had an AUTOINCREMENT table, and must not fail because of it.
     */
    boolean emptiesMissingSequence(SqlHead head) throws SQLException {
        return rules.ignoresMissingSequenceTable()
                && head.verb().equals("DELETE")
                && "sqlite_sequence".equalsIgnoreCase(head.table())
                && writer.number("SELECT count(*) FROM main.sqlite_schema WHERE name = 'sqlite_sequence'") == 0;
    }

    /** Whether a statement inserts a virtual table's row into the schema, as a dump does, and is allowed to. */
    boolean isWrittenByHand(String sql, SqlHead head) {
        return head.isSchemaTable() && writer.settings().isWritableSchema() && VirtualTableRow.of(sql) != null;
    }

    private static StatementResult.@Nullable Failed refusal(@Nullable String violation) {
        return violation == null ? null : new StatementResult.Failed(SqlErrors.REFUSED, violation);
    }

    /**
     * Checks a virtual table's row that is inserted into the schema. SQLite would report errors only when it next reads
     * the schema, and then to everybody.
     */
    private StatementResult.@Nullable Failed violation(VirtualTableRow row) throws SQLException {
        if (writer.number(EXISTS, row.name()) > 0) {
            return new StatementResult.Failed(SqlErrors.ERROR, "table " + row.name() + " already exists");
        }
        try {
            // Parse the definition without running it.
            ((Connection) writer.connection())
                    .prepareStatement(row.definition())
                    .close();
            return null;
        } catch (SQLException e) {
            if (SqlErrors.isDeterministic(e)) {
                return SqlErrors.failed(e);
            }
            throw e;
        }
    }

    /**
     * Checks a statement that has just run, and renumbers randomly named columns. Returns the failure to report, or
     * null.
     */
    StatementResult.@Nullable Failed finish(String sql, SqlHead head) throws SQLException {
        String table = head.table();
        boolean creates = head.verb().equals("CREATE");
        boolean defines = creates || head.verb().equals("ALTER");
        if (table == null || !defines) {
            return null;
        }
        List<Token> tokens = SqlLexer.tokens(sql);
        if (creates && tokens.get(1).isWord("VIRTUAL")) {
            return refusal(ShadowTables.violationOfNew(writer.connection(), table));
        }
        if (!creates) {
            String last = tokens.get(tokens.size() - 1).text(); // the new name, if it was renamed
            return refusal(ShadowTables.violationOfNew(writer.connection(), last));
        }
        numberColumns(sql, table, head.temporary() ? "temp" : "main");
        return null;
    }

    /** Gives consecutive numbers to the columns that SQLite numbered at random. */
    private void numberColumns(String sql, String table, String schema) throws SQLException {
        List<String> drawn = new ArrayList<>();
        String written = table;
        try (PreparedStatement select =
                ((Connection) writer.connection()).prepareStatement(RANDOM_COLUMN_NAMES.formatted(schema))) {
            select.setString(1, table);
            try (ResultSet row = select.executeQuery()) {
                while (row.next()) {
                    drawn.add(row.getString(1));
                    written = row.getString(2);
                }
            }
        }
        Map<String, Integer> next = new HashMap<>();
        for (String name : drawn) {
            Matcher numbered = NUMBERED.matcher(name);
            if (numbered.matches() && !sql.contains(name)) {
                String base = numbered.group(1);
                int number = next.merge(base.toLowerCase(Locale.ROOT), FIRST_DRAWN, (known, first) -> known + 1);
                rename(schema + "." + Token.quoted(written), Token.quoted(name), Token.quoted(base + ":" + number));
            }
        }
    }

    /** Renames a column, even if something else in the schema is broken, such as a view of a dropped table. */
    private void rename(String table, String column, String wanted) throws SQLException {
        long legacy = writer.number("PRAGMA legacy_alter_table");
        writer.execute("PRAGMA legacy_alter_table = 1");
        writer.execute("PRAGMA writable_schema = 1");
        try {
            SqliteConnections.execute(
                    writer.connection(), "ALTER TABLE " + table + " RENAME COLUMN " + column + " TO " + wanted);
        } finally {
            writer.execute("PRAGMA writable_schema = 0");
            writer.execute("PRAGMA legacy_alter_table = " + legacy);
        }
    }
}
