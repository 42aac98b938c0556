package io.lightraft.jdbc.postgres;

import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Translates the functions that return one of their arguments. */
final class Choices {
    private Choices() {}

    static void coalesce(Invocation call) throws SQLException {
        call.keep();
        if (call.count() == 1) {
            call.replace(call.value(0).operand());
        }
    }

    static void nullif(Invocation call) throws SQLException {
        call.keep();
        if (call.count() == 2) {
            call.expressions().compare(call.node(), call.node().arguments(), "NULLIF");
        }
    }

    /** Translates {@code greatest} or {@code least}, which skip a NULL. SQLite's function gives NULL for one. */
    static void extreme(Invocation call, String function) throws SQLException {
        call.argument(0);
        if (call.count() == 2
                && call.values().stream().allMatch(one -> one.fragment().isRepeatable())) {
            call.replace("coalesce(" + function + "(" + call.list() + "), " + call.list() + ")");
            return;
        }
        List<String> holes = IntStream.rangeClosed(1, call.count())
                .mapToObj(number -> "$" + number)
                .toList();
        String any = "coalesce(" + String.join(", ", holes) + ", NULL)";
        call.fill(holes.stream()
                .map(hole -> "coalesce(" + hole + ", " + any + ")")
                .collect(Collectors.joining(", ", function + "(", ", " + any + ")")));
    }
}
