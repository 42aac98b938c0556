package io.lightraft.load.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lightraft.cluster.Ports;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A real database server on the loopback address, with its files in a temporary directory. */
public final class SourceServer {

    private static final Duration START_TIME = Duration.ofMinutes(2);
    private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");

    private final Process process;
    private final String urlPattern;
    private int databases;

    /** @param urlPattern has {@code %s} for the database's name */
    private SourceServer(Process process, String urlPattern) {
        this.process = process;
        this.urlPattern = urlPattern;
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroy));
        await().atMost(START_TIME).ignoreExceptions().until(() -> {
            DriverManager.getConnection(urlPattern.formatted("")).close();
            return true;
        });
    }

    /** Starts PostgreSQL. Only the user postgres needs no password. */
    public static SourceServer postgres(Path directory) throws IOException, InterruptedException {
        File[] versions = new File("/usr/lib/postgresql").listFiles();
        assumeTrue(versions != null && versions.length > 0, "PostgreSQL is not installed");
        Path bin = versions[0].toPath().resolve("bin");
        assumeTrue(Files.exists(bin.resolve("postgres")), "PostgreSQL's server is not installed");
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxrwx"));
        String data = directory.resolve("data").toString();
        String user = IS_ROOT ? "setpriv --reuid=nobody --regid=nogroup --clear-groups " : ""; // it refuses root
        finish(start(directory, user + bin + "/initdb --no-sync --no-locale -E UTF8 -U postgres -D", data), directory);
        Files.writeString(
                Path.of(data, "pg_hba.conf"),
                "host all postgres 127.0.0.1/32 trust\nhost all all 127.0.0.1/32 scram-sha-256\n");
        int port = Ports.free(1).get(0);
        Process server = start(
                directory,
                user + bin + "/postgres -F -h 127.0.0.1 -c unix_socket_directories= -p " + port + " -D",
                data);
        return new SourceServer(server, "jdbc:postgresql://127.0.0.1:" + port + "/%s?user=postgres");
    }

    static SourceServer mariaDb(Path directory) throws IOException, InterruptedException {
        assumeTrue(Files.exists(Path.of("/usr/sbin/mariadbd")), "MariaDB is not installed");
        String options = " --no-defaults --innodb-log-file-size=4M --innodb-flush-log-at-trx-commit=0 --debug-no-sync"
                + (IS_ROOT ? " --user=root" : "");
        String data = "--datadir=" + directory.resolve("data");
        String install = "/usr/bin/mariadb-install-db" + options + " --auth-root-authentication-method=normal --force";
        finish(start(directory, install, data), directory);
        int port = Ports.free(1).get(0);
        Process server = start(
                directory,
                "/usr/sbin/mariadbd" + options + " --bind-address=127.0.0.1 --socket=mariadb.sock"
                        + " --character-set-server=utf8mb4 --port=" + port,
                data);
        return new SourceServer(server, "jdbc:mariadb://127.0.0.1:" + port + "/%s?user=root&allowMultiQueries=true");
    }

    /** Starts the MySQL that is installed in the directory {@code MYSQL_HOME}. */
    static SourceServer mySql(Path directory) throws IOException, InterruptedException {
        Path program = Path.of(System.getenv().getOrDefault("MYSQL_HOME", "/usr/local/mysql"), "bin", "mysqld");
        assumeTrue(Files.exists(program), "MySQL is not installed in MYSQL_HOME");
        String command = program + " --no-defaults --innodb-redo-log-capacity=8M --innodb-flush-log-at-trx-commit=0"
                + " --innodb-flush-method=nosync --innodb-doublewrite=OFF --skip-log-bin --performance-schema=OFF"
                + (IS_ROOT ? " --user=root" : "");
        String data = "--datadir=" + directory.resolve("data");
        finish(start(directory, command + " --initialize-insecure", data), directory);
        int port = Ports.free(1).get(0);
        Process server = start(
                directory,
                command + " --bind-address=127.0.0.1 --socket=mysql.sock --mysqlx=OFF"
                        + " --character-set-server=utf8mb4 --collation-server=utf8mb4_0900_ai_ci --port=" + port,
                data);
        return new SourceServer(
                server, "jdbc:mysql://127.0.0.1:" + port + "/%s?user=root&allowMultiQueries=true&sslMode=DISABLED");
    }

    private static Process start(Path directory, String words, String lastArgument) throws IOException {
        List<String> command = new ArrayList<>(Stream.of(words.split(" ")).toList());
        command.add(lastArgument);
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile());
        // A MariaDB that starts deletes the temporary tables that it finds, even those of other servers.
        builder.environment().put("TMPDIR", directory.toString());
        return builder.start();
    }

    private static void finish(Process setup, Path directory) throws IOException, InterruptedException {
        int exitCode = setup.waitFor();
        assertThat(exitCode).as(Files.readString(directory.resolve("log"))).isZero();
    }

    /** Creates an empty database, and returns its URL. */
    public String newDatabase() throws SQLException {
        String name = "shop" + ++databases;
        try (Connection connection = DriverManager.getConnection(urlPattern.formatted(""));
                Statement create = connection.createStatement()) {
            create.execute("CREATE DATABASE " + name);
        }
        return urlPattern.formatted(name);
    }

    public void stop() throws InterruptedException {
        process.destroy();
        process.waitFor();
    }
}
