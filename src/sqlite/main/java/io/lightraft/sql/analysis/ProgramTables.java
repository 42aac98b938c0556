package io.lightraft.sql.analysis;

import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.schema.SchemaCatalog;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlText;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The tables that SQLite's program for a query, INSERT, UPDATE or DELETE opens, as EXPLAIN lists them. */
final class ProgramTables {

    /** The columns of EXPLAIN. */
    private static final int ADDRESS = 1;

    private static final int OPCODE = 2;

    private static final int P1 = 3;
    private static final int P2 = 4;
    private static final int P3 = 5;
    private static final int P4 = 6;

    private static final int MAIN_DATABASE = 0;

    /** Functions that report on the connection, or run SQL of their own. EXPLAIN adds the number of arguments. */
    private static final Set<String> READ_ANYTHING =
            Set.of("changes(0)", "total_changes(0)", "last_insert_rowid(0)", "rtreecheck(-1)");

    /** The virtual tables that read only their arguments. */
    private static final List<String> TABLE_FUNCTIONS = List.of("json_each", "json_tree", "jsonb_each", "jsonb_tree");

    private final SchemaCatalog catalog;
    private final Set<String> tableFunctions;
    private final Set<String> read = new HashSet<>();
    private final Set<String> written = new HashSet<>();
    private final WriteAccess.Builder access = new WriteAccess.Builder();
    private final JsonFlow json = new JsonFlow();
    private boolean usesVirtualTables;
    private boolean writesVirtualTables;
    private boolean readsAll;
    private boolean writesAll;
    private boolean isRejected;

    /** Whether SQLite has refused the text for its length. It may accept it without EXPLAIN. */
    private boolean isTooLong;

    private ProgramTables(SchemaCatalog catalog, Set<String> tableFunctions) {
        this.catalog = catalog;
        this.tableFunctions = tableFunctions;
    }

    /** Returns how programs name the {@link #TABLE_FUNCTIONS}: by addresses that last as long as the connection. */
    static Set<String> tableFunctions(Connection connection, SchemaCatalog catalog) throws SQLException {
        Set<String> addresses = new HashSet<>();
        for (String name : TABLE_FUNCTIONS) {
            if (catalog.find(name) == null) {
                Queries.forEach(connection, "EXPLAIN SELECT * FROM " + name + "(1)", instruction -> {
                    if (instruction.getString(OPCODE).equals("VOpen")) {
                        addresses.add(instruction.getString(P4));
                    }
                });
            }
        }
        return addresses;
    }

    /**
     * Compiles a statement. One that SQLite rejects uses every table, as a change of the schema may make it valid.
     *
     * @param catalog the schema that the connection has loaded
     * @param tableFunctions the connection's {@link #tableFunctions}
     */
    static ProgramTables of(Connection connection, SchemaCatalog catalog, Set<String> tableFunctions, String sql)
            throws SQLException {
        ProgramTables tables = new ProgramTables(catalog, tableFunctions);
        try {
            Queries.forEach(connection, "EXPLAIN " + sql, tables::addInstruction);
        } catch (SQLException e) {
            if (!SqlErrors.isPrimary(e, SqlErrors.ERROR) && !SqlErrors.isPrimary(e, SqlErrors.TOO_BIG)) {
                throw e;
            }
            tables.writesAll = true;
            tables.isRejected = true;
            tables.isTooLong = SqlErrors.isPrimary(e, SqlErrors.TOO_BIG);
        }
        return tables;
    }

    TableSet reads() {
        return readsAll || writesAll ? TableSet.ALL : TableSet.of(read).union(writes());
    }

    TableSet writes() {
        return writesAll ? TableSet.ALL : TableSet.of(written);
    }

    WriteAccess access(boolean inserts) {
        WriteAccess tables = readsAll || writesAll ? WriteAccess.UNKNOWN : access.build(inserts);
        return new WriteAccess(
                tables.used(), tables.searched(), tables.probed(), tables.keyed(), isRejected || passesJson());
    }

    /** False for a statement that can't run on this connection. */
    boolean passesJson() {
        return isTooLong || json.passesJson();
    }

    Set<String> knownReads() {
        return read;
    }

    Set<String> knownWrites() {
        return written;
    }

    boolean usesVirtualTables() {
        return usesVirtualTables;
    }

    boolean writesVirtualTables() {
        return writesVirtualTables;
    }

    private void addInstruction(ResultSet instruction) throws SQLException {
        String opcode = instruction.getString(OPCODE);
        int p1 = instruction.getInt(P1);
        access.add(instruction.getInt(ADDRESS), opcode, p1);
        json.add(instruction.getInt(ADDRESS), opcode, instruction.getInt(P2));
        switch (opcode) {
            case "OpenRead", "ReopenIdx" -> {
                int root = instruction.getInt(P2);
                addRead(instruction.getInt(P3), root)
                        .ifPresent(table -> access.opened(p1, table, /* writes= */ false, isUnique(root)));
            }
            case "OpenWrite" ->
                addWrite(instruction.getInt(P3), instruction.getInt(P2))
                        .ifPresent(table -> access.opened(p1, table, /* writes= */ true, /* isUnique= */ false));
            case "Clear" -> addWrite(instruction.getInt(P2), p1).ifPresent(access::cleared);
            case "VOpen" -> {
                usesVirtualTables = true;
                readsAll |= !tableFunctions.contains(instruction.getString(P4));
            }
            case "VUpdate" -> {
                usesVirtualTables = true;
                writesVirtualTables = true;
                writesAll = true;
            }
            case "Function", "PureFunc" -> {
                readsAll |= READ_ANYTHING.contains(instruction.getString(P4));
                json.addCall(instruction.getString(P4));
            }
            case "AggStep", "AggStep1", "AggValue", "AggFinal" -> json.addCall(instruction.getString(P4));
            default -> {}
        }
    }

    private Optional<String> addRead(int database, int rootPage) {
        Optional<String> table = trackedTable(database, rootPage);
        table.ifPresentOrElse(read::add, () -> readsAll = true);
        return table;
    }

    private Optional<String> addWrite(int database, int rootPage) {
        Optional<String> table = trackedTable(database, rootPage);
        table.ifPresentOrElse(written::add, () -> writesAll = true);
        return table;
    }

    /** SQLite stores the first words of a definition in its own spelling. */
    private boolean isUnique(int rootPage) {
        SchemaObject tree = catalog.atRootPage(rootPage);
        return tree != null && !tree.sql().startsWith("CREATE INDEX");
    }

    /** Returns the table that a b-tree belongs to, if it is one that only statements change. */
    private Optional<String> trackedTable(int database, int rootPage) {
        SchemaObject tree = database == MAIN_DATABASE ? catalog.atRootPage(rootPage) : null;
        if (tree == null) {
            return Optional.empty();
        }
        String table = AsciiCase.lower(tree.table());
        boolean isInternal = table.startsWith(SqlText.RESERVED_PREFIX) || table.startsWith("sqlite_stat");
        return isInternal ? Optional.empty() : Optional.of(table);
    }
}
