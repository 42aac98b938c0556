package io.lightraft.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.lightraft.cluster.Ports;
import io.lightraft.common.NodeId;
import io.lightraft.server.admin.ActuatorOperation;
import io.lightraft.server.admin.ActuatorOperation.Argument;
import io.lightraft.sql.apply.SqliteStateMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs three instances of an application in one process. */
@Tag("thorough")
@Timeout(180)
class SeveralInstancesTests {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    private final List<EmbeddedNode> nodes = new ArrayList<>();

    @AfterEach
    void stop() {
        nodes.forEach(EmbeddedNode::stop);
    }

    private EmbeddedNode node(int index, List<String> addresses) {
        return node(index, addresses, null, null);
    }

    private EmbeddedNode node(int index, List<String> addresses, Integer httpPort, Integer ncPort) {
        EmbeddedNode node = new EmbeddedNode(
                new LightraftProperties(
                        directory,
                        addresses,
                        Integer.toString(index),
                        null,
                        httpPort,
                        ncPort,
                        null,
                        TIMEOUT,
                        null,
                        Duration.ZERO,
                        Map.of()),
                failure -> {});
        nodes.add(node);
        return node;
    }

    private void startAll() throws Exception {
        List<CompletableFuture<Void>> starts = nodes.stream()
                .map(node -> CompletableFuture.runAsync(node::start, task -> new Thread(task).start()))
                .toList();
        for (CompletableFuture<Void> start : starts) {
            start.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        }
    }

    private static List<String> addresses() throws IOException {
        return Ports.free(3).stream().map(port -> "localhost:" + port).toList();
    }

    private static JdbcTemplate jdbc(EmbeddedNode node) {
        return new JdbcTemplate(node.dataSource());
    }

    private static List<Long> rows(EmbeddedNode node) {
        return jdbc(node).queryForList("SELECT a FROM t ORDER BY a", Long.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anApplicationThatWasAloneBecomesTheFirstOfThreeAndAnyMayGo(boolean hasClientPorts) throws Exception {
        EmbeddedNode alone = node(0, List.of());
        alone.start();
        jdbc(alone).execute("CREATE TABLE t(a INTEGER)");
        jdbc(alone).update("INSERT INTO t VALUES(1)");
        alone.stop();
        nodes.clear();
        List<Integer> ports = Ports.free(9);
        List<String> addresses =
                ports.subList(0, 3).stream().map(port -> "localhost:" + port).toList();
        for (int i = 0; i < 3; i++) {
            node(i, addresses, hasClientPorts ? ports.get(3 + i) : null, hasClientPorts ? ports.get(6 + i) : null);
        }
        startAll();
        nodes.forEach(node -> assertThat(rows(node)).containsExactly(1L));
        await().atMost(TIMEOUT)
                .until(() -> nodes.get(0).status().members().stream().allMatch(member -> member.voter()));

        for (int i = 0; i < 3; i++) {
            nodes.get(i).stop();
            EmbeddedNode other = nodes.get((i + 1) % 3);
            long next = i + 2L;
            await().atMost(TIMEOUT)
                    .ignoreExceptions()
                    .until(() -> jdbc(other)
                                    .update(
                                            "INSERT INTO t SELECT ? WHERE NOT EXISTS(SELECT * FROM t WHERE a = ?)",
                                            next,
                                            next)
                            >= 0);
            nodes.get(i).start();
            assertThat(rows(nodes.get(i))).contains(next);
        }
        assertThat(rows(nodes.get(0))).containsExactly(1L, 2L, 3L, 4L);
    }

    @Test
    void oneInstanceAtATimeChangesTheSchema() throws Exception {
        List<String> addresses = addresses();
        for (int i = 0; i < 3; i++) {
            node(i, addresses);
        }
        startAll();
        AtomicInteger within = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        List<CompletableFuture<Void>> changes = nodes.stream()
                .map(node -> CompletableFuture.runAsync(
                        () -> {
                            for (int i = 0; i < 5; i++) {
                                node.beginSchemaChange();
                                most.accumulateAndGet(within.incrementAndGet(), Math::max);
                                jdbc(node).execute("CREATE TABLE IF NOT EXISTS made(a)");
                                jdbc(node).execute("DROP TABLE made");
                                within.decrementAndGet();
                                node.endSchemaChange();
                            }
                        },
                        task -> new Thread(task).start()))
                .toList();
        for (CompletableFuture<Void> change : changes) {
            change.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        }
        assertThat(most).hasValue(1);
    }

    private static JsonNode post(EmbeddedAdmin admin, String operation, Argument argument, Object value) {
        return JsonMapper.shared()
                .valueToTree(
                        ActuatorOperation.changes().get(operation).run(admin::parts, Map.of(argument, value), TIMEOUT));
    }

    @Test
    void eachInstanceTakesNodesOutAndInAndLetsOthersLead() throws Exception {
        List<String> addresses = addresses();
        for (int i = 0; i < 3; i++) {
            node(i, addresses);
        }
        startAll();
        int leader = nodes.get(0).status().leaderId().index();
        int follower = (leader + 1) % 3;
        int other = (leader + 2) % 3;

        EmbeddedAdmin viaFollower = nodes.get(follower).part(EmbeddedAdmin.class);
        try (Connection connection = nodes.get(other).dataSource().getConnection()) {
            connection.setAutoCommit(false);
            connection.createStatement().execute("CREATE TABLE t(a)");
            JsonNode report = JsonMapper.shared()
                    .valueToTree(
                            ActuatorOperation.reports().get("transactions").run(viaFollower::parts, Map.of(), TIMEOUT));
            assertThat(report.path("leaderId").asInt()).isEqualTo(leader);
            UUID id = UUID.fromString(report.at("/holder/id").asString());
            assertThatThrownBy(() -> post(viaFollower, "rollback", Argument.ID, UUID.randomUUID()))
                    .hasMessageContainingAll("404", "is not open");
            assertThat(post(viaFollower, "rollback", Argument.ID, id).path("id").asString())
                    .isEqualTo(id.toString());
            assertThatThrownBy(connection::commit).hasMessageContaining("an operator");
        }

        JsonNode removed = post(viaFollower, "remove", Argument.NODE_ID, other);
        assertThat(removed.path("members").size()).isEqualTo(2);
        await().atMost(TIMEOUT).until(() -> nodes.get(leader).status().members().size() == 2);
        assertThatThrownBy(() -> nodes.get(leader).remove(other, TIMEOUT)).hasMessageContaining("member");
        assertThatThrownBy(() -> nodes.get(leader).remove(7, TIMEOUT)).hasMessageContaining("member");
        assertThat(nodes.get(leader).part(SqliteStateMachine.class).registry())
                .as("a refused removal changes nothing, so the leader doesn't add the node again")
                .containsKey(ClusterGrowth.REMOVED + other)
                .doesNotContainKey(ClusterGrowth.REMOVED + 7);
        assertThatThrownBy(() -> nodes.get(follower).lead(other, TIMEOUT))
                .hasMessageContainingAll("voter", "GET /actuator/raft");

        nodes.get(follower).lead(follower, TIMEOUT);
        await().atMost(TIMEOUT).until(() -> nodes.get(leader).status().leaderId(), NodeId.of(follower)::equals);
        assertThatThrownBy(() -> nodes.get(leader).add(3, TIMEOUT))
                .hasMessageContaining("lightraft.nodes has no node 3");
        nodes.get(leader).add(other, TIMEOUT);
        await().atMost(TIMEOUT)
                .until(() -> nodes.get(follower).status().members().stream()
                                .filter(member -> member.voter())
                                .count()
                        == 3);
    }
}
