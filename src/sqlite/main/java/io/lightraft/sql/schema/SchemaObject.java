package io.lightraft.sql.schema;

import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.Token;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A row of {@code sqlite_schema}.
 *
 * @param table the table or view that an index or a trigger is on; for others, their own name
 * @param rootPage 0 for views, triggers and virtual tables. It is valid only for the file that it was read from
 * @param sql the CREATE statement; empty for an index that a constraint implies
 */
public record SchemaObject(Type type, String name, String table, int rootPage, String sql) {

    public enum Type {
        TABLE,
        INDEX,
        VIEW,
        TRIGGER;

        /** Returns the name as sqlite_schema has it. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Whether it is an implied index, or belongs to one of SQLite's or Lightraft's own tables. */
    public boolean isInternal() {
        String owner = AsciiCase.lower(table);
        return sql.isEmpty() || owner.startsWith("sqlite_") || owner.startsWith(SqlText.RESERVED_PREFIX + "_");
    }

    public boolean isTableOrView() {
        return type == Type.TABLE || type == Type.VIEW;
    }

    /** Whether it is a table that is not virtual. */
    public boolean isStoredTable() {
        return type == Type.TABLE && rootPage > 0;
    }

    /** Whether it is a view, a trigger or a virtual table, whose use may read or write other tables. */
    public boolean runsCode() {
        return type == Type.VIEW || type == Type.TRIGGER || isVirtualTable();
    }

    /** Whether its definition has the keyword AUTOINCREMENT, and not just a name or comment with that word. */
    public boolean hasAutoincrement() {
        return TableDefinition.hasAutoincrement(sql);
    }

    /** Whether one of a table's constraints says ON CONFLICT with that algorithm, such as REPLACE. */
    public boolean resolvesConflictsBy(String algorithm) {
        List<Token> tokens = SqlLexer.tokens(sql);
        return IntStream.range(1, tokens.size())
                .anyMatch(i ->
                        tokens.get(i - 1).isWord("CONFLICT") && tokens.get(i).isWord(algorithm));
    }

    /** Returns the tables that its foreign keys refer to, in lower case. They need not exist. */
    public Set<String> parents() {
        if (!isStoredTable() || !AsciiCase.contains(sql, "references")) {
            return Set.of();
        }
        Set<String> parents = new HashSet<>();
        List<Token> tokens = SqlLexer.tokens(sql);
        for (int i = 1; i < tokens.size(); i++) {
            if (tokens.get(i - 1).isWord("REFERENCES")) { // a reserved word, so never a name
                parents.add(AsciiCase.lower(tokens.get(i).text()));
            }
        }
        return parents;
    }

    /** Whether a shadow table belongs to this table. Its name is this one's, an underscore, and one more word. */
    public boolean ownsShadow(String shadow) {
        String owner = shadow.substring(0, Math.max(0, shadow.lastIndexOf('_')));
        return isVirtualTable() && AsciiCase.lower(owner).equals(AsciiCase.lower(name));
    }

    public boolean isVirtualTable() {
        return type == Type.TABLE && rootPage == 0;
    }

    /** Returns the module of a virtual table, in lower case. */
    public Optional<String> module() {
        if (!isVirtualTable()) {
            return Optional.empty();
        }
        return SqlLexer.tokens(sql).stream()
                .dropWhile(token -> !token.isWord("USING"))
                .skip(1)
                .findFirst()
                .map(token -> AsciiCase.lower(token.text()));
    }
}
