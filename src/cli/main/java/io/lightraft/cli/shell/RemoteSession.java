package io.lightraft.cli.shell;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.lightraft.cli.remote.NodeClient;
import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.hrana.NodeException;
import io.lightraft.jdbc.hrana.RefusedException;
import io.lightraft.jdbc.hrana.ReplyReader;
import io.lightraft.jdbc.hrana.ServerError;
import io.lightraft.jdbc.hrana.SingleNodeStream;
import io.lightraft.jdbc.hrana.Step;
import io.lightraft.server.hrana.PortableBaton;
import io.lightraft.sql.Session;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.text.SqlText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The shell's session on a node. It keeps a copy of the session's state, so that a new one, on any node, begins with the
 * same PRAGMAs and {@code last_insert_rowid()}.
 */
final class RemoteSession {

    /**
     * The answer to statements without rows.
     *
     * @param error the first error, or null
     */
    record Outcome(@Nullable ServerError error, boolean inTransaction) {}

    private final ClusterConnection connection;
    private final Supplier<ReadOptions> options;
    private Settings settings;
    /** See {@link Session.State}. */
    private boolean foreignKeysByDefault;

    private long lastInsertRowid;
    private long changes;
    /** The client that opened {@link #stream}. Another node or login means another client. */
    private @Nullable NodeClient node;

    private @Nullable SingleNodeStream stream;

    /** Null until the session is opened. Volatile because a shutdown hook ends the session. */
    private volatile @Nullable String baton;

    RemoteSession(ClusterConnection connection, Supplier<ReadOptions> options, Settings settings) {
        this.connection = connection;
        this.options = options;
        this.settings = settings;
        foreignKeysByDefault = settings.has(Setting.FOREIGN_KEYS);
    }

    /**
     * Runs statements until one fails. Read the reply through {@link #nextStep} and {@link #nextRow}.
     *
     * @param key an idempotency key, or null
     */
    ReplyReader run(List<Statement> statements, @Nullable String key) throws RequestFailure {
        List<Step> steps = new ArrayList<>();
        for (Statement statement : statements) {
            Step.When when = steps.isEmpty() ? Step.When.ALWAYS : Step.When.AFTER_SUCCESS;
            steps.add(new Step(when, statement.sql(), statement.positional()));
        }
        ReadOptions reading = options.get();
        Call call = connection.newCall();
        SingleNodeStream connected = connect(call);
        connected.continueWith(baton);
        connected.readAt(reading.level().name().toLowerCase(Locale.ROOT), reading.freshness());
        // A header's characters are bytes.
        String header = key == null ? null : new String(key.getBytes(UTF_8), ISO_8859_1);
        try {
            ReplyReader reply = connected.run(steps, false, header, call);
            baton = connected.baton();
            return reply;
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Returns the connection to the current node, with the current login. */
    private SingleNodeStream connect(Call call) throws RequestFailure {
        if (stream == null || node != connection.node()) {
            disconnect();
            node = connection.node();
            stream = node.open();
        }
        try {
            stream.connect(true, call);
            return stream;
        } catch (IOException e) {
            throw unreachable();
        }
    }

    /** The driver throws IOException, which the shell must not mistake for a failure of its own output. */
    boolean nextStep(ReplyReader reply) throws RequestFailure {
        try {
            return reply.nextStep();
        } catch (IOException e) {
            throw lost();
        }
    }

    @Nullable
    Object @Nullable [] nextRow(ReplyReader reply) throws RequestFailure {
        try {
            return reply.nextRow();
        } catch (IOException e) {
            throw lost();
        }
    }

    /** Runs statements without rows, and learns whether a transaction is open after them. */
    Outcome execute(List<Statement> statements) throws RequestFailure {
        ReplyReader reply = run(statements, null);
        ServerError error = null;
        while (nextStep(reply)) {
            while (nextRow(reply) != null) {
                // An error may follow the rows.
            }
            if (error == null) {
                error = reply.error();
            }
        }
        return new Outcome(error, reply.isInTransaction());
    }

    boolean isOpen() {
        return baton != null;
    }

    /** Opens the session, unless it is open. Nothing of the user's has run if this fails. */
    void open() throws RequestFailure {
        if (baton != null) {
            return;
        }
        try {
            baton = PortableBaton.of(new Session.State(lastInsertRowid, changes, settings, foreignKeysByDefault));
            if (execute(List.of()).inTransaction()) { // a node that doesn't report the state of transactions
                throw new RequestFailure(
                        RequestFailure.Kind.REFUSED,
                        "the node runs a release that is too old for this program. Upgrade it, or use its own program");
            }
        } catch (RequestFailure e) {
            baton = null;
            throw e.kind() == RequestFailure.Kind.LOST ? unreachable() : e;
        }
    }

    /** Follows the effect of a statement that has succeeded, and whose rows are read. */
    void succeeded(SqlText text, ReplyReader reply, boolean inTransaction) {
        Setting setting = text.kind() == SqlText.Kind.SETTING ? text.setting() : null;
        boolean ignoredBySqlite = setting == Setting.FOREIGN_KEYS && inTransaction;
        boolean endsWithTransaction = setting == Setting.DEFER_FOREIGN_KEYS;
        if (setting != null && !endsWithTransaction && !ignoredBySqlite) {
            if (setting == Setting.FOREIGN_KEYS && text.on() && settings.has(setting)) {
                foreignKeysByDefault = false;
            }
            settings = settings.with(setting, text.on());
        }
        Long rowid = reply.insertedRowid();
        if (rowid != null) {
            lastInsertRowid = rowid;
        }
        if (text.head().countsRows()) {
            changes = reply.changedRows();
        }
    }

    /**
     * Ends the session, which rolls back its transaction. It uses a connection of its own, so any thread may call it,
     * also after Ctrl-C.
     */
    synchronized void end() {
        String last = baton;
        baton = null;
        if (last != null) {
            try (SingleNodeStream other = connection.node().open()) {
                other.continueWith(last);
                other.end(NodeClient.brief());
            } catch (IOException e) {
                // The node's timeout ends the session.
            }
        }
    }

    void disconnect() {
        if (stream != null) {
            stream.close();
            stream = null;
        }
    }

    private RequestFailure failure(IOException e) {
        if (e instanceof NodeException noAnswer && noAnswer.reason() == NodeException.Reason.NOT_SENT) {
            return unreachable();
        }
        if (e.getCause() instanceof RefusedException stopping) {
            return new RequestFailure(
                    RequestFailure.Kind.UNREACHABLE, stopping.error().message());
        }
        if (e instanceof RefusedException refused && !refused.error().is(ServerError.UNKNOWN)) {
            ServerError error = refused.error();
            boolean unavailable = error.isNodeUnavailable() || error.is(ServerError.BUSY);
            return new RequestFailure(
                    unavailable ? RequestFailure.Kind.UNREACHABLE : RequestFailure.Kind.REFUSED, error.message());
        }
        return lost();
    }

    private RequestFailure unreachable() {
        return new RequestFailure(RequestFailure.Kind.UNREACHABLE, "cannot connect to " + connection.address() + ".");
    }

    RequestFailure lost() {
        return new RequestFailure(RequestFailure.Kind.LOST, "the connection to " + connection.address() + " was lost.");
    }
}
