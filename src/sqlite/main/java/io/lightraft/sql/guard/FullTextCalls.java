package io.lightraft.sql.guard;

import io.lightraft.sql.schema.Dependencies;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.QueryCost;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tells which statements may call a function of full-text search such as snippet(), under one version of the schema.
 * Such a call can take minutes in a single step, which neither the budget nor an interrupt can end.
 *
 * <p>The answer comes from names alone, so it is the same with every build of SQLite, and it errs towards yes.
 */
public final class FullTextCalls {

    private final boolean hasVirtualTables;
    /** The views and tables whose use may lead to a call, in lower case. */
    private final Set<String> relations;

    public FullTextCalls(List<SchemaObject> schema) {
        hasVirtualTables = schema.stream().anyMatch(SchemaObject::isVirtualTable);
        relations = hasVirtualTables ? findRelations(schema) : Set.of();
    }

    private static Set<String> findRelations(List<SchemaObject> schema) {
        Set<String> callers = schema.stream()
                .filter(object -> object.runsCode() && callsOrNames(object.sql(), Set.of()))
                .map(object -> AsciiCase.lower(object.table()))
                .collect(Collectors.toSet());
        return callers.isEmpty()
                ? callers
                : Dependencies.byNames(schema).usersOf(callers).keySet();
    }

    /** Whether a statement may make a call, itself or through views, triggers and foreign keys. */
    public boolean mayBeIn(String sql) {
        return hasVirtualTables && callsOrNames(sql, relations);
    }

    /** Whether a text calls one of the functions, or names one of the given views and tables. */
    private static boolean callsOrNames(String sql, Set<String> relations) {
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
