package io.lightraft.sql.state;

import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.file.SqliteConnections;
import io.lightraft.sql.file.SqliteConnections.Instruction;
import io.lightraft.sql.file.WriteConnection;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import io.lightraft.sql.text.WrittenTables;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Refuses rows with the largest possible rowid. Once a table has it, SQLite picks new rowids at random, from a source
 * that can't be replaced. With AUTOINCREMENT it picks none, so there the rowid is harmless.
 *
 * <p>Checks the tables that a statement and its triggers write to. Checking each row as it is written would double the
 * time of a large write. Confined to the thread that uses the writer.
 */
final class LargestRowid {

    private static final String LARGEST = "9223372036854775807";
    private static final List<String> ALIASES = List.of("rowid", "_rowid_", "oid");
    private static final Set<String> BEHIND_SET = Set.of("WHERE", "FROM", "RETURNING");

    private static final String KEY = "SELECT name FROM pragma_table_info(?) WHERE pk = 1 AND upper(type) = 'INTEGER'";
    /** Lists the tables whose definitions do, or don't, contain the word rowid, depending on the parameter. */
    private static final String TABLES =
            "SELECT name FROM sqlite_schema WHERE type = 'table' AND ifnull(instr(lower(sql), 'rowid'), 0) > 0 = ?";

    private static final String DEFINITION =
            "SELECT sql FROM sqlite_schema WHERE type = 'table' AND name = ? COLLATE NOCASE";

    private static final String COLUMNS = "SELECT lower(name) FROM pragma_table_info(?)";
    private static final String TRIGGERS =
            "SELECT sql FROM main.sqlite_schema WHERE type = 'trigger' UNION ALL SELECT sql FROM temp.sqlite_schema"
                    + " WHERE type = 'trigger'";

    /**
     * Lists foreign keys whose actions change rows: the parent table, the child table, and whether the child's rowid
     * may change.
     */
    private static final String CASCADES =
            "SELECT f.\"table\", t.name, EXISTS(SELECT 1 FROM pragma_table_info(t.name) c"
                    + " WHERE c.pk = 1 AND upper(c.type) = 'INTEGER' AND c.name = f.\"from\" COLLATE NOCASE)"
                    + " FROM main.sqlite_schema t, pragma_foreign_key_list(t.name) f"
                    + " WHERE t.type = 'table' AND instr(lower(t.sql), 'references') AND (f.on_update IN ('CASCADE', 'SET DEFAULT') OR f.on_delete <> 'NO ACTION')";

    private static final int MAX_KNOWN = 500;
    private static final int MAX_KNOWN_CHARS = 1_000;

    private final WriteConnection writer;
    private final SessionCounts counts;
    private final boolean thorough;

    /**
     * For each table, the tables in which its triggers and foreign keys may assign a rowid, directly or indirectly.
     * Null if the schema may have changed.
     */
    private @Nullable Map<String, Set<String>> written;

    private @Nullable Map<String, Set<String>> triggers;

    private final Map<String, String> keys = new HashMap<>();
    private final Map<String, String> rowids = new HashMap<>();
    /** Caches whether a statement sets the rowid, by its text. Clients send the same few statements again and again. */
    private final Map<String, Boolean> updates = new HashMap<>();
    /** The tables that have had the largest rowid since this connection was opened; null until first needed. */
    private @Nullable Set<String> tablesWithLargestRowid;

    /**
     * Creates the check for a writer.
     *
     * @param thorough whether to check every way in which the rowid can get into a table; older rules check only some
     */
    LargestRowid(WriteConnection writer, SessionCounts counts, boolean thorough) {
        this.writer = writer;
        this.counts = counts;
        this.thorough = thorough;
    }

    /** Clears the caches. Call this after a schema change, or when one is undone. */
    void forgetSchema() {
        written = null;
        triggers = null;
        keys.clear();
        rowids.clear();
        updates.clear();
        if (tablesWithLargestRowid != null && !tablesWithLargestRowid.isEmpty()) {
            tablesWithLargestRowid = null; // a table may have been renamed
        }
    }

    /** Checks a statement that has just run. Returns an error message if it wrote the largest rowid, or else null. */
    @Nullable
    String complaint(SqlHead head, Statement statement) throws SQLException {
        String table = head.table();
        if (table == null || !head.countsRows() || counts.rowsAffected() == 0 && !thorough) {
            return null;
        }
        boolean suspect = counts.rowid() == Long.MAX_VALUE
                || counts.rowsAffected() > 1
                || isGiven(Long.MAX_VALUE, statement)
                || thorough && mayUpdate(head, statement.sql()) && changesKnownKey(table, statement.sql());
        if (suspect && isIn(table, thorough ? rowid(table) : "rowid")) {
            return complaint(table);
        }
        if (thorough) {
            for (String other : others(table, head, statement.sql())) {
                if (isIn(other, rowid(other))) {
                    return complaint(other);
                }
            }
        }
        return null;
    }

