package io.lightraft.server.hrana.request;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import org.jspecify.annotations.Nullable;

/** One request in a Hrana pipeline. Where there is no {@code sql}, {@code sqlId} names a stored text. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
public sealed interface StreamRequest {

    @JsonTypeName("execute")
    record Execute(Stmt stmt) implements StreamRequest {

        public Execute {
            requireNonNull(stmt);
        }
    }

    @JsonTypeName("batch")
    record RunBatch(Batch batch) implements StreamRequest {

        public RunBatch {
            requireNonNull(batch);
        }
    }

    /** Runs any number of statements in one text, and stops at the first that fails. */
    @JsonTypeName("sequence")
    record Sequence(@Nullable String sql, @Nullable Integer sqlId) implements StreamRequest {}

    @JsonTypeName("describe")
    record Describe(@Nullable String sql, @Nullable Integer sqlId) implements StreamRequest {}

    @JsonTypeName("store_sql")
    record StoreSql(int sqlId, String sql) implements StreamRequest {

        public StoreSql {
            requireNonNull(sql);
        }
    }

    @JsonTypeName("close_sql")
    record CloseSql(int sqlId) implements StreamRequest {}

    @JsonTypeName("get_autocommit")
    record GetAutocommit() implements StreamRequest {}

    @JsonTypeName("close")
    record Close() implements StreamRequest {}
}
