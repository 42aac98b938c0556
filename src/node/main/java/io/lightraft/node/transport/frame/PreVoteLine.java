package io.lightraft.node.transport.frame;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.lightraft.raft.api.Message.RequestPreVote;
import java.util.List;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonPOJOBuilder;

/** Reads a {@link RequestPreVote}, whose voters are left out if there are none. */
@JsonPOJOBuilder
final class PreVoteLine {

    @JsonDeserialize(builder = PreVoteLine.class)
    interface Format {
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<Long> voters();
    }

    private final RequestPreVote required;

    @JsonProperty
    List<Long> voters = List.of();

    @JsonCreator
    PreVoteLine(
            @JsonProperty("f") long from,
            @JsonProperty("d") long to,
            @JsonProperty("m") long term,
            @JsonProperty("lt") long lastLogTerm,
            @JsonProperty("li") long lastLogIndex) {
        required = new RequestPreVote(from, to, term, lastLogTerm, lastLogIndex);
    }

    RequestPreVote build() {
        return new RequestPreVote(
                required.from(),
                required.to(),
                required.term(),
                required.lastLogTerm(),
                required.lastLogIndex(),
                voters);
    }
}
