package io.lightraft.load;

import io.lightraft.sql.connection.StandIns;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Finds functions, collations and modules in a schema that only the application that created it had. Looks only at the
 * SQL text, because preparing a statement with nested views can take far too long.
 */
final class SchemaReview {

    /** The keywords after which an expression may begin. */
    private static final Set<String> BEFORE_EXPRESSION = Set.of(
            "ALL",
            "AND",
            "BETWEEN",
            "BY",
            "CASE",
            "DISTINCT",
            "ELSE",
            "GLOB",
            "HAVING",
            "IS",
            "LIKE",
            "LIMIT",
            "NOT",
            "ON",
            "OR",
            "REGEXP",
            "RETURNING",
            "SELECT",
            "THEN",
            "WHEN",
            "WHERE");

    /** Keywords that can be followed by a parenthesis, and then look like function calls. */
    private static final Set<String> KEYWORDS = Set.of(
            "ALL",
            "AND",
            "BETWEEN",
            "BY",
            "CASE",
            "CAST",
            "CHECK",
            "DISTINCT",
            "ELSE",
            "EXISTS",
            "FROM",
            "GLOB",
            "HAVING",
            "IN",
            "IS",
            "KEY",
            "LIKE",
            "LIMIT",
            "NOT",
            "ON",
            "OR",
            "RAISE",
            "REGEXP",
            "SELECT",
            "THEN",
            "UNIQUE",
            "VALUES",
            "WHEN",
            "WHERE");

    private final JdbcTemplate jdbc;
    private final Set<String> functions;
    private final Set<String> modules;

    private SchemaReview(JdbcTemplate jdbc, List<SchemaObject> objects) {
        this.jdbc = jdbc;
        functions = names(jdbc, "pragma_function_list");
        objects.forEach(object -> functions.add(object.name().toLowerCase(Locale.ROOT)));
        modules = names(jdbc, "pragma_module_list");
    }

    private static Set<String> names(JdbcTemplate jdbc, String source) {
        Set<String> names = new HashSet<>();
        jdbc.queryForList("SELECT name FROM " + source, String.class)
                .forEach(name -> names.add(name.toLowerCase(Locale.ROOT)));
        return names;
    }

    /** Returns a note for each object of the schema that can't be used, with the reason. */
    static List<String> of(JdbcTemplate jdbc, List<SchemaObject> objects) {
        SchemaReview review = new SchemaReview(jdbc, objects);
        List<String> notes = new ArrayList<>();
        for (SchemaObject object : objects) {
            for (String missing : review.missing(SqlLexer.tokens(object.sql()))) {
                notes.add("the " + object.type().word() + " \"" + object.name() + "\" needs " + missing
                        + ", which no node has: statements that use it fail");
            }
        }
        return notes;
    }

    private Set<String> missing(List<Token> tokens) {
        Set<String> missing = new LinkedHashSet<>();
        boolean virtual = tokens.size() > 1 && tokens.get(1).isWord("VIRTUAL");
        for (int i = 1; i + 1 < tokens.size(); i++) {
            String name = tokens.get(i + 1).text();
            if (virtual && tokens.get(i).isWord("USING")) {
                return isUnknown(name, modules) ? Set.of("the module " + name) : Set.of();
            }
            if (tokens.get(i).isWord("COLLATE") && StandIns.isMissingCollation(name)) {
                missing.add("the collation " + name);
            } else if (tokens.get(i).isWord("REGEXP") && isUnknown("regexp", functions)) {
                missing.add("the function regexp()");
            } else if (isCall(tokens, i)
                    && isUnknown(tokens.get(i).text(), functions)
                    && !isTable(tokens.get(i).text())) {
                missing.add("the function " + tokens.get(i).text() + "()");
            }
        }
        return missing;
    }

    private static boolean isUnknown(String name, Set<String> known) {
        return !known.contains(name.toLowerCase(Locale.ROOT));
    }

    /** Whether the name is a table-valued function such as json_each(). Those are on no list until they are used. */
    private boolean isTable(String name) {
        try {
            jdbc.queryForList("SELECT 1 FROM " + Token.quoted(name) + " LIMIT 0");
            return true;
        } catch (DataAccessException e) {
            return false;
        }
    }

    private static boolean isCall(List<Token> tokens, int at) {
        Token name = tokens.get(at);
        return precedesExpression(tokens.get(at - 1))
                && name.isName()
                && tokens.get(at + 1).isOther('(')
                && !isOneOf(name, KEYWORDS)
                && !isCommonTable(tokens, at + 1);
    }

    private static boolean precedesExpression(Token token) {
        if (token.kind() == Token.Kind.OTHER) {
            return "(,=<>+-*/%|&~".indexOf(token.text().charAt(0)) >= 0;
        }
        return isOneOf(token, BEFORE_EXPRESSION);
    }

    private static boolean isOneOf(Token token, Set<String> keywords) {
        return token.kind() == Token.Kind.WORD && keywords.contains(token.text().toUpperCase(Locale.ROOT));
    }

    /** Whether the parenthesis at {@code open} belongs to {@code name(columns) AS} in a WITH clause. */
    private static boolean isCommonTable(List<Token> tokens, int open) {
        int depth = 0;
        for (int i = open; i < tokens.size(); i++) {
            depth += tokens.get(i).isOther('(') ? 1 : 0;
            depth -= tokens.get(i).isOther(')') ? 1 : 0;
            if (depth == 0) {
                return i + 2 < tokens.size() && tokens.get(i + 1).isWord("AS") && beginsCommonQuery(tokens.get(i + 2));
            }
        }
        return false;
    }

    private static boolean beginsCommonQuery(Token token) {
        return token.isOther('(') || token.isWord("MATERIALIZED") || token.isWord("NOT");
    }
}
