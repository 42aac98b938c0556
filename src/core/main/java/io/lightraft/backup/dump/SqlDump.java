package io.lightraft.backup.dump;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.connection.StandIns;
import io.lightraft.sql.connection.ViewColumns;
import io.lightraft.sql.guard.Rowids;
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
import java.util.List;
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

    /**
     * Lists the tables to dump. Skips ANALYZE's samples: not every build of sqlite3 has a table for them, and ANALYZE
     * can collect them again.
     */
    private static final String TABLES = "SELECT name, sql FROM sqlite_schema WHERE type = 'table' AND sql NOT NULL"
            + " AND name NOT IN ('sqlite_stat3', 'sqlite_stat4') ORDER BY name = 'sqlite_sequence', rowid";
    /**
     * Lists indexes, triggers and views. They are written after all rows, so that no trigger fires during the load, and
     * in order of creation, because one may need another.
     */
    private static final String OTHERS =
            "SELECT tbl_name, sql FROM sqlite_schema WHERE type <> 'table' AND sql NOT NULL ORDER BY rowid";

    /** Lists the shadow tables in which a virtual table keeps its content. */
    private static final String SHADOWS = """
            SELECT shadow.name FROM pragma_table_list AS shadow, pragma_table_list AS whole
            WHERE whole.name = ? COLLATE NOCASE AND whole.type = 'virtual' AND shadow.type = 'shadow'
            AND substr(shadow.name, 1, length(whole.name) + 1) = whole.name || '_' COLLATE NOCASE""";

    private final Connection connection;
    private final OutputStream out;
    private boolean writesSchema;

    private SqlDump(Connection connection, OutputStream out) {
        this.connection = connection;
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
        ViewColumns.learn(connection);
        List<String> known = column("SELECT name FROM sqlite_schema WHERE type IN ('table', 'view')");
        for (String name : only) {
            if (known.stream().noneMatch(name::equalsIgnoreCase)) {
                throw new ReplicaException.Rejected("no such table: " + name);
            }
        }
        List<String> names = new ArrayList<>(only);
        for (String name : only) {
            names.addAll(column(SHADOWS, name));
        }
        Predicate<String> wanted = name -> only.isEmpty() || names.stream().anyMatch(name::equalsIgnoreCase);
        line("PRAGMA foreign_keys=OFF;");
        line("BEGIN TRANSACTION;");
        for (List<String> table : texts(TABLES)) {
            if (wanted.test(table.get(0))) {
                table(table.get(0), table.get(1));
            }
        }
        for (List<String> other : texts(OTHERS)) {
            if (wanted.test(other.get(0))) {
                line(StatementScanner.terminated(other.get(1)));
            }
        }
        if (writesSchema) {
            line("PRAGMA writable_schema=OFF;");
        }
        if (only.isEmpty()) {
            number("user_version");
            number("application_id");
        }
        line("COMMIT;");
    }

    private void table(String name, String sql) throws SQLException, IOException {
        if (AsciiCase.lower(sql).startsWith("create virtual table")) {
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
            if (column("SELECT 1 FROM sqlite_sequence LIMIT 1").isEmpty()) {
                return; // its AUTOINCREMENT tables may be gone, and it can't be created directly
            }
            line("DELETE FROM sqlite_sequence;");
        } else {
            line(name.startsWith("sqlite_stat") ? "ANALYZE sqlite_master;" : StatementScanner.terminated(sql));
        }
        rows(name);
    }

    private void number(String pragma) throws SQLException, IOException {
        String value = column("PRAGMA " + pragma).get(0);
        if (!value.equals("0")) {
            line("PRAGMA " + pragma + "=" + value + ";");
        }
    }

    private void rows(String table) throws SQLException, IOException {
        List<String> all = column("SELECT name FROM pragma_table_xinfo(?)", table);
        List<String> columns = column("SELECT name FROM pragma_table_xinfo(?) WHERE hidden = 0", table);
        boolean named = columns.size() < all.size(); // the other columns are generated
        List<String> names = columns.stream().map(Token::quoted).collect(Collectors.toCollection(ArrayList::new));
        String rowid = Rowids.name(connection, "main", table);
        if (rowid != null && wouldRenumber(table, rowid)) {
            named = true;
            names.add(0, Token.quoted(rowid));
        }
        byte[] insert = ("INSERT INTO " + Token.quoted(table) + (named ? "(" + String.join(",", names) + ")" : "")
                        + " VALUES(")
                .getBytes(UTF_8);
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
        // A primary key is the rowid only if it has no index, which INTEGER PRIMARY KEY DESC has.
        boolean hasHiddenRowid = !column("""
                SELECT 1 FROM pragma_table_list(?1) WHERE schema = 'main' AND NOT wr AND name NOT GLOB 'sqlite_*'
                  AND (NOT EXISTS(SELECT 1 FROM pragma_table_info(?1) WHERE pk)
                    OR EXISTS(SELECT 1 FROM pragma_index_list(?1) WHERE origin = 'pk'))""", table).isEmpty();
        return hasHiddenRowid
                && !column("SELECT 1 FROM (SELECT count(*) AS n, min(" + rowid + ") AS low, max(" + rowid
                                + ") AS high FROM " + Token.quoted(table) + " NOT INDEXED) WHERE low < 1 OR high > n")
                        .isEmpty();
    }

    private void line(String text) throws IOException {
        out.write((text + "\n").getBytes(UTF_8));
    }

    private List<String> column(String query, String... parameter) throws SQLException {
        return texts(query, parameter).stream().map(row -> row.get(0)).collect(Collectors.toCollection(ArrayList::new));
    }

    private List<List<String>> texts(String query, String... parameter) throws SQLException {
        return Queries.list(connection, query, SqlDump::texts, (Object[]) parameter);
    }

    private static List<String> texts(ResultSet row) throws SQLException {
        List<String> texts = new ArrayList<>();
        for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
            texts.add(row.getString(i));
        }
        return texts;
    }
}
