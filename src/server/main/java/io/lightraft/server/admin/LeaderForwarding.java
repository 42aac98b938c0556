package io.lightraft.server.admin;

import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.api.ReplicaStatus.MemberStatus;
import io.lightraft.server.NodeClient;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLHandshakeException;
import okhttp3.Call;
import okhttp3.Headers;
import okhttp3.Response;
import org.springframework.http.HttpStatus;
import org.springframework.web.server.ResponseStatusException;

/**
 * Forwards a request to the leader's http port, and returns its answer. It can't share the starter's way over the peer
 * port, because servers of older releases accept admin calls only here.
 */
record LeaderForwarding(Supplier<ReplicaStatus> status, NodeClient client) implements AdminApi.Forwarding {

    /** The header that counts how often a request was forwarded. */
    private static final String HOPS_HEADER = "Lightraft-Forwarded";

    @Override
    public boolean forwards(AdminRequest request, HttpServletResponse response) throws IOException {
        ReplicaStatus now = status.get();
        int hops = hops(request);
        if (LeaderRouting.next(now, hops) == null) {
            return false;
        }
        Duration timeout = LeaderRouting.waitFor(request.timeout());
        String leader = leaderAddress(now);
        byte[] body = request.body();
        Headers.Builder headers = new Headers.Builder().add(HOPS_HEADER, String.valueOf(hops + 1));
        Call call = client.forward(leader, request.request(), headers, body);
        call.timeout().timeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
        try (Response answer = call.execute()) {
            byte[] json = answer.body().bytes();
            response.setStatus(answer.code());
            response.setContentType(answer.header("Content-Type", "application/json"));
            response.getOutputStream().write(json);
            return true;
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

    private static int hops(AdminRequest request) {
        try {
            return Math.max(0, request.request().getIntHeader(HOPS_HEADER));
        } catch (NumberFormatException e) {
            throw Problem.badRequest("the header " + HOPS_HEADER + " must be a number. Only nodes need to set it.");
        }
    }

    private static String leaderAddress(ReplicaStatus now) {
        return now.members().stream()
                .filter(MemberStatus::leader)
                .map(leader -> leader.member().httpAddress())
                .findFirst()
                .orElseThrow(() -> LeaderRouting.noLeader(now));
    }
}
