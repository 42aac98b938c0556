package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.transaction.Reference.Effect;
import io.lightraft.sql.transaction.Reference.RowId;
import io.lightraft.sql.transaction.Script.Mode;
import io.lightraft.sql.transaction.Script.Start;
import io.lightraft.sql.transaction.Subject.Sql;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * What the modes promise, without locks or replays. Each method asserts that an answer is allowed, and returns the state
 * after it.
 *
 * <ul>
 * <li>Under READ COMMITTED, a statement answers as plain SQLite does on the committed rows and the transaction's own. COMMIT
 *     stores exactly those own rows, its triggers' too, and must fail if anybody has changed one of them.
 * <li>A serializable transaction that writes answers as if all of it had run at its COMMIT.
 * </ul>
 */
record Model(Setting setting, Map<RowId, String> committed, Map<Integer, Open> open, GeneratedKeys keys) {

    private static final Pattern ENDED =
            Pattern.compile("failed (DEADLOCK|SQLITE_BUSY_SNAPSHOT|(?!SQLITE_CONSTRAINT).*rolled back).*");
    private static final Pattern SAVEPOINT = Pattern.compile("(SAVEPOINT|ROLLBACK TO|RELEASE) s");
    private static final String VIOLATION = "failed SQLITE_CONSTRAINT_FOREIGNKEY";

    /** What stays the same during a script. */
    record Setting(Script script, Reference reference) {}

    /** A request and its answer. */
    record Exchange(int session, Sql sql, String answer) {

        boolean isDeadlock() {
            return answer.startsWith("failed DEADLOCK");
        }

        boolean endsTransaction() {
            return ENDED.matcher(answer).matches() || sql.plain().matches("COMMIT|ROLLBACK");
        }
    }

    /**
     * An open transaction.
     *
     * @param isProtected whether nobody can take its rows, so that it has no reason to conflict
     * @param exchanges those so far. A serializable transaction's are only checked at its COMMIT
     */
    record Open(Start start, boolean isProtected, OwnWrites own, List<OwnWrites> savepoints, List<Exchange> exchanges) {

        Open with(OwnWrites writes, List<OwnWrites> newSavepoints) {
            return new Open(start, isProtected, writes, newSavepoints, exchanges);
        }

        Open noting(Exchange exchange) {
            return new Open(start, isProtected, own, savepoints, plus(exchanges, exchange));
        }

        Open unprotected() {
            return new Open(start, false, own, savepoints, exchanges);
        }
    }

    static Model of(Script script, Reference reference) {
        return new Model(new Setting(script, reference), reference.initialRows(), Map.of(), GeneratedKeys.NONE);
    }

    Model begin(int session, Start start) {
        return with(session, new Open(start, setting.script.isFreeOfConflicts(), OwnWrites.NONE, List.of(), List.of()));
    }

    /** After a change of the leader, or once a soft lock has given way. No update may be lost then either. */
    Model allowingConflicts() {
        Map<Integer, Open> all = new HashMap<>(open);
        all.replaceAll((session, transaction) -> transaction.unprotected());
        return new Model(setting, committed, all, keys);
    }

    Model showing(String content) {
        GeneratedKeys known = keys.match(content, setting.reference.content(committed), "reading all tables");
        return new Model(setting, committed, open, known);
    }

    Model after(Exchange exchange) {
        int session = exchange.session;
        Open transaction = open.get(session);
        assertThat(exchange.answer).doesNotContain("the leader failed");
        if (ENDED.matcher(exchange.answer).matches()) {
            assertThat(transaction.isProtected && !exchange.isDeadlock())
                    .as("session %d has no reason to fail, but got: %s", session, exchange.answer)
                    .isFalse();
            return without(session);
        } else if (exchange.sql.plain().equals("ROLLBACK")) {
            return without(session);
        } else if (exchange.sql.plain().equals("COMMIT")) {
            boolean runsAtCommit = isSerializable(session) && !transaction.isProtected;
            return (runsAtCommit ? runAtCommit(session) : this).commit(session, exchange.answer);
        } else if (transaction.start == Start.AUTO_COMMIT) {
            return autoCommit(exchange);
        }
        Model noted = with(session, transaction.noting(exchange));
        if (isSerializable(session) && !transaction.isProtected) {
            return noted;
        }
        return noted.run(exchange);
    }

    boolean isAutoCommitWithRowLocks(int session) {
        return open.get(session).start == Start.AUTO_COMMIT && !isSerializable(session);
    }

    private boolean isSerializable(int session) {
        return setting.script.sessions().get(session) != Mode.READ_COMMITTED;
    }

    private Model autoCommit(Exchange exchange) {
        Effect effect = setting.reference.run(exchange.sql, committed, false);
        if (setting.reference.violatesForeignKeys(effect.rows())) {
            assertThat(exchange.answer).startsWith(VIOLATION);
            return without(exchange.session);
        }
        return run(exchange).commit(exchange.session, Answer.OK);
    }

    /**
     * Like {@link #after}, for an auto-commit statement under READ COMMITTED whose commit had to wait.
     *
     * @param earlier the state on which the statement ran
     */
    Model afterRunOn(Model earlier, Exchange exchange) {
        int session = exchange.session;
        Effect effect = setting.reference.run(exchange.sql, earlier.committed, false);
        if (exchange.endsTransaction()
                || (exchange.answer.startsWith(VIOLATION) && !effect.answer().startsWith(VIOLATION))) {
            return after(exchange);
        }
        Open transaction = open.get(session).noting(exchange);
        Model ran = new Model(setting, earlier.committed, Map.of(session, transaction), keys).run(exchange);
        return new Model(setting, committed, open, ran.keys)
                .with(session, ran.open.get(session))
                .after(new Exchange(session, Sql.of("COMMIT"), Answer.OK));
    }

