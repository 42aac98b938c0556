package io.lightraft.server.hrana;

import io.lightraft.server.hrana.request.Condition.Progress;
import io.lightraft.sql.command.Statement;

/** A statement from Lightraft's driver, which came in a frame or from this process. */
public record DriverStep(When when, Statement statement) implements BatchStep {

    /** The condition on which a step runs. */
    public enum When {
        ALWAYS,
        /** Only if the step before ran and succeeded. */
        AFTER_SUCCESS,
        /** Only if the step before failed, or did not run. */
        AFTER_FAILURE
    }

    @Override
    public boolean isDue(int index, Progress progress) {
        boolean afterSuccess = index > 0 && progress.succeeded(index - 1);
        return switch (when) {
            case ALWAYS -> true;
            case AFTER_SUCCESS -> afterSuccess;
            case AFTER_FAILURE -> !afterSuccess;
        };
    }

    @Override
    public boolean followsSuccess(int index) {
        return when == When.AFTER_SUCCESS;
    }
}
