package io.lightraft.server.hrana.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.server.hrana.request.Condition.And;
import io.lightraft.server.hrana.request.Condition.Error;
import io.lightraft.server.hrana.request.Condition.Not;
import io.lightraft.server.hrana.request.Condition.Ok;
import io.lightraft.server.hrana.request.Condition.Or;
import java.util.List;
import org.junit.jupiter.api.Test;

class BatchTests {

    private static final Stmt STATEMENT = new Stmt("SELECT 1", null, List.of(), List.of(), null);

    private static Batch secondStepIf(Condition condition) {
        return new Batch(List.of(new Batch.Step(null, STATEMENT), new Batch.Step(condition, STATEMENT)));
    }

    @Test
    void aConditionIsAboutStepsBeforeWhateverTheRestOfItSays() {
        Condition ok = new Ok(0);
        Condition failed = new Error(0);
        assertThat(secondStepIf(new And(List.of(ok, new Not(failed)))).steps()).hasSize(2);
        for (Condition later : List.of(new Ok(1), new Error(2), new Not(new Ok(-1)))) {
            for (Condition wrong : List.of(
                    later,
                    new And(List.of(ok, later)),
                    new And(List.of(failed, later)),
                    new Or(List.of(ok, later)),
                    new Or(List.of(failed, later)))) {
                assertThatThrownBy(() -> secondStepIf(wrong))
                        .as("%s", wrong)
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageContaining("step 1 refers to a later step");
            }
        }
    }
}