    /** One that has only read may have seen an earlier state, which {@link SerializabilityTests} checks. */
    private Model runAtCommit(int session) {
        Open transaction = open.get(session);
        Model model = with(session, new Open(transaction.start, false, OwnWrites.NONE, List.of(), List.of()));
        if (transaction.exchanges.stream().anyMatch(one -> !one.sql.isQuery() && !isSavepoint(one))) {
            for (Exchange exchange : transaction.exchanges) {
                model = model.run(exchange);
            }
        }
        return model;
    }

    private static boolean isSavepoint(Exchange exchange) {
        return SAVEPOINT.matcher(exchange.sql.plain()).matches();
    }

    private Model run(Exchange exchange) {
        Open transaction = open.get(exchange.session);
        OwnWrites own = transaction.own;
        if (isSavepoint(exchange)) {
            return with(exchange.session, savepoint(transaction, exchange));
        } else if (!transaction.isProtected && !isIntact(own)) {
            return runOnOverwrittenRows(exchange);
        }
        return runOnOwnRows(exchange);
    }

    /** Any answer is allowed. But the others may change the rows back, and after the right answer it can then commit. */
    private Model runOnOverwrittenRows(Exchange exchange) {
        Open transaction = open.get(exchange.session);
        Model lost = with(exchange.session, transaction.with(transaction.own.unknown(), transaction.savepoints));
        // Where a unique key of its rows is taken, it can still be right about other tables.
        Map<RowId, String> seen = setting.reference.canHold(transaction.own.over(committed))
                ? committed
                : transaction.own.withoutNeighborsIn(committed);
        try {
            Model ran = new Model(setting, seen, open, keys).runOnOwnRows(exchange);
            return new Model(setting, committed, ran.open, ran.keys);
        } catch (AssertionError otherAnswer) {
            return lost;
        }
    }

    private Model runOnOwnRows(Exchange exchange) {
        Open transaction = open.get(exchange.session);
        OwnWrites own = transaction.own;
        boolean defers = transaction.start == Start.BEGIN_AND_DEFER_FOREIGN_KEYS;
        Effect effect = setting.reference.run(exchange.sql, own.over(committed), defers);
        GeneratedKeys known = keys.match(exchange.answer, effect.answer(), exchange.sql);
        return new Model(setting, committed, open, known)
                .with(exchange.session, transaction.with(own.after(effect, committed), transaction.savepoints));
    }

    private boolean isIntact(OwnWrites own) {
        return own.isKnown()
                && own.overwrittenIn(committed).isEmpty()
                && setting.reference.canHold(own.over(committed));
    }

    private static Open savepoint(Open transaction, Exchange exchange) {
        List<OwnWrites> savepoints = transaction.savepoints;
        String sql = exchange.sql.plain();
        if (savepoints.isEmpty() && !sql.startsWith("SAVEPOINT")) {
            assertThat(exchange.answer).contains("no such savepoint");
            return transaction;
        }
        assertThat(exchange.answer).as(sql).doesNotStartWith(Answer.FAILED);
        int last = savepoints.size() - 1;
        return switch (sql) {
            case "SAVEPOINT s" -> transaction.with(transaction.own, plus(savepoints, transaction.own));
            case "RELEASE s" -> transaction.with(transaction.own, savepoints.subList(0, last));
            default -> transaction.with(savepoints.get(last), savepoints);
        };
    }

    private Model commit(int session, String answer) {
        Open transaction = open.get(session);
        OwnWrites own = transaction.own;
        if (answer.startsWith(VIOLATION) && !isIntact(own)) {
            return without(session);
        }
        assertThat(own.overwrittenIn(committed))
                .as("rows of session %d whose updates by others are lost", session)
                .isEmpty();
        assertThat(own.isKnown())
                .as("session %d commits what it did while others had changed its rows", session)
                .isTrue();
        Map<RowId, String> rows = own.over(committed);
        if (setting.reference.violatesForeignKeys(rows)) {
            assertThat(answer).as("the COMMIT of session %d", session).startsWith(VIOLATION);
            assertThat(defersForeignKeys(transaction))
                    .as("session %d has deferred the foreign key that fails at its COMMIT", session)
                    .isTrue();
            return without(session);
        }
        assertThat(answer).as("the COMMIT of session %d", session).isEqualTo(Answer.OK);
        Model next = new Model(setting, rows, open, keys).without(session);
        next.open.forEach((other, holder) -> assertThat(holder.isProtected ? holder.own.overwrittenIn(rows) : List.of())
                .as("rows that session %d has changed while session %d holds them", session, other)
                .isEmpty());
        return next;
    }

    private boolean defersForeignKeys(Open transaction) {
        return transaction.start == Start.BEGIN_AND_DEFER_FOREIGN_KEYS
                || setting.script.schema().stream().anyMatch(one -> one.plain().contains("INITIALLY DEFERRED"));
    }

    private Model with(int session, Open transaction) {
        Map<Integer, Open> all = new HashMap<>(open);
        all.put(session, transaction);
        return new Model(setting, committed, all, keys);
    }

    private Model without(int session) {
        Map<Integer, Open> all = new HashMap<>(open);
        all.remove(session);
        return new Model(setting, committed, all, keys);
    }

    private static <T> List<T> plus(List<T> list, T last) {
        List<T> longer = new ArrayList<>(list);
        longer.add(last);
        return longer;
    }
}
