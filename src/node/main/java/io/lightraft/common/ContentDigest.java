package io.lightraft.common;

import java.util.List;
import java.util.Set;

/**
 * The hash of all content, with the hashes of its parts, which tell where two states differ.
 *
 * @param parts empty if the hash has none
 */
public record ContentDigest(String hash, List<Part> parts) {

    /**
     * The hash of one part of the content.
     *
     * @param name for people, such as {@code table account}
     */
    public record Part(String name, String hash) {}

    public static ContentDigest of(String hash) {
        return new ContentDigest(hash, List.of());
    }

    /** Returns the sorted names of the parts that are not the same in all digests that have parts. */
    public static List<String> differences(List<ContentDigest> digests) {
        List<Set<Part>> known = digests.stream()
                .map(digest -> Set.copyOf(digest.parts()))
                .filter(parts -> !parts.isEmpty())
                .toList();
        return known.stream()
                .flatMap(Set::stream)
                .filter(part -> !known.stream().allMatch(parts -> parts.contains(part)))
                .map(Part::name)
                .distinct()
                .sorted()
                .toList();
    }
}
