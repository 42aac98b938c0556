package io.lightraft.server.hrana;

import io.lightraft.server.hrana.request.Batch;
import io.lightraft.server.hrana.request.Condition;
import io.lightraft.server.parameter.Arguments;
import io.lightraft.sql.command.Column;
import io.lightraft.sql.command.Statement;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.exc.JacksonIOException;

/** Answers the console's editor like a cursor, but in the session's dialect. The last line describes the session. */
final class ConsoleReply implements ReplyWriter, Condition.Progress {

    private final List<JsonStep> steps;
    private final ClientStream stream;
    private final ConsoleSession session;
    private final Arguments arguments;
    private final @Nullable String nextBaton;
    private final CursorLines lines;
    private final BitSet succeeded = new BitSet();

    // The state after the last step. Once the reply is written, another request may use the session.
    private boolean isInTransaction;
    private String dialect = "";
    private String zone = "";

    ConsoleReply(
            Batch batch,
            ClientStream stream,
            ConsoleSession session,
            Arguments arguments,
            @Nullable String nextBaton,
            JsonGenerator json) {
        steps = JsonStep.allOf(stream, batch);
        this.stream = stream;
        this.session = session;
        this.arguments = arguments;
        this.nextBaton = nextBaton;
        lines = new CursorLines(json);
    }

    @Override
    public boolean succeeded(int step) {
        return succeeded.get(step);
    }

    @Override
    public boolean isAutocommit() {
        return !session.isInTransaction();
    }

    @Override
    public void writeResults() throws IOException {
        lines.baton(nextBaton);
        try {
            ConsoleApi.chooseDialect(session, arguments);
            for (int i = 0; i < steps.size(); i++) {
                if (steps.get(i).isDue(i, this)) {
                    run(i);
                }
            }
        } catch (HranaException refused) {
            lines.failed(0, refused.error());
        }
        isInTransaction = session.isInTransaction();
        dialect = session.dialect.current().toString();
        zone = session.isPostgresql() ? session.driver.zone().getId() : "UTC";
    }

    private void run(int index) throws IOException {
        try {
            Statement statement = steps.get(index).statement();
            // Stopping a query would end its transaction.
            boolean mayStop = session.prepare(statement) && !session.isInTransaction();
            session.run(statement, new FirstRows(index, mayStop));
        } catch (EnoughRows stopped) {
            lines.done(0, null);
            succeeded.set(index);
        } catch (JacksonIOException e) {
            throw e.getCause(); // the client is gone
        } catch (RuntimeException e) {
            lines.failed(index, stream.error(e));
        }
    }

    @Override
    public void finish(@Nullable String baseUrl) {
        JsonGenerator json = lines.json();
        lines.begin("session");
        json.writeBooleanProperty("in_transaction", isInTransaction);
        json.writeStringProperty("dialect", dialect);
        json.writeStringProperty("zone", zone);
        json.writeEndObject();
        json.writeRaw('\n');
    }

    /** Ends a query whose further rows nobody wants. */
    private static final class EnoughRows extends IOException {}

    /** Passes on as many rows of a step as the request asks for. It drops the others, or stops the query. */
    private final class FirstRows implements StepSink {

        private final int index;
        private final boolean mayStop;
        private long wanted = arguments.getOr(ConsoleApi.ROWS, Long.MAX_VALUE);

        FirstRows(int index, boolean mayStop) {
            this.index = index;
            this.mayStop = mayStop;
        }

        @Override
        public void columns(int step, List<Column> columns) {
            lines.columns(index, columns);
        }

        @Override
        public void row(@Nullable Object[] values) throws IOException {
            if (wanted > 0) {
                wanted--;
                lines.row(values);
            } else if (mayStop) {
                throw new EnoughRows();
            }
        }

        @Override
        public void done(long rowsAffected, @Nullable Long insertedRowid) {
            lines.done(rowsAffected, insertedRowid);
            succeeded.set(index);
        }

        @Override
        public void failed(int step, HranaError error) {
            lines.failed(index, error);
        }
    }
}
