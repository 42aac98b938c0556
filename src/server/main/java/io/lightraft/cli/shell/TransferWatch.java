package io.lightraft.cli.shell;

import io.lightraft.cli.remote.NodeClient;
import io.lightraft.cli.remote.Transfers;
import io.lightraft.common.DaemonThreads;
import io.lightraft.common.RepeatedTask;
import io.lightraft.jdbc.hrana.Deadline;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import okhttp3.Call;
import okhttp3.EventListener;
import org.jspecify.annotations.Nullable;

/** Ends a file transfer at Ctrl-C, and when its node falls silent, as after a power cut. */
final class TransferWatch extends EventListener {

    private static final long PROBE_INTERVAL_MILLIS = 3_000;
    private static final long SILENCE_MILLIS = 10_000;

    private final ClusterConnection connection;
    private final NodeClient node;
    private volatile @Nullable ScheduledExecutorService probes;

    private TransferWatch(ClusterConnection connection) {
        this.connection = connection;
        this.node = connection.node();
    }

    /** Returns a client for the current node whose transfers are watched. */
    static Transfers transfers(ClusterConnection connection) throws IOException {
        return connection.node().transfers().with(client -> client.eventListener(new TransferWatch(connection)));
    }

    @Override
    public void callStart(Call transfer) {
        connection.onCancel(transfer::cancel);
        ScheduledExecutorService timer =
                Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("shell-watchdog"));
        probes = timer;
        RepeatedTask.start(timer, () -> cancelIfSilent(transfer), PROBE_INTERVAL_MILLIS, PROBE_INTERVAL_MILLIS);
    }

    /** A transfer may take any time, so only a second connection can tell a slow one from a silent node. */
    private void cancelIfSilent(Call transfer) {
        try {
            node.get("/livez", new io.lightraft.jdbc.hrana.Call(Deadline.in(SILENCE_MILLIS)));
        } catch (NodeClient.ErrorResponse e) {
            // It has answered.
        } catch (ConnectException e) {
            // A node that stops refuses new connections, but finishes its requests.
            if (e.getCause() instanceof SocketTimeoutException) {
                transfer.cancel();
            }
        } catch (IOException e) {
            transfer.cancel();
        }
    }

    @Override
    public void callEnd(Call transfer) {
        ScheduledExecutorService timer = probes;
        if (timer != null) {
            timer.shutdown();
        }
    }

    @Override
    public void callFailed(Call transfer, IOException failure) {
        callEnd(transfer);
    }
}
