package io.lightraft.server.hrana.request;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.List;

/** The condition on which a step of a batch is run. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
public sealed interface Condition {

    /** How far a batch has come. */
    interface Progress {

        /** Whether that step ran, and did not fail. */
        boolean succeeded(int step);

        /** Whether no transaction is open. */
        boolean isAutocommit();
    }

    /** Whether the condition holds. It never short-circuits: it asks about every step that it refers to. */
    boolean holds(Progress progress);

    @JsonTypeName("ok")
    record Ok(int step) implements Condition {
        @Override
        public boolean holds(Progress progress) {
            return progress.succeeded(step);
        }
    }

    /** True if the step failed, or was skipped. */
    @JsonTypeName("error")
    record Error(int step) implements Condition {
        @Override
        public boolean holds(Progress progress) {
            return !progress.succeeded(step);
        }
    }

    @JsonTypeName("not")
    record Not(Condition cond) implements Condition {

        public Not {
            requireNonNull(cond);
        }

        @Override
        public boolean holds(Progress progress) {
            return !cond.holds(progress);
        }
    }

    @JsonTypeName("and")
    record And(List<Condition> conds) implements Condition {

        public And {
            conds = List.copyOf(conds);
        }

        @Override
        public boolean holds(Progress progress) {
            return conds.stream().filter(cond -> cond.holds(progress)).count() == conds.size();
        }
    }

    @JsonTypeName("or")
    record Or(List<Condition> conds) implements Condition {

        public Or {
            conds = List.copyOf(conds);
        }

        @Override
        public boolean holds(Progress progress) {
            return conds.stream().filter(cond -> cond.holds(progress)).count() > 0;
        }
    }

    @JsonTypeName("is_autocommit")
    record IsAutocommit() implements Condition {
        @Override
        public boolean holds(Progress progress) {
            return progress.isAutocommit();
        }
    }
}
