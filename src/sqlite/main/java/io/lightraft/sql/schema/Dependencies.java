package io.lightraft.sql.schema;

import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Which tables and views use which others, directly or not. Names are in lower case. Not thread-safe. */
public final class Dependencies {

    /** For each name, those that use it directly. */
    private final Map<String, Set<String>> users = new HashMap<>();

    /**
     * Judges a schema by names alone, which gives the same answer with every build of SQLite, and errs towards too many
     * uses. A view or a virtual table uses each name in its definition. A table uses the names in its triggers, and the
     * tables that refer to it, as its changes may cascade to them.
     */
    public static Dependencies byNames(List<SchemaObject> schema) {
        Dependencies dependencies = new Dependencies();
        for (SchemaObject object : schema) {
            String owner = AsciiCase.lower(object.table());
            object.parents().forEach(parent -> dependencies.add(parent, owner));
            if (object.runsCode()) {
                SqlLexer.tokens(object.sql()).stream()
                        .filter(token -> token.isName() || token.kind() == Token.Kind.STRING) // which may be a name too
                        .forEach(token -> dependencies.add(owner, AsciiCase.lower(token.text())));
            }
        }
        return dependencies;
    }

    public void add(String user, String used) {
        users.computeIfAbsent(used, name -> new LinkedHashSet<>()).add(user);
    }

    /** Returns the given names and all that use them, each with the nearest of the given names that it uses. */
    public Map<String, String> usersOf(Set<String> names) {
        Map<String, String> origins = new LinkedHashMap<>();
        names.forEach(name -> origins.put(name, name));
        Deque<String> unvisited = new ArrayDeque<>(names);
        while (!unvisited.isEmpty()) {
            String used = unvisited.remove();
            for (String user : users.getOrDefault(used, Set.of())) {
                if (!origins.containsKey(user)) {
                    origins.put(user, origins.get(used));
                    unvisited.add(user);
                }
            }
        }
        return origins;
    }
}
