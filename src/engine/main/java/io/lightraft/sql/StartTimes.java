package io.lightraft.sql;

import io.lightraft.sql.command.Rules;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.plan.Step;
import io.lightraft.sql.text.SessionTime;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Gives the start of their transaction, by the cluster's clock, to the statements that ask for it; see {@link SessionTime}.
 * Thread-safe.
 *
 * @param correctionMillis what to add to this node's clock
 */
record StartTimes(Supplier<Rules> rules, LongSupplier correctionMillis) {

    /** Returns empty while some nodes would ignore it. */
    OptionalLong now() {
        return rules.get().hasSessionTimes()
                ? OptionalLong.of(System.currentTimeMillis() + correctionMillis.getAsLong())
                : OptionalLong.empty();
    }

    /** Outside a transaction only a query needs one, and only if this node's clock is off. A write gets the leader's. */
    private OptionalLong of(Session session) {
        OpenTransaction open = session.transaction();
        if (open != null) {
            return open.startMillis;
        }
        return correctionMillis.getAsLong() == 0 ? OptionalLong.empty() : now();
    }

    ParsedStatement addTo(ParsedStatement parsed, Session session) {
        OptionalLong start = of(session);
        return start.isEmpty()
                ? parsed
                : new ParsedStatement(SessionTime.withStart(parsed.statement(), start.getAsLong()), parsed.text());
    }

    Step addTo(Step step, Session session) {
        return of(session).isEmpty()
                ? step
                : new Step(
                        step.kind(),
                        step.mode(),
                        step.statements().stream()
                                .map(each -> addTo(each, session))
                                .toList(),
                        step.key());
    }
}
