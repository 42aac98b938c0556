package io.lightraft.sql.feed;

import io.lightraft.sql.command.Rules;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.schema.CurrentSchema;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a connection's triggers in step with the watched names and the schema, and notes how each table changed. A
 * connection on which either has changed is closed after its SQLite transaction, so only a ROLLBACK TO can undo
 * something here unannounced.
 */
final class WatchedSchema {

    private final WriteConnection writer;
    private final Rules rules;
    /** By id. */
    private final List<Watch> watches = new ArrayList<>();
    /** Those that the current transaction has affected. */
    private final Set<Watch> affected = new HashSet<>();

    private boolean definitionsMentionReplace;
    /** Whether a statement has changed the schema or the watched names since they were read. */
    private boolean stale;
    /** The schemas' versions at the last refresh; null while nothing has changed on this connection. */
    private @Nullable List<Long> versions;

    WatchedSchema(WriteConnection writer, Rules rules) {
        this.writer = writer;
        this.rules = rules;
    }

    /** Reads the watched tables, and creates their triggers. No transaction may be open. */
    void open() throws SQLException {
        writer.execute("BEGIN"); // another connection may be changing the schema
        read();
        writer.commit();
        forgetTransaction();
    }

    /** Whether no name has ever been watched on this connection, even one that is yet to be read. */
    boolean isEmpty() {
        return watches.isEmpty() && !stale;
    }

    Watch get(int id) {
        return watches.get(id);
    }

    /** Returns the watch of a table that exists. */
    Optional<Watch> watchOf(String table) {
        String name = AsciiCase.lower(table);
        return watches.stream()
                .filter(watch ->
                        watch.table != null && AsciiCase.lower(watch.name).equals(name))
                .findAny();
    }

    /** Gives a table a reset if it is watched, and its rows can't be listed. It is spelled as in the schema. */
    void resetIfUnlisted(String name) {
        for (Watch watch : watches) {
            WatchedTable table = watch.table;
            if (table != null && table.resetsOnly && table.name.equals(name)) {
                affect(watch).needsReset = true;
            }
        }
    }

    /** Whether a statement, a constraint or a trigger may resolve conflicts by REPLACE. */
    boolean mayReplace(String statement) {
        return definitionsMentionReplace || mentionsReplace(statement);
    }

    private boolean mentionsReplace(String sql) {
        if (!AsciiCase.contains(sql, "replace")) {
            return false;
        }
        if (!rules.findsAllReplacedRows()) {
            return true;
        }
        // A literal or a call of replace() must not cause a reset.
        List<Token> tokens = SqlLexer.tokens(sql);
        for (int i = 0; i + 1 < tokens.size(); i++) {
            if (tokens.get(i).isWord("REPLACE") && !tokens.get(i + 1).isOther('(')) {
                return true;
            }
        }
        return false;
    }

    /** Notes that the schema or the watched names are being changed. */
    void invalidate() {
        stale = true;
        writer.markForReopen();
    }

    /** Catches up with changes, and with rollbacks of them. */
    void refresh() throws SQLException {
        if (stale || hasOtherVersions()) {
            read();
            stale = false;
            versions = readVersions();
        }
    }

    private boolean hasOtherVersions() throws SQLException {
        return versions != null && !versions.equals(readVersions());
    }

    /** Whether anything has been changed on this connection. A rollback may then undo it at any time. */
    boolean mayNeedRefresh() {
        return stale || versions != null;
    }

    private List<Long> readVersions() throws SQLException {
        return List.of(writer.number("PRAGMA main.schema_version"), writer.number("PRAGMA temp.schema_version"));
    }

    @SuppressWarnings("try")
    private void read() throws SQLException {
        List<String> names = new StoredChanges(writer.connection()).watched();
        if (names.isEmpty() && watches.isEmpty()) {
            return;
        }
        for (String name : names) {
            if (watches.stream().noneMatch(watch -> watch.name.equals(name))) {
                watches.add(new Watch(watches.size(), name));
            }
        }
        try (LiftedLimits limits = new LiftedLimits(writer.connection())) {
            CurrentSchema schema = new CurrentSchema(writer.connection());
            definitionsMentionReplace = schema.all().stream().anyMatch(object -> mentionsReplace(object.sql()));
            Map<String, String> definitions = definitionsByTable(schema.main().objects());
            Map<String, String> triggers = new TreeMap<>();
            for (Watch watch : watches) {
                update(watch, names.contains(watch.name), definitions.getOrDefault(AsciiCase.lower(watch.name), ""));
                triggers.putAll(watch.triggers);
            }
            CaptureTriggers.install(writer.connection(), triggers);
        }
    }

    /** Returns the definitions of each table and its indexes, by its name in lower case. */
    private static Map<String, String> definitionsByTable(List<SchemaObject> objects) {
        return objects.stream()
                .filter(object -> object.type() == SchemaObject.Type.TABLE || object.type() == SchemaObject.Type.INDEX)
                .sorted(Comparator.comparing(SchemaObject::sql))
                .collect(
                        Collectors.toMap(object -> AsciiCase.lower(object.table()), SchemaObject::sql, String::concat));
    }

    private void update(Watch watch, boolean isWatched, String definitions) throws SQLException {
        WatchedTable before = watch.table;
        if (isWatched && before != null && definitions.equals(watch.definitions)) {
            return;
        }
        WatchedTable now = isWatched ? WatchedTable.describe(writer.connection(), watch.name, rules) : null;
        boolean wasCreatedOrDropped = (before == null) != (now == null);
        if (isWatched != watch.isWatched || wasCreatedOrDropped) {
            affect(watch).needsReset = true;
        } else if (before != null && now != null && !before.columnNames().equals(now.columnNames())) {
            // After two changes the names no longer tell what became of the values: DROP COLUMN a, ADD COLUMN a.
            affect(watch).needsReset |= watch.columnsChanged;
            watch.columnsChanged = true;
        }
        watch.isWatched = isWatched;
        watch.table = now;
        watch.definitions = definitions;
        watch.triggers = now == null ? Map.of() : CaptureTriggers.of(now, watch.id);
    }

    /** Notes that the current transaction concerns a watch, and returns it. */
    Watch affect(Watch watch) {
        affected.add(watch);
        return watch;
    }

    boolean isAffected() {
        return !affected.isEmpty();
    }

    /** Returns the watches that the current transaction concerns, by name. */
    List<Watch> affected() {
        List<Watch> sorted = new ArrayList<>(affected);
        sorted.sort(Comparator.comparing(watch -> watch.name));
        return sorted;
    }

    void forgetTransaction() {
        affected.forEach(Watch::forgetTransaction);
        affected.clear();
    }
}
