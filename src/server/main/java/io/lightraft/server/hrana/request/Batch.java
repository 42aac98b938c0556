package io.lightraft.server.hrana.request;

import static java.util.Objects.requireNonNull;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A Hrana batch: statements that run one after the other, each if its condition holds then. */
public record Batch(List<Step> steps) {

    /**
     * Checks the conditions of the steps.
     *
     * @throws IllegalArgumentException if a condition refers to anything but an earlier step
     */
    public Batch {
        steps = List.copyOf(steps);
        for (int i = 0; i < steps.size(); i++) {
            Condition condition = steps.get(i).condition();
            if (condition != null) {
                condition.holds(new StepsBefore(i));
            }
        }
    }

    private record StepsBefore(int next) implements Condition.Progress {

        @Override
        public boolean succeeded(int step) {
            if (step < 0 || step >= next) {
                throw new IllegalArgumentException("the condition of step " + next + " refers to a later step");
            }
            return true;
        }

        @Override
        public boolean isAutocommit() {
            return true;
        }
    }

    /**
     * A statement of a batch, with its condition.
     *
     * @param condition null if the step always runs
     */
    public record Step(@Nullable Condition condition, Stmt stmt) {

        public Step {
            requireNonNull(stmt);
        }
    }

    /** Makes a batch of a single statement. */
    public static Batch of(Stmt stmt) {
        return new Batch(List.of(new Step(null, stmt)));
    }
}
