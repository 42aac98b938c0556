package io.lightraft.sql;

import io.lightraft.sql.api.ForwardingSink;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.plan.QueuedStatement;
import java.util.Collection;

/**
 * Lets {@link SqlEngine#runQueued} take a queue of the deprecated {@link io.lightraft.sql.QueuedStatement}. An overload
 * can't do that, since both would have the same erasure.
 */
@SuppressWarnings("deprecation")
final class LegacyQueues {

    private LegacyQueues() {}

    /** Returns the queue itself, or an adapted copy if its elements are of the deprecated type. */
    static Collection<QueuedStatement> adapt(Collection<QueuedStatement> queue) {
        Collection<?> elements = queue;
        if (elements.isEmpty() || elements.iterator().next() instanceof QueuedStatement) {
            return queue;
        }
        return elements.stream()
                .<QueuedStatement>map(element -> new Adapter((io.lightraft.sql.QueuedStatement) element))
                .toList();
    }

    private static final class Adapter extends ForwardingSink implements QueuedStatement {

        private final io.lightraft.sql.QueuedStatement legacy;

        Adapter(io.lightraft.sql.QueuedStatement legacy) {
            this.legacy = legacy;
        }

        @Override
        protected ResultSink target() {
            return legacy;
        }

        @Override
        public ParsedStatement parsed() {
            return legacy.parsed().current();
        }

        @Override
        public Statement given() {
            return legacy.given();
        }

        @Override
        public Dependency dependency() {
            return Dependency.valueOf(legacy.dependency().name());
        }
    }
}
