package io.lightraft.node.transport.frame;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.lightraft.common.DroppedWrites;
import java.util.Optional;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonPOJOBuilder;

/** Reads a {@link Frame.Trusted}, whose last field is optional. */
@JsonPOJOBuilder
final class TrustLine {

    @JsonDeserialize(builder = TrustLine.class)
    interface Format {

        @JsonInclude(JsonInclude.Include.NON_ABSENT)
        Optional<DroppedWrites> dropped();
    }

    private final long index;
    private final String hash;

    @JsonProperty
    Optional<DroppedWrites> dropped = Optional.empty();

    @JsonCreator
    TrustLine(@JsonProperty("i") long index, @JsonProperty("ha") String hash) {
        this.index = index;
        this.hash = hash;
    }

    Frame.Trusted build() {
        return new Frame.Trusted(index, hash, dropped);
    }
}
