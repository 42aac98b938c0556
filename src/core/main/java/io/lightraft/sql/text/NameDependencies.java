package io.lightraft.sql.text;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Tells whether changes can affect a query, given a schema. A change spreads through triggers, cascading foreign keys,
 * views and virtual tables. Any word or string of a query counts as a name, so the answer errs on the side of yes.
 * Thread-safe once all definitions are added.
 */
public final class NameDependencies {
    /** The beginnings of the names of tables that describe the file, and so may change with any write. */
    private static final List<String> OF_FILE = List.of("sqlite_", "pragma_", "dbstat", SqlText.RESERVED_PREFIX);

    /** Stands for all of {@link #OF_FILE}. No key has upper-case letters. */
    private static final String FILE = "FILE";

    /** By name, the names whose content may change with it. */
    private final Map<String, Set<String>> dependents = new HashMap<>();

    /** Adds a row of {@code sqlite_schema}, with its {@code type}, {@code tbl_name} and {@code sql}. */
    public void add(String type, String table, String sql) {
        String own = ChangedNames.key(table);
        if (type.equals("trigger")) {
            WrittenTables.of(sql).forEach(written -> link(own, ChangedNames.key(written)));
        } else if (type.equals("view") || isVirtual(sql)) {
            mentioned(sql).forEach(name -> link(name, own));
        } else if (type.equals("table") && (AsciiCase.contains(sql, "cascade") || AsciiCase.contains(sql, "set"))) {
            ChangedNames.namesAfter("REFERENCES", sql).forEach(parent -> link(parent, own));
        }
    }

    private static boolean isVirtual(String sql) {
        SqlLexer lexer = new SqlLexer(sql);
        lexer.next();
        Token second = lexer.next();
        return second != null && second.isWord("VIRTUAL");
    }

    private void link(String name, String dependent) {
        dependents.computeIfAbsent(name, unused -> new HashSet<>()).add(dependent);
    }

    private static Set<String> mentioned(String sql) {
        Set<String> names = new HashSet<>();
        SqlLexer lexer = new SqlLexer(sql);
        for (Token token = lexer.next(); token != null; token = lexer.next()) {
            if (token.isName() || token.kind() == Token.Kind.STRING) {
                names.add(ChangedNames.key(token.text()));
                if (OF_FILE.stream().anyMatch(token::startsWith)) {
                    names.add(FILE);
                }
            }
        }
        return names;
    }

    /** Returns a test of whether the changes can affect the answer of a SELECT. */
    public Predicate<String> affectedBy(ChangedNames changes) {
        if (changes.isEverything()) {
            return query -> true;
        }
        Set<String> affected = new HashSet<>();
        Deque<String> next = new ArrayDeque<>(changes.names());
        next.add(FILE);
        while (!next.isEmpty()) {
            String name = next.remove();
            if (affected.add(name)) {
                next.addAll(dependents.getOrDefault(name, Set.of()));
            }
        }
        return query -> !Collections.disjoint(affected, mentioned(query));
    }
}
