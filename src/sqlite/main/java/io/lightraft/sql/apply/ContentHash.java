package io.lightraft.sql.apply;

import io.lightraft.common.ContentDigest;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.connection.Cursor;
import io.lightraft.sql.connection.Prepared;
import io.lightraft.sql.function.LongTextFunctions;
import io.lightraft.sql.function.VectorFunctions;
import io.lightraft.sql.schema.TableList;
import io.lightraft.sql.table.RunningHash;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConnection;

/**
 * Computes a hash of everything in a database that users can see: the schema, and the rows of every table in key order.
 * The physical layout may differ between equal databases and doesn't count: free pages, and the segments of a full-text
 * index, which depend on where transactions ended. But all indexes must match their tables, so the findings of SQLite's
 * integrity check go into the hash. Lightraft's own tables are left out.
 *
 * <p>The text of each query is hashed too, and backups store the hash. So no query may change, nor use the catalog.
 * Each query's rows also get a hash of their own, which is not stored, and names what differs.
 */
final class ContentHash {

    private static final String SCHEMA = "SELECT type, name, tbl_name, sql FROM sqlite_schema"
            + " WHERE tbl_name NOT LIKE '\\_lightraft\\_%' ESCAPE '\\' ORDER BY type, name";

    /**
     * Builds one query per table. Skips dbstat tables, which would expose the file's layout. Sorts the statistics
     * tables, because ANALYZE visits tables in whatever order its connection learned of them.
     */
    private static final String TABLES = """
            SELECT CASE
                WHEN l.name LIKE 'sqlite\\_stat%' ESCAPE '\\' THEN 'SELECT * FROM ' || l.name || ' ORDER BY 1, 2, 3'
                ELSE iif(l.wr, 'SELECT * FROM "', 'SELECT rowid, * FROM "') || replace(l.name, '"', '""') || '"'
                  || iif(l.type = 'table', ' NOT INDEXED', iif(l.wr, '', ' ORDER BY rowid')) END
            FROM pragma_table_list l JOIN sqlite_schema s ON s.name = l.name AND s.type = 'table'
            WHERE l.schema = 'main' AND l.type IN ('table', 'virtual') AND s.sql NOT LIKE '%USING dbstat%'
              AND l.name NOT LIKE '\\_lightraft\\_%' ESCAPE '\\'
            ORDER BY l.name""";

    /** Lists what the integrity check finds, except for CHECK constraints: they might depend on the time. */
    private static final String DAMAGE = "SELECT integrity_check FROM pragma_integrity_check"
            + " WHERE integrity_check <> 'ok' AND integrity_check NOT LIKE 'CHECK constraint failed%'";

    /** Finds the name in a query that {@link #TABLES} has built. */
    private static final Pattern TABLE_NAME = Pattern.compile("FROM (?:\"(.*)\"|(\\w+))", Pattern.DOTALL);

    private static final int MAX_NAME_CHARS = 200;

    private final Connection connection;
    private final Runnable onDamage;
    private final List<ContentDigest.Part> parts = new ArrayList<>();
    private long hash;

    private ContentHash(Connection connection, Runnable onDamage) {
        this.onDamage = onDamage;
        this.connection = connection;
    }

    /**
     * Prepares a new reader for hashing. Replaces SQLite's text functions, which can take hours on long texts in an
     * index and can't be interrupted.
     *
     * @param rules those of the database. Virtual columns and indexes must be computed as by the release that has them
     */
    static void prepare(SQLiteConnection reader, ClusterLimits limits, Rules rules) throws SQLException {
        VectorFunctions.define(reader, rules);
        LongTextFunctions.replaceAllButLike(
                reader, Math.max(limits.maxValueBytes(), ClusterLimits.DEFAULT.maxValueBytes()));
        LongTextFunctions.replaceLike(reader);
    }

    /**
     * Hashes the database, reading everything once in the connection's open transaction.
     *
     * @return 16 hexadecimal digits; an unreadable database gets a different hash than a readable one
     */
    static String of(Connection connection) throws SQLException {
        return digest(connection, () -> {}).hash();
    }

    /**
     * Like {@link #of}, with the hashes of the parts.
     *
     * @param onDamage called at each sign of damaged pages
     */
    static ContentDigest digest(Connection connection, Runnable onDamage) throws SQLException {
        ContentHash content = new ContentHash(connection, onDamage);
        content.addPart("the schema", SCHEMA, row -> true);
        TableList.learnViews(connection);
        List<String> tables = new ArrayList<>();
        content.add(TABLES, row -> tables.add(String.valueOf(row[0])));
        for (String table : tables) {
            content.addTable(table);
        }
        content.addPart("the integrity check", DAMAGE, row -> {
            if (DamageCheck.reportsDamagedPages(row)) {
                onDamage.run();
            }
            return true;
        });
        return new ContentDigest(hex(content.hash), List.copyOf(content.parts));
    }

    private static String hex(long hash) {
        return String.format("%016x", hash);
    }

    private void addTable(String query) throws SQLException {
        Matcher name = TABLE_NAME.matcher(query);
        if (!name.find()) {
            throw new IllegalStateException("no table is named in " + query);
        }
        String statistics = name.group(2);
        if (statistics == null) {
            addPart("table " + name.group(1).replace("\"\"", "\""), query, row -> true);
        } else {
            // ANALYZE also counts the cluster's members, which a restore doesn't replay.
            addPart("table " + statistics, query, row -> !String.valueOf(row[0]).startsWith("_lightraft_"));
        }
    }

    private void addPart(String name, String query, Predicate<@Nullable Object[]> belongs) throws SQLException {
        long[] ofPart = {0};
        Optional<String> error = add(query, row -> {
            if (belongs.test(row)) {
                ofPart[0] = RunningHash.foldValues(ofPart[0] + 1, row);
            }
        });
        parts.add(new ContentDigest.Part(
                name.substring(0, Math.min(name.length(), MAX_NAME_CHARS)),
                hex(RunningHash.foldValues(ofPart[0], error.orElse("")))));
    }

    /**
     * Adds a query's rows to the hash. An error is hashed too, except an interrupt, which says nothing about the data.
     *
     * @return the error that was hashed
     */
    private Optional<String> add(String query, Consumer<@Nullable Object[]> reader) throws SQLException {
        hash = RunningHash.foldValues(hash, query);
        try (Prepared select = Prepared.once(connection.unwrap(SQLiteConnection.class), query);
                Cursor cursor = new Cursor(select)) {
            for (@Nullable Object[] row = cursor.next(); row != null; row = cursor.next()) {
                hash = RunningHash.foldValues(hash, row);
                reader.accept(row);
            }
            return Optional.empty();
        } catch (SQLException e) {
            if (SqlErrors.isPrimary(e, SqlErrors.INTERRUPT)) {
                throw e;
            }
            if (SqlErrors.isDamagedFile(e)) {
                onDamage.run();
            }
            hash = RunningHash.foldValues(hash, SqlErrors.message(e));
            return Optional.of(SqlErrors.message(e));
        }
    }
}
