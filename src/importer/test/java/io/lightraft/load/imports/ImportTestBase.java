package io.lightraft.load.imports;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.load.DiskSpaceOnNodes;
import io.lightraft.load.Loads;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.SingleNode;
import io.lightraft.sql.SqlSession;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.connection.ClusterLimits;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** One node for all tests of a class. At the end, a second node applies the whole log and must agree. */
@ResourceLock("the static fields of ImportTestBase")
abstract class ImportTestBase {

    @TempDir
    static Path directory;

    static SingleNode node;
    static SqlSession sql;
    static Loads loads;

    @BeforeAll
    static void open() throws IOException {
        node = new SingleNode(directory, 2);
        sql = new SqlSession(node.database, ReadOptions.DEFAULT);
        Path received = Files.createDirectory(directory.resolve("received"));
        loads = new Loads(node.database, node.machine, received, new DiskSpaceOnNodes(List::of));
    }

    @BeforeEach
    void dropTables() {
        sql.rows("SELECT format('DROP %s IF EXISTS \"%w\"', type, name) FROM sqlite_schema"
                        + " WHERE type IN ('table', 'view') AND name NOT GLOB 'sqlite_*' ORDER BY rootpage")
                .forEach(drop -> sql.run(String.valueOf(drop.get(0))));
    }

    @AfterAll
    static void close() throws Exception {
        sql.close();
        node.close();
        assertThat(loads.directory()).isEmptyDirectory();
        assertThat(node.machine.file().getParent().toFile().list()).noneMatch(name -> name.endsWith(".import"));
        Path later = directory.resolve("later.sqlite");
        try (SqliteStateMachine other = SqliteStateMachine.open(later, ClusterLimits.DEFAULT)) {
            other.apply(node.committed);
            assertThat(other.runningHash()).isEqualTo(node.machine.runningHash());
        }
    }

    /** @param options such as {@code skip=1} */
    static ImportResult imported(byte[] content, String... options) throws IOException {
        Map<String, String> given = new HashMap<>(Map.of("name", "t.txt"));
        Stream.of(options).map(option -> option.split("=", 2)).forEach(pair -> given.put(pair[0], pair[1]));
        try (Loads.ReceivedDatabase upload = loads.receive(new ByteArrayInputStream(content), -1)) {
            return new Importer(loads, ImportOptions.of(given::get), ReadOptions.DEFAULT, message -> {})
                    .run(upload.file());
        }
    }

    static ImportResult imported(String content, String... options) throws IOException {
        return imported(content.getBytes(UTF_8), options);
    }

    static void assertRefused(byte[] content, String... phrases) {
        assertThatThrownBy(() -> imported(content))
                .isInstanceOf(ReplicaException.Rejected.class)
                .hasMessageContainingAll(phrases)
                .hasMessageEndingWith("Nothing was imported.");
    }

    static void assertRefused(String content, String... phrases) {
        assertRefused(content.getBytes(UTF_8), phrases);
    }

    /** Returns the rows of table t as SQL literals: {@code 1,'a' / 2,NULL}. */
    static String rows() {
        return rows("SELECT * FROM t");
    }

    static String rows(String query) {
        return sql.rows(query).stream()
                .map(row -> row.stream()
                        .map(value ->
                                value == null ? "NULL" : value instanceof String ? "'" + value + "'" : value.toString())
                        .collect(Collectors.joining(",")))
                .collect(Collectors.joining(" / "));
    }

    static Object definition() {
        return sql.rows("SELECT sql FROM sqlite_schema WHERE name = 't'").get(0).get(0);
    }
}
