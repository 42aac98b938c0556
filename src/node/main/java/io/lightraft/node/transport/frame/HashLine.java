package io.lightraft.node.transport.frame;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.lightraft.common.ContentDigest;
import io.lightraft.common.DroppedWrites;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonPOJOBuilder;

/** Reads a {@link Frame.Hash}. Unlike other frames it has optional fields. */
@JsonPOJOBuilder
final class HashLine {

    /** Leaves out the optional fields while they have their defaults. */
    @JsonDeserialize(builder = HashLine.class)
    interface Format {

        @JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = DefaultWitness.class)
        Frame.Witness witness();

        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<ContentDigest.Part> parts();

        @JsonInclude(JsonInclude.Include.NON_ABSENT)
        Optional<DroppedWrites> dropped();
    }

    /** Jackson omits the values that a filter equals. */
    static final class DefaultWitness {

        @Override
        public boolean equals(@Nullable Object value) {
            return value == Frame.Witness.INDEPENDENT;
        }

        @Override
        public int hashCode() {
            return Frame.Witness.INDEPENDENT.hashCode();
        }
    }

    private final Frame.Hash required;

    @JsonProperty
    Frame.Witness witness = Frame.Witness.INDEPENDENT;

    @JsonProperty
    List<ContentDigest.Part> parts = List.of();

    @JsonProperty
    Optional<DroppedWrites> dropped = Optional.empty();

    @JsonCreator
    HashLine(
            @JsonProperty("co") boolean content,
            @JsonProperty("i") long index,
            @JsonProperty("ha") String hash,
            @JsonProperty("en") String engine) {
        required = new Frame.Hash(content, index, hash, engine);
    }

    Frame.Hash build() {
        return new Frame.Hash(
                required.content(), required.index(), required.hash(), required.engine(), witness, parts, dropped);
    }
}
