package io.lightraft.sql.state;

import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.file.SqliteConnections;
import io.lightraft.sql.file.SqliteConnections.Instruction;
import io.lightraft.sql.file.WriteConnection;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import io.lightraft.sql.text.WrittenTables;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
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

    /** Lists the tables whose definitions do, or don't, contain the word rowid, depending on the parameter. */
    private static final String TABLES =
            "SELECT name FROM main.sqlite_schema WHERE type = 'table' AND ifnull(instr(lower(sql), 'rowid'), 0) > 0 = ?";

    private static final String DEFINITION =
            "SELECT sql FROM %s.sqlite_schema WHERE type = 'table' AND name = ? COLLATE NOCASE";

    private static final String MENTIONS = "SELECT EXISTS(SELECT 1 FROM main.sqlite_schema WHERE instr(lower(sql), ?1)"
            + " UNION ALL SELECT 1 FROM temp.sqlite_schema WHERE instr(lower(sql), ?1))";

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
                    + " WHERE t.type = 'table' AND instr(lower(t.sql), 'references')"
                    + " AND (f.on_update <> 'NO ACTION' OR f.on_delete <> 'NO ACTION')";

    private static final int MAX_KNOWN = 500;

    private final WriteConnection writer;
    private final SessionCounts counts;
    private final boolean thorough;

    /**
     * For each table, the tables in which its triggers and foreign keys may assign a rowid, directly or indirectly.
     * Null if the schema may have changed.
     */
    private @Nullable Map<String, Set<String>> written;

    private @Nullable Map<String, Set<String>> triggers;

    /** The results of {@link #probes}, by table. */
    private final Map<String, List<String>> probes = new HashMap<>();
    /** Whether any definition contains a word, by that word. */
    private final Map<String, Boolean> wordsOfSchema = new HashMap<>();
    /** The tables that have had the largest rowid since this connection was opened; null until first needed. */
    private @Nullable Set<String> tablesWithLargestRowid;
    /** Whether that set has ever had a table. If not, no schema change or rollback can add one. */
    private boolean everFound;
    /** Whether the current statement may update rows of its table, and the table lacked the largest rowid before. */
    private boolean mayGainIt;
    /** Whether the current statement may fail and keep its rows, and its table had the largest rowid before. */
    private boolean hadIt;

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
        probes.clear();
        wordsOfSchema.clear();
        if (everFound) {
            tablesWithLargestRowid = null; // a table may have been renamed
        }
    }

    /**
     * Looks at the table of a statement that is about to run. Whether an update sets the rowid is not read from its
     * text, as there are too many ways to write that: the table is compared before and after.
     */
    void before(SqlHead head, Statement statement) throws SQLException {
        String table = head.table();
        mayGainIt = table != null && head.countsRows() && mayUpdate(head, statement.sql()) && !isIn(table);
        hadIt = table != null && mayKeepRowsOnFailure(head, statement) && isIn(table);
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
                || mayGainIt;
        if (suspect && (thorough ? isIn(table) : isInByOlderRules(table))) {
            return complaint(table);
        }
        return thorough ? complaintOfOthers(table, head, statement) : null;
    }

    /** The same for a statement that has violated a constraint. OR FAIL and RAISE(FAIL) keep what it wrote so far. */
    @Nullable
    String complaintOfFailed(SqlHead head, Statement statement) throws SQLException {
        String table = head.table();
        if (table == null || !mayKeepRowsOnFailure(head, statement)) {
            return null;
        }
        return !hadIt && isIn(table) ? complaint(table) : complaintOfOthers(table, head, statement);
    }

    private boolean mayKeepRowsOnFailure(SqlHead head, Statement statement) throws SQLException {
        return thorough && head.countsRows() && (AsciiCase.contains(statement.sql(), "fail") || schemaMentions("fail"));
    }

    private @Nullable String complaintOfOthers(String table, SqlHead head, Statement statement) throws SQLException {
        for (String other : others(table, head, statement.sql())) {
            if (isIn(other)) {
                return complaint(other);
            }
        }
        return null;
    }

    private static String complaint(String table) {
        return "the rowid " + LARGEST + " can't be used in table \"" + table + "\": after it SQLite picks rowids"
                + " at random, differently on each node; use a smaller one, or declare the key AUTOINCREMENT";
    }

    private static boolean isGiven(long rowid, Statement statement) {
        return statement.positional().contains(rowid)
                || statement.named().containsValue(rowid)
                || statement.sql().contains(Long.toString(rowid));
    }

    private static boolean mayUpdate(SqlHead head, String sql) {
        return head.verb().equals("UPDATE") || AsciiCase.contains(sql, "conflict");
    }

    private boolean schemaMentions(String word) throws SQLException {
        Boolean known = wordsOfSchema.get(word);
        if (known == null) {
            known = writer.number(MENTIONS, word) > 0;
            wordsOfSchema.put(word, known);
        }
        return known;
    }

    /** Returns the tables, besides its own, in which a statement may assign rowids. */
    private Set<String> others(String table, SqlHead head, String sql) throws SQLException {
        String name = table.toLowerCase(Locale.ROOT);
        // Reading the foreign keys of every table is slow. Skip it for plain INSERTs, which migrations use to log
        // steps.
        boolean onlyInserts = head.verb().equals("INSERT")
                && !mayUpdate(head, sql)
                && !AsciiCase.contains(sql, "replace")
                && !schemaMentions("conflict");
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
            if (tablesWithLargestRowid().contains(some) && isIn(some) && draws(some, statement)) {
                return "table \"" + some + "\" has a row with the rowid " + LARGEST
                        + ": after it SQLite picks rowids at random, differently on each node; give that row another"
                        + " rowid first: UPDATE \"" + some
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
        return isVirtual(table) && !AsciiCase.contains(statement.sql(), "rowid");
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
                    if ((named || finds(probe("main." + Token.quoted(table), "rowid"))) && isIn(table)) {
                        known.add(table);
                        everFound = true;
                    }
                }
            }
            tablesWithLargestRowid = known;
        }
        return known;
    }

    /** Whether a table of this name has the largest rowid, and no AUTOINCREMENT. */
    private boolean isIn(String table) throws SQLException {
        for (String probe : probes(table)) {
            if (finds(probe)) {
                return true;
            }
        }
        return false;
    }

    private boolean isInByOlderRules(String table) throws SQLException {
        return finds(probe(Token.quoted(table), "rowid"))
                && definitions("main", table).stream().noneMatch(sql -> AsciiCase.contains(sql, " autoincrement"));
    }

    /** Returns the queries that look for the largest rowid. A temporary table may have the name of a lasting one. */
    private List<String> probes(String table) throws SQLException {
        List<String> known = probes.get(table);
        if (known == null) {
            known = new ArrayList<>();
            for (String schema : List.of("main", "temp")) {
                if (definitions(schema, table).stream().anyMatch(sql -> !hasSequence(sql))) {
                    addProbe(known, schema, table);
                }
            }
            if (probes.size() == MAX_KNOWN) {
                probes.clear();
            }
            probes.put(table, known);
        }
        return known;
    }

    private void addProbe(List<String> queries, String schema, String table) throws SQLException {
        try {
            String rowid = Rowids.name(writer.connection(), schema, table);
            if (rowid != null) {
                String probe = probe(schema + "." + Token.quoted(table), rowid);
                writer.connection().prepareStatement(probe).close();
                queries.add(probe);
            }
        } catch (SQLException e) {
            if (!SqlErrors.isDeterministic(e)) {
                throw e;
            } // else the table has no rowids, or is a virtual table that can't be opened
        }
    }

    private static String probe(String table, String rowid) {
        return "SELECT 1 FROM " + table + " WHERE " + rowid + " = " + LARGEST;
    }

    private boolean finds(String probe) throws SQLException {
        try {
            return writer.number(probe) > 0;
        } catch (SQLException e) {
            if (SqlErrors.isDeterministic(e)) {
                return false; // the table has no rowids
            }
            throw e;
        }
    }

    private List<String> definitions(String schema, String table) {
        return writer.jdbc().queryForList(DEFINITION.formatted(schema), String.class, table);
    }

    private static boolean hasSequence(String definition) {
        return SqlLexer.tokens(definition).stream().anyMatch(token -> token.isWord("AUTOINCREMENT"));
    }
}
