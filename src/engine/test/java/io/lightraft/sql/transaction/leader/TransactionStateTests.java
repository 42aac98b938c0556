package io.lightraft.sql.transaction.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.transaction.leader.TransactionState.Committing;
import io.lightraft.sql.transaction.leader.TransactionState.Ended;
import io.lightraft.sql.transaction.leader.TransactionState.Exclusive;
import io.lightraft.sql.transaction.leader.TransactionState.Optimistic;
import io.lightraft.sql.transaction.leader.TransactionState.Queued;
import io.lightraft.sql.transaction.leader.TransactionState.Reading;
import io.lightraft.sql.transaction.leader.TransactionState.Stale;
import io.lightraft.sql.transaction.leader.TransactionState.Starting;
import io.lightraft.sql.transaction.outcome.Conflict;
import io.lightraft.sql.transaction.outcome.EndReason;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class TransactionStateTests {

    private static final List<TransactionState> STATES = List.of(
            new Starting(),
            new Reading(null),
            new Stale(null, Conflict.SCHEMA),
            new Optimistic(1),
            new Exclusive(null, null),
            new Queued(1),
            new Committing(1, Optional.empty()),
            new Ended(1, EndReason.COMMITTED.ending()));

    @Test
    void onlyTheMovesInTheDrawingAreLegal() {
        assertThat(STATES)
                .map(TransactionStateTests::moves)
                .containsExactly(
                        "Starting: Reading Optimistic Exclusive Ended",
                        "Reading: Stale Optimistic Exclusive Ended",
                        "Stale: Ended",
                        "Optimistic: Exclusive Queued Ended",
                        "Exclusive: Optimistic Committing Ended",
                        "Queued: Committing Ended",
                        "Committing: Ended",
                        "Ended: ");
    }

    private static String moves(TransactionState from) {
        return STATES.stream()
                .filter(from::mayBecome)
                .map(to -> to.getClass().getSimpleName())
                .collect(Collectors.joining(" ", from.getClass().getSimpleName() + ": ", ""));
    }
}
