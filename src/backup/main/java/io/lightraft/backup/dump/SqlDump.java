package io.lightraft.backup.dump;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.connection.StandIns;
import io.lightraft.sql.guard.ShadowTables;
import io.lightraft.sql.schema.HelperIndex;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.schema.TableDefinition;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.StatementScanner;
import io.lightraft.sql.text.Token;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.sqlite.SQLiteConnection;

/**
 * Writes a database as SQL that nc and any sqlite3 can load. It says sqlite_master, the only name that old versions
 * know.
 *
 * <p>The output is that of sqlite3's {@code .dump}, but keeps two more things. One is rowids that inserting the rows in
 * order would not restore, because full-text indexes refer to them. The other is {@code user_version}, which tells
 * applications which migrations have run.
 */
public final class SqlDump {

    /** A script reports to the user who loads it with a query whose only column has this name. */
    public static final String REPORT_COLUMN = "lightraft_report";

    /** Begins a line of such a report that the command {@code load} prints to standard error. */
    public static final String WARNING = "WARNING: ";

    /** ANALYZE's samples are skipped: not every build of sqlite3 has a table for them, and it can collect them again. */
    private static final Set<String> SAMPLES = Set.of("sqlite_stat3", "sqlite_stat4");

    private final Connection connection;
    private final SchemaReader schema;
    private final OutputStream out;
    private boolean writesSchema;

    private SqlDump(Connection connection, OutputStream out) {
        this.connection = connection;
        schema = SchemaReader.of(connection);
        this.out = out;
    }

    /**
     * Dumps a copy of the database.
     *
     * @param only the names of the tables to dump; empty for the whole database
     * @throws ReplicaException.Rejected if one of the tables doesn't exist; nothing has been written then
     */
    public static void write(Path copy, List<String> only, OutputStream out) throws IOException {
        try (SQLiteConnection connection = SqliteConnections.openCopy(copy)) {
            new StandIns(connection, StandIns.Behavior.COPY).defineCollations();
            new SqlDump(connection, out).write(only);
        } catch (SQLException e) {
            throw new IOException("can't read " + copy + ": " + SqlErrors.message(e), e);
        }
    }

    private void write(List<String> only) throws SQLException, IOException {
        List<SchemaObject> objects = schema.objects().stream()
                .filter(object ->
                        !object.sql().isEmpty() && HelperIndex.of(object).isEmpty())
                .toList();
        List<String> names = withShadowTables(only, objects);
        Predicate<String> wanted = name -> only.isEmpty() || names.stream().anyMatch(each -> isSameName(each, name));
        line("PRAGMA foreign_keys=OFF;");
        line("BEGIN TRANSACTION;");
        for (SchemaObject table : tablesInOrder(objects)) {
            if (wanted.test(table.name())) {
                writeTable(table);
            }
        }
        // These come after all rows, so that no trigger fires during the load, and in order: one may need another.
        for (SchemaObject other : objects) {
            if (other.type() != SchemaObject.Type.TABLE && wanted.test(other.table())) {
                line(StatementScanner.terminated(other.sql()));
            }
        }
        if (writesSchema) {
            line("PRAGMA writable_schema=OFF;");
        }
        if (only.isEmpty()) {
            writeHeaderField("user_version");
            writeHeaderField("application_id");
        }
        line("COMMIT;");
    }

    /** sqlite_sequence comes last, because inserting into the other tables changes it. */
    private static List<SchemaObject> tablesInOrder(List<SchemaObject> objects) {
        return objects.stream()
                .filter(object -> object.type() == SchemaObject.Type.TABLE && !SAMPLES.contains(object.name()))
                .sorted(Comparator.comparing(table -> table.name().equals("sqlite_sequence")))
                .toList();
    }

    /** Checks that the tables exist, and adds those in which the virtual ones keep their data. */
    private List<String> withShadowTables(List<String> tables, List<SchemaObject> objects) throws SQLException {
        List<String> names = new ArrayList<>(tables);
        for (String name : tables) {
            SchemaObject table = objects.stream()
                    .filter(object -> object.isTableOrView() && isSameName(object.name(), name))
                    .findAny()
                    .orElseThrow(() -> new ReplicaException.Rejected("no such table: " + name));
            if (table.isVirtualTable()) {
                ShadowTables.names(connection).stream()
                        .filter(table::ownsShadow)
                        .forEach(names::add);
            }
        }
        return names;
    }

