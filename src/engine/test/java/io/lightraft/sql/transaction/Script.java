package io.lightraft.sql.transaction;

import io.lightraft.sql.transaction.Subject.Definition;
import io.lightraft.sql.transaction.Subject.Sql;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Generated turns of several sessions. Any part of a script is a script too, as a turn that doesn't fit is skipped.
 *
 * @param sessions the mode of each
 * @param seed for the {@link Scheduler}
 */
record Script(List<Definition> schema, List<Mode> sessions, List<Turn> turns, long seed) {

    enum Mode {
        READ_COMMITTED("BEGIN ISOLATION LEVEL READ COMMITTED"),
        CONCURRENT("BEGIN CONCURRENT"),
        DEFERRED("BEGIN"),
        IMMEDIATE("BEGIN IMMEDIATE");

        final String begin;

        Mode(String begin) {
            this.begin = begin;
        }
    }

    /** What a session does before a statement, if it is not in a transaction. */
    enum Start {
        AUTO_COMMIT,
        BEGIN,
        BEGIN_AND_DEFER_FOREIGN_KEYS
    }

    sealed interface Turn {}

    record Send(int session, Start start, Sql sql) implements Turn {}

    /** COMMIT or ROLLBACK. */
    record End(int session, String sql) implements Turn {}

    enum Event implements Turn {
        /** All open transactions commit as one group. */
        GROUP_COMMIT,
        /** An empty entry is applied, after which a transaction has to replay its writes. */
        EMPTY_ENTRY,
        NEW_TERM
    }

    /** Generates turns on one subject, and sometimes on a second one, so that transactions combine their forms. */
    static Script generate(Subject subject, List<Mode> sessions, int length, Random random) {
        List<Subject> subjects = new ArrayList<>(List.of(subject));
        Subject second = Subject.ALL.get(random.nextInt(Subject.ALL.size()));
        if (random.nextInt(3) == 0 && !second.equals(subject)) {
            subjects.add(second);
        }
        List<Definition> schema = new ArrayList<>();
        subjects.forEach(one -> schema.addAll(one.definitions(random)));
        boolean defers = subjects.stream().anyMatch(one -> one.name().startsWith("deferred"));
        List<Turn> turns = new ArrayList<>();
        for (int number = 1; number <= length; number++) {
            int session = random.nextInt(sessions.size());
            Start start = defers && random.nextBoolean() ? Start.BEGIN_AND_DEFER_FOREIGN_KEYS : Start.BEGIN;
            int roll = random.nextInt(200);
            if (roll < 1) {
                turns.add(Event.NEW_TERM);
            } else if (roll < 7) {
                turns.add(Event.GROUP_COMMIT);
            } else if (roll < (sessions.size() == 1 ? 40 : 9)) {
                turns.add(Event.EMPTY_ENTRY);
            } else if (roll < 50) {
                turns.add(new End(session, random.nextInt(8) == 0 ? "ROLLBACK" : "COMMIT"));
            } else if (roll < 66) {
                List<String> verbs = List.of("SAVEPOINT", "SAVEPOINT", "ROLLBACK TO", "ROLLBACK TO", "RELEASE");
                turns.add(new Send(session, start, Sql.of(verbs.get(random.nextInt(verbs.size())) + " s")));
            } else {
                Sql sql = subjects.get(random.nextInt(subjects.size())).statement(number, random);
                turns.add(new Send(session, random.nextInt(4) == 0 ? Start.AUTO_COMMIT : start, sql));
            }
        }
        return new Script(schema, sessions, turns, random.nextLong());
    }

    /** Whether nothing but a deadlock or a new term may end a transaction. Other modes ignore row locks. */
    boolean isFreeOfConflicts() {
        return sessions.size() == 1 || sessions.stream().allMatch(Mode.READ_COMMITTED::equals);
    }

    Script without(int from, int to) {
        List<Turn> rest = new ArrayList<>(turns);
        rest.subList(from, Math.min(to, rest.size())).clear();
        return new Script(schema, sessions, rest, seed);
    }
}
