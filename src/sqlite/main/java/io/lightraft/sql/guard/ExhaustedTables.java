package io.lightraft.sql.guard;

import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.connection.SqliteConnections.Instruction;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.schema.CurrentSchema;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the tables that already have the largest rowid and no AUTOINCREMENT. Since {@link LargestRowid} lets no table
 * get it, they come from a loaded file or from older rules. Confined to the thread that uses the writer.
 */
public final class ExhaustedTables {

    private final WriteConnection writer;
    private final CurrentSchema schema;

    /** For each table that was found exhausted, the query that tells whether it still is. A table may be renamed. */
    private final CurrentSchema.Fact<Map<String, String>> probes;

    /** Whether the first search has found no table. Then no schema change or rollback can add one. */
    private boolean hasNone;

    private boolean everFound;

    ExhaustedTables(WriteConnection writer, CurrentSchema schema) {
        this.writer = writer;
        this.schema = schema;
        probes = schema.fact(this::search);
    }

    /** Returns the names of the tables that are exhausted now, shadow tables included. */
    Set<String> now() throws SQLException {
        if (hasNone) {
            return Set.of();
        }
        Set<String> tables = new HashSet<>();
        for (Map.Entry<String, String> probe : probes.get().entrySet()) {
            if (finds(writer, probe.getValue())) {
                tables.add(probe.getKey());
            }
        }
        return tables;
    }

    private Map<String, String> search() throws SQLException {
        Map<String, String> found = new HashMap<>();
        for (SchemaObject table : schema.main().objects()) {
            if (!table.isStoredTable()) {
                continue;
            }
            String rowid = AsciiCase.contains(table.sql(), "rowid") // reading every table's columns is slow
                    ? SchemaReader.of(writer.connection()).rowidName(table)
                    : "rowid";
            if (rowid != null) {
                String probe = probe("main." + Token.quoted(table.name()), rowid);
                if (finds(writer, probe) && !table.hasAutoincrement()) {
                    found.put(table.name(), probe);
                    everFound = true;
                }
            }
        }
        hasNone = !everFound;
        return found;
    }

    /**
     * Returns one of the tables for which SQLite's program for the statement picks a rowid, or null. The update hook
     * can't replace this: it misses a row that a CHECK rejects because of its random rowid.
     */
    @Nullable
    String needingRowid(Set<String> tables, Statement statement) throws SQLException {
        boolean givesValues = givesValues(statement);
        boolean picksRowid = false; // for the next Insert
        String previous = ""; // the opcode before this step
        for (Instruction step : SqliteConnections.program(writer.connection(), statement.sql())) {
            if (step.opcode().equals("Init") && !previous.isEmpty()) {
                givesValues = false; // a trigger's program begins, whose values are its own
            } else if (step.opcode().equals("NewRowid")) {
                boolean isSkipped = previous.equals("NotNull") && givesValues; // NotNull jumps if a rowid is given
                picksRowid = !isSkipped;
            } else if (step.opcode().equals("Insert")) {
                if (picksRowid && tables.contains(step.p4())) {
                    return step.p4();
                }
                picksRowid = false;
            }
            previous = step.opcode();
        }
        return null;
    }

    /** Whether there are only literals and non-null parameters after VALUES. */
    private static boolean givesValues(Statement statement) {
        boolean bindsNull = Stream.of(statement.positional(), statement.named().values())
                .flatMap(Collection::stream)
                .anyMatch(value -> value == null || value.equals(Double.NaN)); // SQLite binds NaN as NULL
        if (bindsNull) {
            return false;
        }
        List<Token> tokens = SqlLexer.tokens(statement.sql());
        long before =
                tokens.stream().takeWhile(token -> !token.isWord("VALUES")).count();
        int first = (int) Math.min(tokens.size(), before + 1);
        int count = (int) tokens.stream()
                .skip(first)
                .takeWhile(token -> !token.isWord("ON") && !token.isWord("RETURNING"))
                .count();
        List<Token> values = tokens.subList(first, first + count);
        for (int i = 1; i < values.size(); i++) {
            boolean beginsValue =
                    values.get(i - 1).isOther('(') || values.get(i - 1).isOther(',');
            boolean isOperator = isArithmetic(values.get(i)) && !beginsValue;
            if (values.get(i).isName() || isOperator) {
                return false;
            }
        }
        return !values.isEmpty();
    }

    /** Whether a token is a sign, or begins an operator that can make NULL of two literals, as in {@code 1 / 0}. */
    private static boolean isArithmetic(Token token) {
        return "+-*/%".indexOf(token.source().charAt(token.start())) >= 0;
    }

    /** Returns a query that has a row if the table has the largest rowid. */
    public static String probe(String table, String rowid) {
        return "SELECT 1 FROM " + table + " WHERE " + rowid + " = " + Long.MAX_VALUE;
    }

    /** Whether a {@link #probe} has a row. */
    public static boolean finds(WriteConnection writer, String probe) throws SQLException {
        try {
            return writer.number(probe) > 0;
        } catch (SQLException e) {
            if (SqlErrors.isDeterministic(e)) {
                return false; // the table has no rowids
            }
            throw e;
        }
    }
}
