package io.lightraft.raft.log;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The core is in a state that the algorithm excludes, so the node must stop. */
public final class InvariantViolation extends IllegalStateException {

    public InvariantViolation(Object... message) {
        super(Stream.of(message).map(String::valueOf).collect(Collectors.joining()));
    }
}
