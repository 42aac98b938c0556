package io.lightraft.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.load.Loads.ReceivedDatabase;
import io.lightraft.sql.Session;
import io.lightraft.sql.SingleNode;
import io.lightraft.sql.SqlSession;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.SqlFailure;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.connection.ClusterLimits;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.Collation;
import org.sqlite.Function;

/** Makes an application's database, and a node to load it into. */
abstract class ForeignDatabaseTestSupport {

    private static final String[] WRITES = {
        "INSERT INTO t(a, b) VALUES(70, 'new')",
        "UPDATE t SET b = b || '!'",
        "DELETE FROM t WHERE a = 2",
        "DELETE FROM t"
    };

    @TempDir
    Path directory;

    SingleNode node;
    SqlSession sql;

    @BeforeEach
    void open() {
        node = new SingleNode(directory, 2);
        sql = new SqlSession(node.database, ReadOptions.DEFAULT);
    }

    /** A node that was down in the meantime must reach the same state. */
    @AfterEach
    void close() throws Exception {
        sql.close();
        node.close();
        Path later = directory.resolve("later.sqlite");
        try (SqliteStateMachine other = SqliteStateMachine.open(later, ClusterLimits.DEFAULT)) {
            other.apply(node.committed);
            assertThat(other.runningHash()).isEqualTo(node.machine.runningHash());
        }
        assertThat(rows(later)).isEqualTo(rows(node.machine.file()));
    }

    private static String rows(Path file) throws SQLException {
        StringBuilder all = new StringBuilder();
        try (Connection plain = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement statement = plain.createStatement()) {
            for (String table : List.of("t", "key", "hidden", "c", "sorted")) {
                try (ResultSet rows = statement.executeQuery("SELECT rowid, * FROM " + table)) {
                    while (rows.next()) {
                        all.append(table)
                                .append(rows.getLong(1))
                                .append(rows.getString(2))
                                .append('\n');
                    }
                } catch (SQLException missing) {
                    all.append(table).append('\n');
                }
            }
        }
        return all.toString();
    }

    /** Creates an application's database: a table t with three rows, plus whatever the statements add. */
    Path file(String... statements) throws SQLException {
        Path file = directory.resolve("app.sqlite");
        try (Connection application = application(file);
                Statement statement = application.createStatement()) {
            statement.execute("CREATE TABLE t(a INTEGER PRIMARY KEY, b TEXT)");
            statement.execute("INSERT INTO t VALUES(1, 'x'), (2, 'y'), (3, 'z')");
            for (String one : statements) {
                statement.execute(one);
            }
        }
        return file;
    }

    /** Opens a file with the application's function and collation. */
    static Connection application(Path file) throws SQLException {
        Connection application = DriverManager.getConnection("jdbc:sqlite:" + file);
        Function.create(
                application,
                "app",
                new Function() {
                    @Override
                    protected void xFunc() throws SQLException {
                        result(1);
                    }
                },
                -1,
                Function.FLAG_DETERMINISTIC);
        Collation.create(application, "mine", new Collation() {
            @Override
            protected int xCompare(String a, String b) {
                return b.compareTo(a);
            }
        });
        return application;
    }

    List<String> load(Path file) throws IOException {
        Path received = Files.createDirectories(directory.resolve("received"));
        try (InputStream in = Files.newInputStream(file);
                ReceivedDatabase load = new Loads(node.database, node.machine, received, new DiskSpaceOnNodes(List::of))
                        .receive(in, -1)) {
            load.load(new Session(), true, ReadOptions.DEFAULT);
            return load.notes();
        }
    }

    /** Runs statements and ignores their answers. A failure of the node itself would be thrown here. */
    void write(String... statements) {
        for (String statement : statements) {
            try {
                sql.run(statement);
            } catch (SqlFailure refused) {
                assertThat(refused.code()).as("%s: %s", statement, refused).isGreaterThanOrEqualTo(SqlErrors.REFUSED);
            }
        }
    }

    void assertCanBeUsed(Path file, String... notes) throws IOException {
        assertThat(load(file))
                .hasSameSizeAs(notes)
                .allMatch(note -> List.of(notes).stream().anyMatch(note::contains));
        assertThat(sql.rows("SELECT b FROM t WHERE a > 1")).containsExactly(List.of("y"), List.of("z"));
        write(WRITES);
    }
}
