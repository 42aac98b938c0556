package io.lightraft.cli.shell;

import io.lightraft.cli.remote.NodeClient;
import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.hrana.Column;
import io.lightraft.jdbc.hrana.HranaStream;
import io.lightraft.jdbc.hrana.LocalNode;
import io.lightraft.jdbc.hrana.NodeException;
import io.lightraft.jdbc.hrana.ReplyReader;
import io.lightraft.jdbc.hrana.SingleNodeStream;
import io.lightraft.jdbc.hrana.Step;
import io.lightraft.server.shell.ShellOutput;
import io.lightraft.sql.api.ReadOptions;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The driver's way to the cluster in the shell. It follows the shell's node, login and read level, and Ctrl-C. */
final class ShellStream implements HranaStream {

    /** Provides the streams of one shell. */
    record Cluster(ClusterConnection connection, Supplier<ReadOptions> options, ShellOutput out) implements LocalNode {

        @Override
        public HranaStream newStream(String level, String application) {
            return new ShellStream(connection, options, out);
        }

        @Override
        public boolean changesSchema() {
            return false;
        }
    }

    private final ClusterConnection connection;
    private final Supplier<ReadOptions> options;
    private final ShellOutput out;
    private NodeClient node;
    private SingleNodeStream stream;

    private ShellStream(ClusterConnection connection, Supplier<ReadOptions> options, ShellOutput out) {
        this.out = out;
        this.connection = connection;
        this.options = options;
        node = connection.node();
        stream = node.open();
    }

    @Override
    public void connect(boolean continuesTransaction, Call call) throws IOException {
        connection.watch(call);
        try {
            connectToCurrentNode(continuesTransaction, call);
        } catch (NodeException e) {
            if (continuesTransaction || call.isCancelled() || !connection.move(out)) {
                throw e;
            }
            connectToCurrentNode(false, call);
        }
    }

    private void connectToCurrentNode(boolean continuesTransaction, Call call) throws IOException {
        if (!continuesTransaction && node != connection.node()) {
            stream.close();
            node = connection.node();
            stream = node.open();
        }
        ReadOptions reading = options.get();
        stream.readAt(reading.level().name().toLowerCase(Locale.ROOT), reading.freshness());
        stream.connect(continuesTransaction, call);
    }

    @Override
    public boolean isNew() {
        return stream.isNew();
    }

    /** The shell has checked the login already. */
    @Override
    public void check(boolean continuesTransaction, Call call) {}

    @Override
    public ReplyReader run(List<Step> steps, boolean whole, @Nullable String key, Call call) throws IOException {
        return stream.run(steps, whole, key, call);
    }

    @Override
    public List<Column> describe(String sql, Call call) throws IOException {
        return stream.describe(sql, call);
    }

    @Override
    public void end(Call call) throws IOException {
        stream.end(call);
    }

    @Override
    public void failOver() {
        stream.close();
        try {
            connection.move(out);
        } catch (IOException e) {
            // Only the notice is lost. The statement's own output will fail too.
        }
    }

    @Override
    public void close() {
        stream.close();
    }
}
