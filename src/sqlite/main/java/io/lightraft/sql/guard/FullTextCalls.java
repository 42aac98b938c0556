package io.lightraft.sql.guard;

import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.QueryCost;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Tells which statements may call a function of full-text search such as snippet(), under one version of the schema.
 * Such a call can take minutes in a single step, which neither the budget nor an interrupt can end.
 *
 * <p>The answer comes from names alone, so it is the same with every build of SQLite, and it errs towards yes.
 */
public final class FullTextCalls {

    private static final String SCHEMA =
            "(SELECT * FROM main.sqlite_schema UNION ALL SELECT * FROM temp.sqlite_schema)";

    private static final String HAS_VIRTUAL_TABLES =
            "SELECT EXISTS(SELECT 1 FROM " + SCHEMA + " WHERE type = 'table' AND rootpage = 0)";

    private static final String DEFINITIONS = "SELECT tbl_name, rootpage > 0, sql FROM " + SCHEMA
            + " WHERE type <> 'index' AND (rootpage = 0 OR instr(lower(sql), 'references'))";

    /** @param name that of the view or table; for a trigger, the one that it is on */
    private record Definition(String name, boolean isOrdinaryTable, String sql) {}

    private final boolean hasVirtualTables;
    /** The views and tables whose use may lead to a call, in lower case. */
    private final Set<String> relations = new HashSet<>();

    public FullTextCalls(WriteConnection writer) throws SQLException {
        hasVirtualTables = writer.number(HAS_VIRTUAL_TABLES) > 0;
        if (!hasVirtualTables) {
            return;
        }
        List<Definition> open = new ArrayList<>(Queries.list(
                writer.connection(),
                DEFINITIONS,
                row -> new Definition(AsciiCase.lower(row.getString(1)), row.getBoolean(2), row.getString(3))));
        boolean hasGrown = true;
        while (hasGrown) {
            hasGrown = open.removeIf(this::addIfCalling);
        }
    }

    private boolean addIfCalling(Definition definition) {
        if (!definition.isOrdinaryTable) {
            boolean calls = mayBeIn(definition.sql);
            if (calls) {
                relations.add(definition.name);
            }
            return calls;
        }
        if (!relations.contains(definition.name)) {
            return false;
        }
        // A change of the tables that it refers to may cascade to it, and fire its triggers.
        List<Token> tokens = SqlLexer.tokens(definition.sql);
        for (int i = 1; i < tokens.size(); i++) {
            if (tokens.get(i - 1).isWord("REFERENCES")) {
                relations.add(AsciiCase.lower(tokens.get(i).text()));
            }
        }
        return true;
    }

    /** Whether a statement may make a call, itself or through views, triggers and foreign keys. */
    public boolean mayBeIn(String sql) {
        if (!hasVirtualTables) {
            return false;
        }
        SqlLexer lexer = new SqlLexer(sql);
        String name = "";
        boolean isTarget = false; // whether the name is that of the table in INSERT INTO name(columns)
        boolean afterInto = false;
        for (Token token = lexer.next(); token != null; token = lexer.next()) {
            if (token.isOther('(') && !isTarget && QueryCost.FULL_TEXT_FUNCTIONS.contains(name)) {
                return true;
            }
            isTarget = afterInto;
            afterInto = token.isWord("INTO");
            // SQLite takes a string where it expects a table's name.
            boolean mayBeName = token.isName() || (token.kind() == Token.Kind.STRING && !relations.isEmpty());
            name = mayBeName ? AsciiCase.lower(token.text()) : "";
            if (mayBeName && relations.contains(name)) {
                return true;
            }
        }
        return false;
    }
}
