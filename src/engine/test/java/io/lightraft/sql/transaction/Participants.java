package io.lightraft.sql.transaction;

import io.lightraft.sql.command.Rules;
import io.lightraft.sql.transaction.Script.Mode;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** The sessions of a generated {@link Script}, and the cluster's rules. */
enum Participants {
    ALONE,
    READ_COMMITTED,
    MIXED,
    BEFORE_WRITE_SETS;

    private static final int TURNS = 150;
    private static final List<Mode> LONE_MODES =
            List.of(Mode.READ_COMMITTED, Mode.CONCURRENT, Mode.READ_COMMITTED, Mode.DEFERRED, Mode.IMMEDIATE);

    Script script(Subject subject, long seed) {
        Random random = new Random(new Random(seed).nextLong() + subject.name().hashCode());
        Script script = Script.generate(subject, sessions(seed), TURNS, random);
        return this == BEFORE_WRITE_SETS ? script.under(new Rules(seed % 4 == 0 ? 7 : 8)) : script;
    }

    private List<Mode> sessions(long seed) {
        return switch (this) {
            case ALONE -> List.of(LONE_MODES.get((int) ((seed - 1) % LONE_MODES.size())));
            case READ_COMMITTED, BEFORE_WRITE_SETS -> Collections.nCopies(3 + (int) (seed % 3), Mode.READ_COMMITTED);
            case MIXED ->
                List.of(Mode.READ_COMMITTED, Mode.READ_COMMITTED, Mode.CONCURRENT, Mode.values()[(int) (seed % 4)]);
        };
    }
}
