package io.lightraft.server.http;

import static io.lightraft.server.http.CommonParameters.NO_LEADER;
import static io.lightraft.server.http.CommonParameters.TIMEOUT;
import static io.lightraft.server.http.CommonParameters.timeout;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.server.DriverFeatures;
import io.lightraft.server.parameter.Arguments;
import io.lightraft.server.parameter.Parameter;
import io.lightraft.server.parameter.Parameters;
import io.lightraft.sql.CatchUp;
import io.lightraft.sql.SqlEngine;
import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.SqlFailure;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.function.Supplier;

/** {@code /readyz} and {@code /livez}: report this node's health, with a line for each check. */
record ReadyEndpoints(Supplier<ReplicaStatus> status, SqlEngine engine) {

    private static final Parameter<Boolean> SYNC = Parameter.flag("sync");
    static final Parameters READY = Parameters.of(NO_LEADER, SYNC, TIMEOUT);

    /** {@code GET /livez}: whether the node works, even without a leader. If it doesn't, a restart helps. */
    void live(HttpServletRequest request, Arguments query, HttpServletResponse response) throws IOException {
        tellWhetherItWorks(status.get(), response);
    }

    private static void tellWhetherItWorks(ReplicaStatus now, HttpServletResponse response) throws IOException {
        if (now.failure() != null) {
            notReady(response, "[+]node stopped: " + now.failure());
        } else {
            ready(response, "[+]node ok");
        }
    }

    /**
     * {@code GET /readyz}: whether the node can serve. With {@code noleader} it only has to be live. With {@code sync}
     * it must also have applied all that is committed at this moment.
     */
    void ready(HttpServletRequest request, Arguments query, HttpServletResponse response) throws IOException {
        ReplicaStatus now = status.get();
        if (request.getHeader("Lightraft-Client") != null) {
            helpDriverChoose(now, response);
            // Without the driver's header no reply would have the transaction's state, so the driver must not connect.
            response.setHeader(DriverFeatures.HEADER, DriverFeatures.ALL);
        }
        if (now.failure() != null || query.isOn(NO_LEADER)) {
            tellWhetherItWorks(now, response);
        } else if (now.leaderId() == null) {
            notReady(response, "[+]node ok\n[+]leader does not exist");
        } else if (!now.ready()) {
            String why = now.impediment() == null ? "" : ": " + now.impediment();
            notReady(response, "[+]node ok\n[+]leader ok\n[+]store not ready" + why);
        } else if (query.isOn(SYNC)) {
            synced(query, response);
        } else {
            ready(response, "[+]node ok\n[+]leader ok\n[+]store ok\n[+]db ok");
        }
    }

    private static void helpDriverChoose(ReplicaStatus now, HttpServletResponse response) {
        if (now.nodeId().equals(now.leaderId())) {
            response.setHeader("Lightraft-Leader", "true");
        } else if (now.condition().lags()) {
            response.setHeader("Lightraft-Lagging", "true");
        }
        if (now.condition().hasHungDisk()) {
            response.setHeader("Lightraft-Disk-Hung", "true");
        }
    }

    private void synced(Arguments query, HttpServletResponse response) throws IOException {
        ReadOptions options = new ReadOptions(ReadLevel.LINEARIZABLE, null, timeout(query));
        try {
            CatchUp.await(engine, options);
        } catch (ReplicaException | SqlFailure e) {
            notReady(response, "[+]node ok\n[+]leader ok\n[+]store ok\n[+]sync " + Replies.message(e));
            return;
        }
        ready(response, "[+]node ok\n[+]leader ok\n[+]store ok\n[+]sync ok\n[+]db ok");
    }

    private static void ready(HttpServletResponse response, String lines) throws IOException {
        Replies.text(response, HttpServletResponse.SC_OK, lines);
    }

    private static void notReady(HttpServletResponse response, String lines) throws IOException {
        Replies.text(response, HttpServletResponse.SC_SERVICE_UNAVAILABLE, lines);
    }
}
