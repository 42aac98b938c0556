package io.lightraft.server.hrana;

import io.lightraft.server.hrana.request.Batch;
import io.lightraft.server.hrana.request.Condition;
import io.lightraft.sql.command.Statement;
import java.util.List;

/** A step of a Hrana batch. Its text may be stored in the stream. */
record JsonStep(ClientStream stream, Batch.Step step) implements BatchStep {

    static List<JsonStep> allOf(ClientStream stream, Batch batch) {
        return batch.steps().stream().map(step -> new JsonStep(stream, step)).toList();
    }

    @Override
    public Statement statement() {
        return stream.given(step.stmt());
    }

    @Override
    public boolean isDue(int index, Condition.Progress progress) {
        Condition condition = step.condition();
        return condition == null || condition.holds(progress);
    }

    @Override
    public boolean followsSuccess(int index) {
        return step.condition() instanceof Condition.Ok ok && ok.step() == index - 1;
    }

    @Override
    public boolean wantsRows() {
        return step.stmt().wantsRows();
    }
}
