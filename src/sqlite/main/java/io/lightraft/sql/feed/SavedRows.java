package io.lightraft.sql.feed;

import io.lightraft.sql.connection.SqliteConnections;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConfig;

/**
 * The rows that a transaction has touched, as they were before it, in the order first touched. What doesn't fit the
 * heap goes to a temporary database of its own, which the transaction's savepoints can't roll back.
 */
public final class SavedRows {

    /** Receives a key and its row, and returns whether it wants more. */
    public interface Handler {
        boolean accept(byte[] key, byte[] row) throws SQLException;
    }

    private static final int MAX_HEAP_BYTES = 4 << 20;
    private static final int BYTES_PER_ENTRY = 150;

    private Map<ByteBuffer, byte[]> recent = new LinkedHashMap<>();
    private long recentBytes;
    private @Nullable Connection file;
    private long fileBytes;

    /** Whether a key is known to be saved. If not, saving it again does no harm. */
    public boolean has(byte[] key) {
        return recent.containsKey(ByteBuffer.wrap(key));
    }

    /** Saves a row, unless its key is saved already. */
    public void save(byte[] key, byte[] row) throws SQLException {
        if (recent.putIfAbsent(ByteBuffer.wrap(key), row) == null) {
            recentBytes += BYTES_PER_ENTRY + key.length + row.length;
            if (recentBytes > MAX_HEAP_BYTES) {
                spill();
            }
        }
    }

    /** Returns the size of the keys and rows that are on disk. */
    public long fileBytes() {
        return fileBytes;
    }

    private Connection spill() throws SQLException {
        if (file == null) {
            file = SqliteConnections.open("", new SQLiteConfig());
            SqliteConnections.execute(file, "PRAGMA journal_mode = OFF");
            SqliteConnections.execute(file, "PRAGMA cache_size = -16384");
            SqliteConnections.execute(file, "CREATE TABLE saved(key BLOB UNIQUE, row BLOB)");
            file.setAutoCommit(false);
        }
        try (PreparedStatement insert = file.prepareStatement("INSERT OR IGNORE INTO saved VALUES(?, ?)")) {
            for (Map.Entry<ByteBuffer, byte[]> saved : recent.entrySet()) {
                byte[] key = saved.getKey().array();
                insert.setBytes(1, key);
                insert.setBytes(2, saved.getValue());
                fileBytes += insert.executeUpdate() == 0 ? 0 : key.length + saved.getValue().length;
            }
        }
        recent.clear();
        recentBytes = 0;
        return file;
    }

    /** Returns whether the handler took all rows. */
    public boolean forEach(Handler handler) throws SQLException {
        if (file == null) {
            for (Map.Entry<ByteBuffer, byte[]> saved : recent.entrySet()) {
                if (!handler.accept(saved.getKey().array(), saved.getValue())) {
                    return false;
                }
            }
            return true;
        }
        try (PreparedStatement select = spill().prepareStatement("SELECT key, row FROM saved ORDER BY rowid");
                ResultSet saved = select.executeQuery()) {
            while (saved.next()) {
                if (!handler.accept(saved.getBytes(1), RawStatements.orEmpty(saved.getBytes(2)))) {
                    return false;
                }
            }
        }
        return true;
    }

    public void clear() throws SQLException {
        Connection open = file;
        recent = new LinkedHashMap<>(); // clearing takes as long as the map has ever been large
        recentBytes = 0;
        file = null;
        fileBytes = 0;
        if (open != null) {
            open.close();
        }
    }
}
