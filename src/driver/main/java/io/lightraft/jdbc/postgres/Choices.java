package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import java.sql.SQLException;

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
        call.dropSchema();
        if (call.count() == 2) {
            call.expressions().compare(call.node(), call.node().arguments(), "NULLIF");
        }
    }

    /** Translates the use in {@code setval}, which has two integers. PostgreSQL skips a NULL. Any other use is refused later. */
    static void extreme(Invocation call, String function) throws SQLException {
        if (call.count() == 2
                && call.values().stream()
                        .allMatch(one ->
                                one.type().is(Kind.INTEGER) && one.fragment().isRepeatable())) {
            call.replace("coalesce(" + function + "(" + call.list() + "), " + call.list() + ")");
        }
    }
}
