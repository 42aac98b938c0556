package io.lightraft.sql;

import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.command.Column;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.connection.Cursor;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.plan.Step;
import io.lightraft.sql.text.SqlText;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Answers queries while long ones are held back for the write-ahead log. Nobody can tell beforehand which are long, so each
 * gets a moment to run, and its client sees its rows only if it has ended by then.
 */
final class BriefReads {

    private static final Duration MAX_TIME = Duration.ofMillis(100);

    private static final long MAX_BYTES = 1 << 20;
    private static final long BYTES_PER_ROW = 64;

    private BriefReads() {}

    /** Runs queries in one snapshot. Returns false if it has answered nothing, because they need more time or memory. */
    static boolean tryRun(ReaderPool readers, RequestContext call, Step step, AnswerCounter answers)
            throws IOException {
        if (!step.statements().stream().allMatch(query -> isInterruptible(readers, query))) {
            return false;
        }
        Session session = call.session();
        Settings settings = session.settings(readers.limits().settings());
        Buffer buffer = new Buffer(step.statements().size() > 1);
        int first = answers.next();
        RequestContext brief = new RequestContext(
                session, call.options(), call.deadline(), Collections.min(List.of(MAX_TIME, call.work())));
        boolean isComplete = readers.read(brief, reader -> {
            for (int i = 0; i < step.statements().size() && !buffer.isIncomplete; i++) {
                long startNanos = System.nanoTime();
                reader.read(step.statements().get(i).forSqlite(settings), buffer);
                session.meter().ran(first + i, System.nanoTime() - startNanos);
            }
            return !buffer.isIncomplete;
        });
        if (isComplete) {
            for (Part part : buffer.parts) {
                part.passTo(answers);
            }
        }
        return isComplete;
    }

    private static boolean isInterruptible(ReaderPool readers, ParsedStatement query) {
        return query.onlyReads()
                && query.kind() != SqlText.Kind.NOTHING
                && !readers.analyzer().schema().cost(query.statement().sql()).slowCall();
    }

    private interface Part {
        void passTo(ResultSink sink) throws IOException;
    }

    private static final class Buffer implements ResultSink {
        final List<Part> parts = new ArrayList<>();

        /** What a failure means for the other queries is left to the ordinary way. */
        private final boolean isOneOfSeveral;

        boolean isIncomplete;
        private long bytes;

        Buffer(boolean isOneOfSeveral) {
            this.isOneOfSeveral = isOneOfSeveral;
        }

        @Override
        public void columns(List<Column> columns) {
            parts.add(sink -> sink.columns(columns));
        }

        @Override
        public void row(@Nullable Object[] values) {
            bytes += BYTES_PER_ROW + Cursor.size(values);
            if (bytes <= MAX_BYTES) {
                parts.add(sink -> sink.row(values));
            } else {
                isIncomplete = true;
            }
        }

        @Override
        public void endOfRows() {
            parts.add(ResultSink::endOfRows);
        }

        @Override
        public void failed(int code, String message) {
            isIncomplete |= code == SqlErrors.INTERRUPT || isOneOfSeveral;
            parts.add(sink -> sink.failed(code, message));
        }
    }
}
