package io.lightraft.server.admin;

import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.api.ReplicaStatus.MemberStatus;
import io.lightraft.server.NodeClient;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLHandshakeException;
import okhttp3.Call;
import okhttp3.Headers;
import okhttp3.Response;
import org.springframework.http.HttpStatus;
import org.springframework.web.server.ResponseStatusException;
import tools.jackson.databind.json.JsonMapper;

/** A server's way to the leader: it repeats the request at the leader's http port, with the client's credentials. */
record HttpWire(NodeClient client) implements LeaderForwarding.Wire {

    @Override
    public Object send(AdminNode node, AdminRequest request, LeaderForwarding.Leader to, Duration wait) {
        String leader = leaderAddress(to.status());
        Origin origin = request.origin();
        Headers.Builder headers = new Headers.Builder().add(Origin.Http.HOPS_HEADER, String.valueOf(origin.hops() + 1));
        Call call = client.forward(leader, request.http(), headers, origin.body());
        call.timeout().timeout(wait.toMillis(), TimeUnit.MILLISECONDS);
        try (Response answer = call.execute()) {
            byte[] json = answer.body().bytes();
            if (answer.code() != HttpStatus.OK.value()) {
                throw new Problem.OfLeader(
                        answer.code(),
                        Objects.requireNonNullElse(answer.header("Content-Type"), "application/json"),
                        json);
            }
            return JsonMapper.shared().readTree(json);
        } catch (SSLHandshakeException e) {
            throw new ResponseStatusException(
                    HttpStatus.BAD_GATEWAY,
                    "the leader at " + leader + " is not trusted: " + NodeClient.reason(e) + ". Nothing was done.");
        } catch (IOException e) {
            throw new ResponseStatusException(
                    HttpStatus.BAD_GATEWAY,
                    "the leader at " + leader + " did not answer. Check GET /admin/members before retrying.");
        }
    }

    private static String leaderAddress(ReplicaStatus now) {
        return now.members().stream()
                .filter(MemberStatus::leader)
                .map(leader -> leader.member().httpAddress())
                .findFirst()
                .orElseThrow(() -> LeaderForwarding.noLeader(now));
    }
}
