package io.lightraft.sql.text;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Hides Lightraft's own tables from statements that read the schema. Otherwise an application that counts tables would
 * think that the database is already set up, and tools that list them would puzzle people. Each table that lists other
 * tables is shadowed by a WITH query of the same name, which SQLite prefers and which leaves Lightraft's tables out.
 */
final class VisibleSchema {

    /**
     * The visible columns of sqlite_schema. The rootpage is 1 for a table and 0 for a view. The real page differs on a
     * node whose file was shrunk, so a write that stored it would differ too.
     */
    private static final String SCHEMA_COLUMNS = "type, name, tbl_name, CAST(min(rootpage, 1) AS INT) AS rootpage, sql";

    /**
     * This table's rows need sorting. It lists tables in the order in which the connection learned of them, which a
     * write must not depend on.
     */
    private static final String BROKEN_KEYS = "pragma_foreign_key_check";

    private static final Map<String, String> QUERIES = Map.of(
            "sqlite_schema",
            "main.sqlite_schema WHERE tbl_name",
            "sqlite_master",
            "main.sqlite_schema WHERE tbl_name",
            "sqlite_temp_schema",
            "temp.sqlite_schema WHERE name",
            "sqlite_temp_master",
            "temp.sqlite_schema WHERE name",
            "sqlite_stat1",
            "main.sqlite_stat1 WHERE tbl",
            "sqlite_stat4",
            "main.sqlite_stat4 WHERE tbl",
            "pragma_table_list",
            "main.pragma_table_list WHERE name",
            BROKEN_KEYS,
            "main.pragma_foreign_key_check WHERE \"table\"");

    /** The start of each of these names, up to its first underscore. */
    private static final Set<String> BEGINNINGS = QUERIES.keySet().stream()
            .map(name -> name.substring(0, name.indexOf('_')))
            .collect(Collectors.toSet());

    private static final Pattern ADDED = Pattern.compile(
            " \\w+ AS \\(SELECT (\\*|" + Pattern.quote(SCHEMA_COLUMNS) + ")(, rowid)? FROM \\S+ WHERE \\S+ NOT GLOB '"
                    + SqlText.RESERVED_PREFIX + "\\*'( ORDER BY 1, 2, 3, 4 LIMIT -1)?\\),?");

    private VisibleSchema() {}

    /** Undoes {@link #rewrite} for display, as the author would not recognize the rewritten statement. */
    static String restore(String sql) {
        if (!sql.contains(SqlText.RESERVED_PREFIX)) {
            return sql; // the statistics ask this of every new text, and the pattern is slow
        }
        String without = ADDED.matcher(sql).replaceAll("");
        return without.equals(sql)
                ? sql
                : without.replaceFirst("\\bWITH (?i)(?=SELECT|VALUES|INSERT|REPLACE|UPDATE|DELETE)", "");
    }

    /**
     * A quick test whether a statement may name a schema table. It runs on every statement, even on huge ones, and few
     * have such a name.
     */
    private static boolean isSuspect(String sql) {
        for (int i = sql.indexOf('_'); i >= 0; i = sql.indexOf('_', i + 1)) {
            for (String beginning : BEGINNINGS) {
                if (sql.regionMatches(true, i - beginning.length(), beginning, 0, beginning.length())) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Rewrites a statement that reads the schema so that it sees only the user's tables. */
    static String rewrite(String sql) {
        if (!isSuspect(sql)) {
            return sql;
        }
        SqlHead head = SqlHead.of(sql);
        if (head.verb().equals("EXPLAIN")
                || head.word().equals("VIEW")
                || head.word().equals("TRIGGER")) {
            return sql; // the plan or the stored definition would show the change
        }
        List<Token> tokens = SqlLexer.tokens(sql);
        int first = 0;
        while (first < tokens.size() && !beginsQuery(tokens.get(first), head)) {
            first++;
        }
        StringBuilder text = new StringBuilder(sql);
        Set<String> tables = new TreeSet<>();
        for (int i = tokens.size() - 1; i > first; i--) { // backwards, so that earlier offsets stay valid
            Token token = tokens.get(i);
            String name = mayBeTable(token, tokens.get(i - 1)) ? AsciiCase.lower(token.text()) : "";
            boolean isCall = i + 1 < tokens.size() && tokens.get(i + 1).isOther('(');
            if (QUERIES.containsKey(name) && !isCall) {
                tables.add(name);
                if (tokens.get(i - 1).isOther('.') && tokens.get(i - 2).text().equalsIgnoreCase("main")) {
                    text.delete(tokens.get(i - 2).start(), token.start());
                }
            }
        }
        if (tables.isEmpty()) {
            return sql;
        }
        String rowid = tokens.stream().anyMatch(token -> token.isWord("ROWID")) ? ", rowid" : "";
        String queries = tables.stream()
                .map(table -> table + " AS (SELECT " + columns(table, rowid) + " FROM " + QUERIES.get(table)
                        + " NOT GLOB '" + SqlText.RESERVED_PREFIX + "*'"
                        + (table.equals(BROKEN_KEYS) ? " ORDER BY 1, 2, 3, 4 LIMIT -1)" : ")"))
                .collect(Collectors.joining(", "));
        int begin = tokens.get(0).isWord("CREATE") ? first : 0; // before a whole write, to cover all its queries
        Token keyword = tokens.get(begin);
        if (!keyword.isWord("WITH")) {
            return text.insert(keyword.start(), "WITH " + queries + " ").toString();
        }
        Token last = tokens.get(begin + 1).isWord("RECURSIVE") ? tokens.get(begin + 1) : keyword;
        return text.insert(last.end(), " " + queries + ",").toString();
    }

    /** Whether the tables that a statement reads, and not the one that it writes, come after this token. */
    private static boolean beginsQuery(Token token, SqlHead head) {
        return token.isWord("SELECT")
                || token.isWord("WITH")
                || token.isWord("FROM") && head.verb().equals("UPDATE");
    }

    /** SQLite also takes a string literal for a table's name. */
    private static boolean mayBeTable(Token token, Token previous) {
        return token.isName()
                || token.kind() == Token.Kind.STRING
                        && (previous.isWord("FROM")
                                || previous.isWord("JOIN")
                                || previous.isOther(',')
                                || previous.isOther('.')
                                || previous.isOther('('));
    }

    private static String columns(String table, String rowid) {
        return table.equals(BROKEN_KEYS)
                ? "*"
                : (table.endsWith("_schema") || table.endsWith("_master") ? SCHEMA_COLUMNS : "*") + rowid;
    }
}
