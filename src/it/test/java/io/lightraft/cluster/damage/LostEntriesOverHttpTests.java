package io.lightraft.cluster.damage;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.cluster.fixture.ClusterFiles;
import io.lightraft.cluster.fixture.HttpSql;
import io.lightraft.cluster.fixture.LocalCluster;
import io.lightraft.common.NodeId;
import io.lightraft.node.api.Member;
import io.lightraft.node.membership.MemberCodec;
import io.lightraft.node.storage.DurableLog;
import io.lightraft.node.storage.DurableLogOptions;
import io.lightraft.node.storage.segment.LogIdentity;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.HardState;
import io.lightraft.raft.confchange.ConfChange;
import io.lightraft.raft.confchange.ConfChange.Change;
import io.lightraft.raft.confchange.ConfChange.Kind;
import io.lightraft.raft.confchange.ConfChange.Transition;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A node's log ends with an entry that makes another node a voter, and with a damaged one that no node has. Nobody can be
 * elected until that other node has answered, although it has no vote yet.
 */
@Tag("thorough")
class LostEntriesOverHttpTests {

    private static final String LOST = "the lost entry";

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theAnswerOfTheNewVoterArrives(boolean isLearner, @TempDir Path directory) throws IOException {
        try (LocalCluster cluster = new LocalCluster(directory, 20_000)) {
            cluster.startAll();
            int leader = cluster.awaitLeader();
            int added = (leader + 1) % ClusterFiles.NODES;
            HttpSql http = cluster.http(leader);
            http.run("CREATE TABLE t(v)");
            String path = "/admin/members/" + added;
            HttpSql.Reply reply = isLearner ? http.post(path + "/demote") : http.delete(path, "");
            assertThat(reply.status()).as(reply.text()).isEqualTo(200);
            cluster.stop(added);
            cluster.stopFollowersFirst();
            appendPromotionAndDamagedEntry(cluster.files, leader, added, isLearner);

            cluster.startAll();

            LocalCluster.soon().until(() -> cluster.http(added).get("/readyz").status() == 200);
            cluster.http(added).run("INSERT INTO t VALUES('next')");
            assertThat(cluster.http(leader).raft().get("members").findValuesAsString("role"))
                    .containsExactly("VOTER", "VOTER", "VOTER");
        }
    }

    /** A running cluster would commit these entries before a test could stop it. */
    private static void appendPromotionAndDamagedEntry(ClusterFiles files, int node, int added, boolean isLearner)
            throws IOException {
        String host = "127.0.0.1:";
        Member member = new Member(
                NodeId.of(added), host + files.nc(added), host + files.rpc(added), host + files.http(added), false);
        LogIdentity identity = new LogIdentity("test", NodeId.of(node).toString());
        try (DurableLog log = DurableLog.open(files.log(node), identity, DurableLogOptions.DEFAULTS)) {
            long term = log.term(log.lastIndex());
            for (Kind kind : isLearner ? List.of(Kind.ADD_VOTER) : List.of(Kind.ADD_LEARNER, Kind.ADD_VOTER)) {
                ConfChange change = new ConfChange(
                        false,
                        Transition.AUTO,
                        List.of(new Change(kind, member.raftId())),
                        MemberCodec.encode(List.of(member)));
                log.append(
                        HardState.EMPTY,
                        List.of(new Entry(term, log.lastIndex() + 1, change.entryType(), change.encode())));
                log.sync();
            }
            log.append(
                    HardState.EMPTY,
                    List.of(Entry.normal(term, log.lastIndex() + 1, LOST.getBytes(StandardCharsets.UTF_8))));
            log.sync();
        }
        Path segment = files.log(node).resolve("0000000000000001.log");
        int offset = Files.readString(segment, StandardCharsets.ISO_8859_1).indexOf(LOST);
        try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
            file.seek(offset);
            file.write(LOST.charAt(0) ^ 1);
        }
    }
}