    private static String complaint(String table) {
        return "the rowid " + LARGEST + " can't be used in table \"" + table + "\": behind it SQLite picks rowids"
                + " by chance, on each node another one; use a smaller one, or declare the key AUTOINCREMENT";
    }

    private static boolean isGiven(long rowid, Statement statement) {
        return statement.positional().contains(rowid)
                || statement.named().containsValue(rowid)
                || statement.sql().contains(Long.toString(rowid));
    }

    private static boolean mayUpdate(SqlHead head, String sql) {
        return head.verb().equals("UPDATE") || sql.contains("ONFLICT") || sql.contains("onflict");
    }

    private boolean changesKnownKey(String table, String sql) throws SQLException {
        if (sql.length() > MAX_KNOWN_CHARS) {
            return changesKey(table, sql);
        }
        Boolean known = updates.get(sql);
        if (known == null) {
            known = changesKey(table, sql);
            if (updates.size() == MAX_KNOWN) {
                updates.clear();
            }
            updates.put(sql, known);
        }
        return known;
    }

    /** Whether an UPDATE or an upsert sets the rowid, or the column that is its alias. */
    private boolean changesKey(String table, String sql) throws SQLException {
        SqlLexer lexer = new SqlLexer(sql);
        boolean sets = false;
        for (Token token = lexer.next(); token != null; token = lexer.next()) {
            if (!token.isName()) {
                continue;
            }
            String name = token.text();
            if (token.isWord("SET")) {
                sets = true;
            } else if (sets && BEHIND_SET.contains(name.toUpperCase(Locale.ROOT))) {
                sets = false;
            } else if (sets && (ALIASES.contains(name.toLowerCase(Locale.ROOT)) || name.equalsIgnoreCase(key(table)))) {
                return true;
            }
        }
        return false;
    }

    /** Returns the column that is an alias of the rowid, or an empty string if there is none. */
    private String key(String table) throws SQLException {
        String known = keys.get(table);
        if (known == null) {
            List<String> found = writer.jdbc().queryForList(KEY, String.class, table);
            known = found.isEmpty() ? "" : found.get(0);
            keys.put(table, known);
        }
        return known;
    }

    /** Returns the tables, besides its own, in which a statement may assign rowids. */
    private Set<String> others(String table, SqlHead head, String sql) throws SQLException {
        String name = table.toLowerCase(Locale.ROOT);
        // Reading the foreign keys of every table is slow. Skip it for plain INSERTs, which migrations use to log
        // steps.
        boolean onlyInserts =
                head.verb().equals("INSERT") && !mayUpdate(head, sql) && !sql.contains(" OR ") && !sql.contains(" or ");
        return onlyInserts && !ofTriggers().containsKey(name)
                ? Set.of()
                : written().getOrDefault(name, Set.of());
    }

    /** Returns, for each table with triggers, the tables that they write to directly, and the table itself. */
    private Map<String, Set<String>> ofTriggers() {
        Map<String, Set<String>> known = triggers;
        if (known == null) {
            known = new HashMap<>();
            for (String trigger : writer.jdbc().queryForList(TRIGGERS, String.class)) {
                List<String> tables = List.copyOf(WrittenTables.of(trigger));
                if (!tables.isEmpty()) {
                    known.computeIfAbsent(tables.get(0), on -> new LinkedHashSet<>())
                            .addAll(tables);
                }
            }
            triggers = known;
        }
        return known;
    }

    private Map<String, Set<String>> written() throws SQLException {
        Map<String, Set<String>> known = written;
        if (known == null) {
            Map<String, Set<String>> direct = new HashMap<>();
            Set<String> givesRowids = new HashSet<>();
            ofTriggers().forEach((table, tables) -> {
                direct.put(table, new LinkedHashSet<>(tables));
                givesRowids.addAll(tables);
            });
            writer.jdbc().query(CASCADES, row -> {
                String referring = row.getString(2).toLowerCase(Locale.ROOT);
                direct.computeIfAbsent(row.getString(1).toLowerCase(Locale.ROOT), on -> new LinkedHashSet<>())
                        .add(referring);
                if (row.getBoolean(3)) {
                    givesRowids.add(referring);
                }
            });
            known = new HashMap<>();
            for (String table : direct.keySet()) {
                Set<String> all = closure(table, direct);
                all.retainAll(givesRowids);
                known.put(table, all);
            }
            written = known;
        }
        return known;
    }

