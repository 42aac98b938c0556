package io.lightraft.jdbc.hrana;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** What a node has said in the handshake that it supports. Older releases say nothing. */
public record Features(Set<Feature> supported) {

    public enum Feature {
        HEARTBEAT,
        TRANSACTION_STATE,
        CONCURRENT,
        FOR_UPDATE,
        READ_COMMITTED;

        private String wireName() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    public static final Features ALL = new Features(EnumSet.allOf(Feature.class));
    static final Features UNSTATED = new Features(Set.of());

    /** Reads a list of names, and ignores those of later releases. */
    static Features parse(String names) {
        List<String> given = List.of(names.split(" *, *"));
        Set<Feature> supported = EnumSet.allOf(Feature.class);
        supported.removeIf(feature -> !given.contains(feature.wireName()));
        return new Features(supported);
    }

    public boolean has(Feature feature) {
        return supported.contains(feature);
    }

    String names() {
        return String.join(",", supported.stream().map(Feature::wireName).toList());
    }
}
