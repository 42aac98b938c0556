package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The keys that Lightraft has shown for those that the {@link Reference} generated. Keys may have gaps, so any value is
 * right at first. But a key that was seen must never change.
 */
record GeneratedKeys(Map<String, String> seen) {

    static final GeneratedKeys NONE = new GeneratedKeys(Map.of());

    private static final Pattern KEY = Pattern.compile("\\b7777\\d{6}\\b");

    /** The reference generates keys from here for the statement with that number, so that no two have the same. */
    static long firstOf(int statement) {
        return 7_777_000_000L + 100L * statement;
    }

    /** Asserts that two texts differ only in generated keys, and returns what is known afterwards. */
    GeneratedKeys match(String actual, String expected, Object what) {
        String pattern = KEY.matcher(Pattern.quote(expected)).replaceAll(Matcher.quoteReplacement("\\E(\\d+)\\Q"));
        Matcher matcher = Pattern.compile(pattern).matcher(actual);
        if (!matcher.matches()) {
            throw new AssertionError(what + " gave\n  " + actual + "\nbut SQLite gives\n  " + expected);
        }
        List<String> keys =
                KEY.matcher(expected).results().map(MatchResult::group).toList();
        Map<String, String> known = new HashMap<>(seen);
        for (int i = 0; i < keys.size(); i++) {
            String shown = matcher.group(i + 1);
            assertThat(shown)
                    .as("a generated key that was seen before, in %s: %s", what, actual)
                    .isEqualTo(known.computeIfAbsent(keys.get(i), key -> shown));
        }
        return new GeneratedKeys(known);
    }
}
