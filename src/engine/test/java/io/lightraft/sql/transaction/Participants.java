package io.lightraft.sql.transaction;

import io.lightraft.sql.transaction.Script.Mode;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** The sessions of a generated {@link Script}. */
enum Participants {
    ALONE,
    READ_COMMITTED,
    MIXED;

    private static final int TURNS = 150;
    private static final List<Mode> LONE_MODES =
            List.of(Mode.READ_COMMITTED, Mode.CONCURRENT, Mode.READ_COMMITTED, Mode.DEFERRED, Mode.IMMEDIATE);

    Script script(Subject subject, long seed) {
        Random random = new Random(new Random(seed).nextLong() + subject.name().hashCode());
        return Script.generate(subject, sessions(seed), TURNS, random);
    }

    private List<Mode> sessions(long seed) {
        return switch (this) {
            case ALONE -> List.of(LONE_MODES.get((int) ((seed - 1) % LONE_MODES.size())));
            case READ_COMMITTED -> Collections.nCopies(3 + (int) (seed % 3), Mode.READ_COMMITTED);
            case MIXED ->
                List.of(Mode.READ_COMMITTED, Mode.READ_COMMITTED, Mode.CONCURRENT, Mode.values()[(int) (seed % 4)]);
        };
    }
}
