package io.lightraft.sql.apply;

import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Sha256;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.StatementCache;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.table.InternalTables;
import io.lightraft.sql.table.RunningHash;
import io.lightraft.sql.text.SessionTime;
import io.lightraft.sql.text.SqlHead;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * Refuses statements that no node could apply. Clients will send them again, which could crash all nodes again, so they
 * are refused until an operator allows them. At first a statement is refused only with the same values, since a value
 * may be to blame. Once the same text was given up twice, it is refused with any values, since a trigger may be to
 * blame. Kept in the registry of the replicated state, under {@code refused/INDEX/HASH}.
 */
public final class RefusedStatements {

    private static final String PREFIX = "refused/";
    private static final String ANY = "*";
    private static final int MAX_TEXTS = 100;
    private static final int MAX_VALUES = 20;
    private static final int MAX_SHOWN_CHARS = 500;
    private static final int HASH_CHARS = 32;

    /** The hashes of the refused values, by the hash of the statement's text and then by the index of its entry. */
    private final Map<String, Map<Long, Set<String>>> byHash = new HashMap<>();

    /** An entry of the registry, whose value is the hashes of the refused values, a space, and the statement's text. */
    private record Stored(long index, String textHash, String valueHashes, String shownText) {
        static Stored parse(String name, String value) {
            int slash = name.lastIndexOf('/');
            int space = value.indexOf(' ');
            return new Stored(
                    Long.parseLong(name.substring(PREFIX.length(), slash)),
                    name.substring(slash + 1),
                    value.substring(0, space),
                    value.substring(space + 1));
        }
    }

    private RefusedStatements() {}

    /** Whether a name in the registry stands for a refused statement. */
    static boolean isRefusal(String name) {
        return name.startsWith(PREFIX);
    }

    static RefusedStatements read(WriteConnection writer) {
        RefusedStatements refused = new RefusedStatements();
        InternalTables.registry(writer.jdbc()).forEach((name, value) -> {
            if (isRefusal(name)) {
                Stored stored = Stored.parse(name, value);
                refused.byHash
                        .computeIfAbsent(stored.textHash, hash -> new TreeMap<>())
                        .put(stored.index, Set.of(stored.valueHashes.split(",")));
            }
        });
        return refused;
    }

    /** Returns the failure to report instead of running a statement, or null if it may run. */
    StatementResult.@Nullable Failed refusal(Statement statement) {
        Map<Long, Set<String>> entries = byHash.isEmpty() ? null : byHash.get(hash(statement.sql()));
        if (entries == null) {
            return null;
        }
        String values = hashOfValues(statement);
        boolean wasGivenUpTwice = entries.size() > 1;
        boolean isRefused = wasGivenUpTwice
                || entries.values().stream().anyMatch(known -> known.contains(ANY) || known.contains(values));
        return isRefused ? failure(entries.keySet().iterator().next()) : null;
    }

    /** Returns the result of a given-up entry, which its statements also get when they are sent again. */
    static StatementResult.Failed failure(long index) {
        return new StatementResult.Failed(
                SqlErrors.REFUSED,
                "no node could apply this write when it came at index " + index
                        + " of the log, so it is refused. Nothing was"
                        + " done. An operator finds the reason in the nodes' logs, and allows it again by DELETE /admin/skip/"
                        + index + ".");
    }

    /** Refuses a command's statements from now on. Call this in the transaction that applies its entry as failed. */
    static void add(WriteConnection writer, long index, Command command) throws SQLException {
        Map<String, Set<String>> texts = new LinkedHashMap<>();
        for (Statement statement : culprits(command, writer.cache())) {
            if (texts.size() < MAX_TEXTS || texts.containsKey(statement.sql())) {
                texts.computeIfAbsent(statement.sql(), text -> new LinkedHashSet<>())
                        .add(hashOfValues(statement));
            }
        }
        for (Map.Entry<String, Set<String>> text : texts.entrySet()) {
            String values = text.getValue().size() > MAX_VALUES ? ANY : String.join(",", text.getValue());
            InternalTables.register(
                    writer,
                    PREFIX + index + "/" + hash(text.getKey()),
                    values + " " + StringUtils.truncate(text.getKey(), MAX_SHOWN_CHARS));
        }
    }

    /** Returns the statements to blame: those that write, or all of them if none writes. */
    private static List<Statement> culprits(Command command, StatementCache cache) {
        List<Statement> all = new ArrayList<>();
        command.forEachStatement(all::add);
        List<Statement> writing = all.stream()
                .filter(statement -> {
                    SqlHead head = cache.get(statement.sql()).head();
                    return head.countsRows() || head.changesSchema();
                })
                .toList();
        return writing.isEmpty() ? all : writing;
    }

    /**
     * Returns the refused statements, truncated, by the index of their entry and then by their name in the registry.
     */
    public static Map<Long, Map<String, String>> list(Map<String, String> registry) {
        Map<Long, Map<String, String>> refused = new TreeMap<>();
        registry.forEach((name, value) -> {
            if (isRefusal(name)) {
                Stored stored = Stored.parse(name, value);
                refused.computeIfAbsent(stored.index, index -> new TreeMap<>()).put(name, stored.shownText);
            }
        });
        return refused;
    }

    private static String hashOfValues(Statement statement) {
        long positional = RunningHash.foldValues(1, statement.positional().toArray());
        Map<String, @Nullable Object> given = SessionTime.givenValues(statement);
        long named = RunningHash.foldValues(positional, given.keySet().toArray());
        return Long.toHexString(RunningHash.foldValues(named, given.values().toArray()));
    }

    private static String hash(String text) {
        return Sha256.hex(text).substring(0, HASH_CHARS);
    }
}