    private static Set<String> closure(String table, Map<String, Set<String>> direct) {
        Set<String> all = new LinkedHashSet<>();
        Deque<String> next = new ArrayDeque<>(List.of(table));
        while (!next.isEmpty()) {
            for (String written : direct.getOrDefault(next.remove(), Set.of())) {
                if (all.add(written)) {
                    next.add(written);
                }
            }
        }
        return all;
    }

    /**
     * Checks a statement that is about to run for rows that would get random rowids. A table can have the largest rowid
     * from before this check existed, or from a loaded file.
     *
     * @return an error message, or null if the statement may run
     */
    @Nullable
    String checkRandomRowids(SqlHead head, Statement statement) throws SQLException {
        String table = head.table();
        if (table == null || !head.countsRows() || tablesWithLargestRowid().isEmpty()) {
            return null;
        }
        Set<String> tables = new LinkedHashSet<>(List.of(table));
        tables.addAll(others(table, head, statement.sql()));
        for (String some : tables) {
            if (tablesWithLargestRowid().contains(some) && isIn(some, rowid(some)) && draws(some, statement)) {
                return "table \"" + some + "\" has a row with the rowid " + LARGEST
                        + ": behind it SQLite picks rowids by"
                        + " chance, on each node another one; give that row another one first: UPDATE \"" + some
                        + "\" SET rowid = ... WHERE rowid = " + LARGEST;
            }
        }
        return null;
    }

    /**
     * Whether SQLite may pick a rowid for the statement. Its program always has that step, but skips it if a rowid is
     * given.
     */
    private boolean draws(String table, Statement statement) throws SQLException {
        List<Instruction> program = SqliteConnections.program(writer.connection(), statement.sql());
        for (int i = 1; i < program.size(); i++) {
            boolean given = program.get(i - 1).opcode().equals("NotNull") && givesValues(statement);
            if (program.get(i).opcode().equals("NewRowid") && program.get(i).p3() == 0 && !given) {
                return true;
            }
        }
        return isVirtual(table) && !statement.sql().toLowerCase(Locale.ROOT).contains("rowid");
    }

    /** Whether no value after VALUES can be NULL: there are only literals and non-null parameters. */
    private static boolean givesValues(Statement statement) {
        if (statement.positional().contains(null) || statement.named().containsValue(null)) {
            return false;
        }
        List<Token> tokens = SqlLexer.tokens(statement.sql());
        int at = 0;
        while (at < tokens.size() && !tokens.get(at).isWord("VALUES")) {
            at++;
        }
        int values = at;
        while (at < tokens.size()
                && !tokens.get(at).isWord("ON")
                && !tokens.get(at).isWord("RETURNING")) {
            at++;
        }
        return values < at && tokens.subList(values + 1, at).stream().noneMatch(Token::isName);
    }

    private boolean isVirtual(String table) throws SQLException {
        return writer.number("SELECT rootpage = 0 FROM sqlite_schema WHERE name = ? COLLATE NOCASE", table) > 0;
    }

    private Set<String> tablesWithLargestRowid() throws SQLException {
        Set<String> known = tablesWithLargestRowid;
        if (known == null) {
            known = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
            for (boolean named : new boolean[] {false, true}) { // reading every table's columns is slow
                for (String table : writer.jdbc().queryForList(TABLES, String.class, named)) {
                    if (isIn(table, named ? rowid(table) : "rowid")) {
                        known.add(table);
                    }
                }
            }
            tablesWithLargestRowid = known;
        }
        return known;
    }

    /**
     * Returns a name that refers to the table's rowid. Any table, with or without rowids, may have a column called
     * rowid.
     */
    private String rowid(String table) throws SQLException {
        String known = rowids.get(table);
        if (known == null) {
            List<String> columns = writer.jdbc().queryForList(COLUMNS, String.class, table);
            known = ALIASES.stream()
                    .filter(alias -> !columns.contains(alias))
                    .findFirst()
                    .orElse("rowid");
            rowids.put(table, known);
        }
        return known;
    }

    private boolean isIn(String table, String rowid) throws SQLException {
        try {
            return writer.number("SELECT 1 FROM " + Token.quoted(table) + " WHERE " + rowid + " = " + LARGEST) > 0
                    && !hasSequence(table);
        } catch (SQLException e) {
            if (SqlErrors.isDeterministic(e)) {
                return false; // the table has no rowids
            }
            throw e;
        }
    }

    private boolean hasSequence(String table) {
        return writer.jdbc().queryForList(DEFINITION, String.class, table).stream()
                .anyMatch(sql -> thorough
                        ? SqlLexer.tokens(sql).stream().anyMatch(token -> token.isWord("AUTOINCREMENT"))
                        : sql.toUpperCase(Locale.ROOT).contains(" AUTOINCREMENT"));
    }
}
