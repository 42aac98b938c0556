package io.lightraft.sql.text;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tells the names in one statement from its values in double quotes. SQLite takes such a text for a value wherever one may
 * stand, unless a column has that name. So it counts as a name only if the schema or the statement itself shows it as one.
 */
final class QuotedNames {

    /** Keywords that are followed by a name, however it is quoted. */
    private static final List<String> BEFORE_ANY_NAME =
            List.of("AS", "FROM", "JOIN", "INTO", "UPDATE", "TABLE", "COLLATE");

    /** Further keywords that no value follows. */
    private static final List<String> BEFORE_NAME = List.of(
            "INDEX VIEW TRIGGER EXISTS COLUMN ADD TO CONSTRAINT REFERENCES SAVEPOINT RELEASE SET OVER".split(" "));

    /** In other statements a value may follow AS, such as a function's body. */
    private static final List<String> WITH_ALIASES = List.of("SELECT", "WITH", "INSERT", "REPLACE", "UPDATE", "DELETE");

    private static final Set<String> ROWID = Set.of("rowid", "_rowid_", "oid");

    private final String sql;
    private final Predicate<String> isInSchema;
    private final boolean mayHaveAliases;
    /** In lower case. Null until it is needed, as most statements have no double quotes. */
    private @Nullable Set<String> own;

    QuotedNames(String sql, Predicate<String> isInSchema) {
        this.sql = sql;
        this.isInSchema = isInSchema;
        Token first = new SqlLexer(sql).next();
        mayHaveAliases = first != null && first.isAnyWord(WITH_ALIASES);
    }

    private static boolean precedesAnyName(Token token) {
        return token.isAnyWord(BEFORE_ANY_NAME);
    }

    /** Whether a text in single quotes is a name. The keyword alone doesn't say so, as in {@code trim(FROM 'a')}. */
    boolean isName(Token string, @Nullable Token before) {
        if (before == null || !precedesAnyName(before)) {
            return false;
        }
        boolean isAlias = before.isWord("AS") && mayHaveAliases;
        return isAlias || before.isWord("COLLATE") || isInSchema.test(AsciiCase.lower(string.text()));
    }

    boolean isName(Token quoted) {
        if (!hasDoubleQuotes(quoted)) {
            return true;
        }
        String name = AsciiCase.lower(quoted.text());
        return ROWID.contains(name) || isInSchema.test(name) || own().contains(name);
    }

    private boolean hasDoubleQuotes(Token token) {
        return sql.charAt(token.start()) == '"';
    }

    private Set<String> own() {
        if (own == null) {
            own = findOwn(SqlLexer.tokens(sql));
        }
        return own;
    }

    /** Returns the names that stand where no value can, such as aliases and the columns of a new table. */
    private Set<String> findOwn(List<Token> tokens) {
        SqlHead head = SqlHead.of(sql);
        boolean definesColumns = head.verb().equals("CREATE") && head.word().equals("TABLE");
        Set<String> names = new HashSet<>();
        int depth = 0;
        for (int i = 1; i < tokens.size(); i++) {
            Token token = tokens.get(i);
            Token before = tokens.get(i - 1);
            depth += before.isOther('(') ? 1 : 0;
            depth -= before.isOther(')') ? 1 : 0;
            definesColumns &= !before.isWord("SELECT") && !before.isWord("VALUES");
            boolean isNewColumn = definesColumns && depth == 1 && (before.isOther('(') || before.isOther(','));
            if (token.isName() && (!hasDoubleQuotes(token) || isNewColumn || cannotBeValue(tokens, i))) {
                names.add(AsciiCase.lower(token.text()));
            }
            if (before.isOther(')') && token.isWord("AS") && beginsQuery(tokens, i + 1)) {
                for (int column = i - 2;
                        column > 0
                                && !tokens.get(column).isOther('(')
                                && !tokens.get(column).isOther(')');
                        column--) {
                    names.add(AsciiCase.lower(tokens.get(column).text())); // as in WITH q("c") AS (…)
                }
            }
        }
        return names;
    }

    /** Whether a definition follows an AS, and not an alias or a type. */
    private static boolean beginsQuery(List<Token> tokens, int at) {
        if (at + 1 >= tokens.size()) {
            return false;
        }
        Token first = tokens.get(at);
        return first.isOther('(')
                || first.isWord("NOT")
                || first.isWord("SELECT")
                || (first.isWord("MATERIALIZED") && tokens.get(at + 1).isOther('('));
    }

    private static boolean cannotBeValue(List<Token> tokens, int at) {
        Token before = tokens.get(at - 1);
        if (at > 1 && before.isWord("FROM") && tokens.get(at - 2).isWord("DISTINCT")) {
            return false;
        }
        boolean isAlias = before.kind() == Token.Kind.QUOTED || before.isOther(')');
        boolean qualifiesOrIsCalled = at + 1 < tokens.size()
                && (tokens.get(at + 1).isOther('.') || tokens.get(at + 1).isOther('('));
        return isAlias
                || qualifiesOrIsCalled
                || before.isOther('.')
                || precedesAnyName(before)
                || before.isAnyWord(BEFORE_NAME);
    }
}
