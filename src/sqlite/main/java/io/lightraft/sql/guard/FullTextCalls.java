package io.lightraft.sql.guard;

import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.QueryCost;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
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

    private final boolean hasVirtualTables;
    /** The views and tables whose use may lead to a call, in lower case. */
    private final Set<String> relations = new HashSet<>();

    public FullTextCalls(List<SchemaObject> schema) {
        hasVirtualTables = schema.stream().anyMatch(SchemaObject::isVirtualTable);
        if (!hasVirtualTables) {
            return;
        }
        List<SchemaObject> open = new ArrayList<>(schema);
        open.removeIf(object -> object.type() == SchemaObject.Type.INDEX);
        boolean hasGrown = true;
        while (hasGrown) {
            hasGrown = open.removeIf(this::addIfCalling);
        }
    }

    private boolean addIfCalling(SchemaObject definition) {
        String name = AsciiCase.lower(definition.table());
        if (!definition.isStoredTable()) {
            boolean calls = mayBeIn(definition.sql());
            if (calls) {
                relations.add(name);
            }
            return calls;
        }
        if (!relations.contains(name)) {
            return false;
        }
        // A change of the tables that it refers to may cascade to it, and fire its triggers.
        List<Token> tokens = SqlLexer.tokens(definition.sql());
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
