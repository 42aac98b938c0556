package io.lightraft.jdbc.text;

import io.lightraft.jdbc.text.Tokens.Range;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Changes to expressions that may contain each other. They are applied from the inside out, so each sees the output of
 * those within it. Changes to the same tokens keep their order.
 */
final class Edits {

    private record Edit(Range range, Runnable action) {}

    private final Tokens tokens;
    private final List<Edit> edits = new ArrayList<>();

    Edits(Tokens tokens) {
        this.tokens = tokens;
    }

    void add(Range range, Runnable action) {
        if (range.first() <= range.last()) {
            edits.add(new Edit(range, action));
        }
    }

    void wrap(Range range, UnaryOperator<String> wrapper) {
        add(range, () -> {
            String before = tokens.output(range);
            String after = wrapper.apply(before);
            if (!after.equals(before)) {
                tokens.wrap(range, unused -> after);
            }
        });
    }

    void replace(Range range, Supplier<String> text) {
        wrap(range, unused -> text.get());
    }

    /** SQLite labels a computed column with its text, so each that the edits so far will change gets an alias. */
    void keepLabels() {
        Operands operands = new Operands(tokens);
        boolean writes = tokens.is(0, "INSERT", "REPLACE", "UPDATE", "DELETE");
        for (int at = 0; at < tokens.size(); at++) {
            if (!tokens.is(at, writes ? "RETURNING" : "SELECT", "RETURNING")) {
                continue;
            }
            for (Range item : operands.selected(at)) {
                String label = tokens.source(item);
                if (!operands.hasAlias(item)) {
                    wrap(item, output -> output.equals(label) ? output : output + " AS " + SqlNames.quote(label));
                }
            }
        }
    }

    void apply() {
        edits.sort(Comparator.comparingInt(edit -> edit.range.last() - edit.range.first()));
        edits.forEach(edit -> edit.action.run());
    }
}
