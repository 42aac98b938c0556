package io.lightraft.jdbc.postgres;

import static io.lightraft.jdbc.keys.RebuildScript.literal;

import io.lightraft.jdbc.keys.RebuildScript;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Turns a pattern of LIKE into one of GLOB, which respects case. {@code PRAGMA case_sensitive_like} would do that too, but
 * the nodes must reopen their connection after each write that has it on.
 */
final class LikePatterns {

    /** What escapes in PostgreSQL and H2 if the statement doesn't say. */
    static final Value DEFAULT_ESCAPE = Value.ofText("\\");

    // Unicode reserves these for a program's own use. They stand for escaped characters between the steps.
    private static final String ESCAPE = "\uFDD0";
    private static final String PERCENT = "\uFDD1";
    private static final String UNDERSCORE = "\uFDD2";

    private record Step(String from, String to) {}

    private static final List<Step> WILDCARDS = List.of(
            new Step("[", "[[]"), new Step("*", "[*]"), new Step("?", "[?]"), new Step("%", "*"), new Step("_", "?"));

    private LikePatterns() {}

    /** A literal stays one, so that SQLite can use an index for its prefix. */
    static String toGlob(Value pattern, Value escape) throws Refusal {
        Optional<String> character = escape.text();
        if (!escape.fragment().isRepeatable()) {
            throw new Refusal("ESCAPE", "Give it a character, a parameter or a column.");
        } else if (character.isEmpty()) {
            // The character is known only when the statement runs, so it is first replaced by a known one.
            String marked = "replace(" + pattern.sql() + ", " + escape.sql() + ", '\uFDD3')";
            return replacing(marked, steps("\uFDD3"), to -> to.equals("\uFDD3") ? escape.sql() : literal(to));
        }
        List<Step> steps = steps(character.get());
        if (pattern.text().isEmpty()) {
            return replacing(pattern.sql(), steps, RebuildScript::literal);
        }
        String text = pattern.text().get();
        for (Step step : steps) {
            text = text.replace(step.from, step.to);
        }
        return literal(text);
    }

    private static String replacing(String pattern, List<Step> steps, UnaryOperator<String> toSql) {
        String sql = pattern;
        for (Step step : steps) {
            sql = "replace(" + sql + ", " + literal(step.from) + ", " + toSql.apply(step.to) + ")";
        }
        return sql;
    }

    private static List<Step> steps(String escape) {
        if (escape.isEmpty()) {
            return WILDCARDS;
        }
        List<Step> steps = new ArrayList<>();
        // Doubled, an escape that is also a wildcard stands for that character, and must not become the wildcard again.
        steps.add(
                new Step(escape + escape, Map.of("%", PERCENT, "_", UNDERSCORE).getOrDefault(escape, ESCAPE)));
        steps.add(new Step(escape + "%", PERCENT));
        steps.add(new Step(escape + "_", UNDERSCORE));
        steps.add(new Step(escape, ""));
        steps.add(new Step(ESCAPE, escape));
        steps.addAll(WILDCARDS);
        steps.add(new Step(PERCENT, "%"));
        steps.add(new Step(UNDERSCORE, "_"));
        return steps;
    }
}
