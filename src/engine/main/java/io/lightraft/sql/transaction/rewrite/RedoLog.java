package io.lightraft.sql.transaction.rewrite;

import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.SchemaOverlay;
import io.lightraft.sql.command.SchemaOverlay.Trigger;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.Token;
import io.lightraft.sql.transaction.rewrite.WriteText.Verb;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The form of a write that makes the changes of one run again, row by row and with the user's triggers off. So it depends
 * on nothing that the write or its triggers have read. Further triggers capture the changes in their order. They are redone
 * by one statement, so that foreign keys are checked at its end as before. Not thread-safe.
 *
 * <p>The caller must run it, and compare the rows that the update hook reports with those of the write.
 */
public final class RedoLog {

    private final WriteEffects effects;
    private final StatementPlanner schema;
    private final List<Trigger> capturing = new ArrayList<>();

    /** By their kinds. A write to a virtual table that can't be repeated has no entry. */
    private final Map<Integer, RedoStep> steps = new HashMap<>();

    private final BitSet captured = new BitSet();
    private int kinds;

    private RedoLog(WriteEffects effects, StatementPlanner schema) {
        this.effects = effects;
        this.schema = schema;
    }

    /**
     * Empty if a write may do something that can't be captured or compared.
     *
     * @param floating the last rowid of each table whose new rows may get other rowids in a replay
     */
    public static Optional<RedoLog> of(WritePlan plan, Map<String, Long> floating, StatementPlanner schema)
            throws SQLException {
        WriteEffects effects = plan.effects();
        // Capturing may change the order of an UPDATE that had no trigger.
        boolean mayEndTransaction =
                effects.mayRollBack() && !effects.withTriggers().contains(plan.table());
        if (mayEndTransaction
                || !effects.emptied().isEmpty()
                || effects.written().contains(WriteEffects.SEQUENCES)) {
            return Optional.empty();
        }
        for (String name : effects.written()) {
            TableShape table = schema.table(name).orElseThrow();
            if (!(table.isVirtual() ? canRepeatWritesTo(table, plan) : canCapture(table, effects, schema))) {
                return Optional.empty();
            }
        }
        RedoLog log = new RedoLog(effects, schema);
        log.captureVirtualWrites();
        log.captureRows(floating);
        return Optional.of(log);
    }

    private static boolean canRepeatWritesTo(TableShape virtual, WritePlan plan) {
        return !virtual.name().equals(plan.table())
                && plan.effects().keepsIndexIn(virtual)
                && !plan.effects().passesResolutionTo(virtual.name());
    }

    /** Nobody would notice a child that another mode has added, and that a cascade then deletes without its triggers. */
    private static boolean canCapture(TableShape stored, WriteEffects effects, StatementPlanner schema) {
        boolean mayMissTriggers = !stored.reportsRows()
                && effects.cascadesTo(stored.name())
                && effects.withTriggers().contains(stored.name());
        return stored.hasRowLocks() && !mayMissTriggers && !schema.mayConsumeJsonIn(stored.name());
    }

    /** Copies the user's triggers in their order, with a report before each write to a virtual table. */
    private void captureVirtualWrites() throws SQLException {
        for (SchemaObject trigger : schema.catalog().objects(SchemaObject.Type.TRIGGER)) {
            if (effects.withTriggers().contains(AsciiCase.lower(trigger.table()))) {
                capturing.add(new Trigger(trigger.name(), trigger.table(), withReports(trigger)));
            }
        }
    }

    private String withReports(SchemaObject trigger) throws SQLException {
        TriggerText text = new TriggerText(trigger.sql());
        StringBuilder sql = new StringBuilder();
        int copied = 0;
        for (TriggerText.Step step : text.steps()) {
            WriteText write = text.write(step).orElse(null);
            if (write != null
                    && schema.table(write.table).filter(TableShape::isVirtual).isPresent()) {
                int start = text.tokens.get(step.start()).start();
                Optional<RedoStep> repeated =
                        schema.table(trigger.table()).flatMap(owner -> RedoStep.repeating(write, owner, schema));
                sql.append(trigger.sql(), copied, start).append(' ').append(addKind(repeated));
                copied = start;
            }
        }
        return sql + trigger.sql().substring(copied);
    }

    /** These triggers come last, so SQLite runs them first. */
    private void captureRows(Map<String, Long> floating) throws SQLException {
        for (String name : effects.written()) {
            TableShape table = schema.table(name).orElseThrow();
            if (!table.isVirtual()) {
                Long last = floating.get(name);
                RedoStep.Rows rows =
                        new RedoStep.Rows(table, effects, last == null ? OptionalLong.empty() : OptionalLong.of(last));
                capture(name, Verb.INSERT, rows.insert());
                capture(name, Verb.UPDATE, rows.update());
                capture(name, Verb.DELETE, rows.delete());
            }
        }
    }

    private void capture(String table, Verb verb, RedoStep step) {
        int kind = kinds;
        String report = addKind(Optional.of(step));
        capturing.add(trigger(kind, table, "AFTER " + verb + " ON " + Token.quoted(table), report));
    }

    /** Returns the statement that reports it. */
    private String addKind(Optional<RedoStep> step) {
        int kind = kinds++;
        step.ifPresent(known -> steps.put(kind, known));
        return step.orElse(new RedoStep(List.of(), "")).report(kind);
    }

    private static Trigger trigger(int kind, String table, String event, String body) {
        String name = SchemaOverlay.VIEW + "_" + kind;
        return new Trigger(name, table, "CREATE TRIGGER " + name + " " + event + " BEGIN " + body + " END");
    }

    /** Returns the write with the triggers that report its changes to a {@link RedoCapture}. */
    public RecordedStatement capturing(RecordedStatement write) {
        return write.with(new SchemaOverlay(List.copyOf(effects.withTriggers()), capturing, Optional.empty()));
    }

    /** Notes a change that was captured. Returns false if it can't be redone. */
    public boolean add(int kind) {
        captured.set(kind);
        return steps.containsKey(kind);
    }

    /** Returns what takes the place of the write, given the captured changes and its result. */
    public RecordedStatement of(RecordedStatement write, RowArrays changes, StatementResult answer) {
        List<Trigger> triggers = new ArrayList<>();
        captured.stream().forEach(kind -> {
            String event = "INSTEAD OF INSERT ON " + SchemaOverlay.VIEW + " WHEN new.kind = " + kind;
            triggers.add(trigger(
                    kind,
                    SchemaOverlay.VIEW,
                    event,
                    Objects.requireNonNull(steps.get(kind)).redo()));
        });
        Statement redo = SqlFragment.of("INSERT INTO main." + SchemaOverlay.VIEW)
                .then(changes.select("value ->> 0, value", 0))
                .bind(Collections.singletonList(changes.parameter()));
        return write.with(OriginalText.addTo(redo, write.statement()), write.moment())
                .with(new SchemaOverlay(List.copyOf(effects.written()), triggers, Optional.of(answer)));
    }
}
