package io.lightraft.sql.apply;

import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult.Failed;
import io.lightraft.sql.connection.LikeInSchema;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.guard.ShadowTables;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SchemaText;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.Token;
import io.lightraft.sql.text.VirtualTableRow;
import io.lightraft.sql.text.WrittenTables;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks schema changes, so that every node can still open the file and has the same schema. Confined to the thread
 * that uses the writer.
 */
final class SchemaChanges {

    private final WriteConnection writer;
    private final Rules rules;
    private final SchemaReader schema;

    SchemaChanges(WriteConnection writer, Rules rules) {
        this.rules = rules;
        this.writer = writer;
        schema = SchemaReader.of(writer.connection());
    }

    /** Checks a statement that is about to run. Returns the failure to report instead, if any. */
    Optional<Failed> checkBefore(String sql, SqlHead head, SchemaTraits traits) throws SQLException {
        if (!rules.checksSchemaChanges()) {
            return rules.refusesLikeInSchema() ? checkLike(sql, head) : Optional.empty();
        }
        if (head.isSchemaTable()) {
            VirtualTableRow row = VirtualTableRow.of(sql);
            return row == null ? Optional.empty() : checkRow(row);
        }
        // A write to rows was checked before it became an entry, but on a node that may have lagged.
        if (!ShadowTables.needsCheck(head, traits.ordinaryTables())) {
            return Optional.empty();
        }
        SqlHead own = writer.cache().get(sql).head(); // this may be only a step of the client's statement
        return refusal(ShadowTables.violation(writer.connection(), sql, own, traits.ordinaryTables()));
    }

    /**
     * Refuses LIKE in an index, as SQLite did under versions 2 and 3 of the rules, where every connection had set
     * case_sensitive_like.
     */
    private Optional<Failed> checkLike(String sql, SqlHead head) throws SQLException {
        if (!head.verb().equals("CREATE") || !AsciiCase.contains(sql, "like")) {
            return Optional.empty();
        }
        List<String> on = List.copyOf(WrittenTables.of(sql));
        SchemaObject table = on.isEmpty() ? null : schema.findTable(on.get(0));
        String violation = LikeInSchema.complaint(table == null ? null : table.sql(), sql);
        return Optional.ofNullable(violation).map(message -> new Failed(SqlErrors.ERROR, message));
    }

    /**
     * Whether a statement empties a sqlite_sequence that doesn't exist. A dump has such a statement if its database
     * once had an AUTOINCREMENT table, and must not fail because of it.
     */
    boolean emptiesMissingSequence(SqlHead head) throws SQLException {
        return rules.ignoresMissingSequenceTable()
                && head.verb().equals("DELETE")
                && "sqlite_sequence".equalsIgnoreCase(head.table())
                && !schema.contains("sqlite_sequence");
    }

    /** Whether a statement inserts a virtual table's row into the schema, as a dump does, and is allowed to. */
    boolean isWrittenByHand(String sql, SqlHead head) {
        return head.isSchemaTable() && writer.settings().isWritableSchema() && VirtualTableRow.of(sql) != null;
    }

    private static Optional<Failed> refusal(@Nullable String violation) {
        return Optional.ofNullable(violation).map(message -> new Failed(SqlErrors.REFUSED, message));
    }

    /**
     * Checks a virtual table's row that is inserted into the schema. SQLite would report errors only when it next reads
     * the schema, and then to everybody.
     */
    private Optional<Failed> checkRow(VirtualTableRow row) throws SQLException {
        if (schema.contains(row.name())) {
            return Optional.of(new Failed(SqlErrors.ERROR, "table " + row.name() + " already exists"));
        }
        try {
            // Parse the definition without running it.
            ((Connection) writer.connection())
                    .prepareStatement(row.definition())
                    .close();
            return Optional.empty();
        } catch (SQLException e) {
            if (SqlErrors.isDeterministic(e)) {
                return Optional.of(SqlErrors.failed(e));
            }
            throw e;
        }
    }

    /**
     * Checks a statement that has just run, and renumbers randomly named columns. Returns the failure to report, if
     * any.
     */
    Optional<Failed> finish(String sql, SqlHead head) throws SQLException {
        String table = head.table();
        boolean creates = head.verb().equals("CREATE");
        boolean defines = creates || head.verb().equals("ALTER");
        if (table == null || !defines) {
            return Optional.empty();
        } else if (rules.dropsColumnsInAutoCommitMode()
                && SchemaText.tableThatLosesColumn(SqlText.parse(sql)).isPresent()) {
            return Optional.empty(); // it adds neither a key nor a name, and may already be committed
        }
        List<Token> tokens = SqlLexer.tokens(sql);
        boolean hasKeys = tokens.stream().anyMatch(token -> token.isWord("REFERENCES"));
        String violation = hasKeys ? violationOfKeys(table) : null;
        if (violation != null) {
            return refusal(violation);
        }
        if (!creates) {
            String nameIfRenamed = tokens.get(tokens.size() - 1).text();
            return checkNewTable(nameIfRenamed);
        }
        boolean createsVirtualTable = tokens.get(1).isWord("VIRTUAL");
        if (createsVirtualTable) {
            return checkNewTable(table);
        }
        new RandomColumnNames(writer).renumber(sql, table, head.temporary() ? "temp" : "main");
        return Optional.empty();
    }

    /** Checks what may be a new virtual table against the definitions that name its shadow tables. */
    private Optional<Failed> checkNewTable(String table) throws SQLException {
        String violation = ShadowTables.violationOfNew(writer.connection(), table);
        return refusal(violation != null ? violation : violationOfKeys(table));
    }

    private @Nullable String violationOfKeys(String table) throws SQLException {
        return rules.refusesKeysToShadowTables() ? ShadowTables.violationOfKeys(writer.connection(), table) : null;
    }
}