    private static boolean isSameName(String one, String other) {
        return AsciiCase.lower(one).equals(AsciiCase.lower(other));
    }

    private void writeTable(SchemaObject table) throws SQLException, IOException {
        String name = table.name();
        String sql = table.sql();
        if (table.isVirtualTable()) {
            // Insert the definition directly: CREATE would also make the shadow tables, which follow with their rows.
            if (!writesSchema) {
                line("PRAGMA writable_schema=ON;");
                writesSchema = true;
            }
            line("INSERT INTO sqlite_master(type,name,tbl_name,rootpage,sql)VALUES('table'," + Token.literal(name) + ","
                    + Token.literal(name) + ",0," + Token.literal(sql) + ");");
            return;
        }
        if (name.equals("sqlite_sequence")) {
            if (firstColumn("SELECT 1 FROM sqlite_sequence LIMIT 1").isEmpty()) {
                return; // its AUTOINCREMENT tables may be gone, and it can't be created directly
            }
            line("DELETE FROM sqlite_sequence;");
        } else if (name.startsWith("sqlite_stat")) {
            line("ANALYZE sqlite_master;"); // creates the table, which CREATE may not
        } else {
            line(StatementScanner.terminated(sql));
        }
        writeRows(schema.table(table));
    }

    private void writeHeaderField(String pragma) throws SQLException, IOException {
        String value = firstColumn("PRAGMA " + pragma).get(0);
        if (!value.equals("0")) {
            line("PRAGMA " + pragma + "=" + value + ";");
        }
    }

    private void writeRows(TableDefinition definition) throws SQLException, IOException {
        String table = definition.name();
        List<String> names = definition.columns().stream()
                .filter(column -> !column.generated())
                .map(column -> Token.quoted(column.name()))
                .collect(Collectors.toCollection(ArrayList::new));
        boolean listsColumns = names.size() < definition.columns().size();
        String rowid = definition.separateRowid();
        if (rowid != null && !table.startsWith("sqlite_") && wouldRenumber(table, rowid)) {
            listsColumns = true;
            names.add(0, Token.quoted(rowid));
        }
        String columnList = listsColumns ? "(" + String.join(",", names) + ")" : "";
        writeInserts(table, names, "INSERT INTO " + Token.quoted(table) + columnList + " VALUES(");
    }

    /** Writes a line for each row: the prefix, then the values of the named columns. */
    private void writeInserts(String table, List<String> names, String prefix) throws SQLException, IOException {
        byte[] insert = prefix.getBytes(UTF_8);
        String literals = names.stream().map(SqlLiterals::asLiteral).collect(Collectors.joining(", "));
        try (PreparedStatement select = connection.prepareStatement(
                        "SELECT " + literals + " FROM " + Token.quoted(table) + " NOT INDEXED");
                ResultSet rows = select.executeQuery()) {
            while (rows.next()) {
                out.write(insert);
                for (int i = 1; i <= names.size(); i++) {
                    out.write(SqlLiterals.readable(rows.getBytes(i)));
                    out.write(i < names.size() ? ',' : ')');
                }
                line(";");
            }
        }
    }

    /** Whether inserting the table's rows in order would give them different rowids. */
    private boolean wouldRenumber(String table, String rowid) throws SQLException {
        return !firstColumn("SELECT 1 FROM (SELECT count(*) AS n, min(" + rowid + ") AS low, max(" + rowid
                        + ") AS high FROM " + Token.quoted(table) + " NOT INDEXED) WHERE low < 1 OR high > n")
                .isEmpty();
    }

    private void line(String text) throws IOException {
        out.write((text + "\n").getBytes(UTF_8));
    }

    private List<String> firstColumn(String query) throws SQLException {
        return Queries.list(connection, query, row -> row.getString(1));
    }
}
