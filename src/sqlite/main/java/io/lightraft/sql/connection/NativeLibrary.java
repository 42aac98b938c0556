package io.lightraft.sql.connection;

import io.lightraft.sql.text.Token;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.springframework.util.FileSystemUtils;
import org.sqlite.SQLiteJDBCLoader;

/**
 * Loads SQLite's native library, which the driver must first unpack to a file. Hardened servers and containers run no
 * code from the temporary directory, so the data directory is the fallback. The file is deleted once it is loaded,
 * since the driver would leave one behind for each process that is killed.
 */
public final class NativeLibrary {

    private static final String PLACE = "org.sqlite.tmpdir";

    private NativeLibrary() {}

    /**
     * Loads the library. Call it before this process opens its first connection; later calls do nothing.
     *
     * @param data a writable directory
     * @throws NodeFault if the library is too old, or can't be loaded from anywhere
     */
    public static synchronized void load(Path data) {
        SqliteVersion.check();
        // Windows can't delete a file that is in use, and lets programs run from any directory.
        boolean chosen = System.getProperty(PLACE) != null
                || System.getProperty("os.name").startsWith("Windows");
        String temporary = System.getProperty(PLACE, System.getProperty("java.io.tmpdir"));
        try {
            if (chosen) {
                SQLiteJDBCLoader.initialize();
            } else {
                try {
                    loadFrom(Path.of(temporary));
                } catch (Exception e) {
                    loadFrom(data);
                }
            }
        } catch (Exception e) {
            String places = chosen ? temporary : temporary + " or " + data;
            throw new NodeFault(
                    "SQLite's native library can't be loaded from " + places
                            + ". Check that the directory has free space and is not mounted noexec, or choose"
                            + " another with -D" + PLACE + "=DIR",
                    e);
        }
        keepTemporaryFilesIn(data);
    }

    /**
     * Makes SQLite put its temporary files, as for large sorts, in the data directory, whose free space is monitored.
     * By default it uses /var/tmp or /tmp, which may be small or, in read-only containers, missing. The setting is
     * process-wide, so only the first node sets it: others may be reading it.
     */
    private static void keepTemporaryFilesIn(Path data) {
        String setting = "PRAGMA temp_store_directory";
        try (Connection any = DriverManager.getConnection("jdbc:sqlite::memory:");
                PreparedStatement query = any.prepareStatement(setting);
                ResultSet present = query.executeQuery()) {
            if (!present.next()) {
                String quoted = Token.literal(data.toAbsolutePath().toString());
                any.prepareStatement(setting + "=" + quoted).close();
            }
        } catch (SQLException ignored) {
            // SQLite then picks a directory by itself.
        }
    }

    private static void loadFrom(Path place) throws Exception {
        Path own = Files.createTempDirectory(place, "lightraft-native-");
        try {
            System.setProperty(PLACE, own.toString());
            SQLiteJDBCLoader.initialize();
        } finally {
            System.clearProperty(PLACE);
            FileSystemUtils.deleteRecursively(own);
        }
    }
}
