package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Call;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** A call while it is translated. Its arguments are in SQLite's SQL already. */
record Invocation(Call node, Expressions expressions) {
    String function() {
        return node.function();
    }

    int count() {
        return node.arguments().size();
    }

    Expression argument(int index) throws SQLException {
        if (index >= count()) {
            throw Schema.invalid(expressions.tree.source(node) + " lacks an argument.");
        }
        return node.arguments().get(index);
    }

    Value value(int index) throws SQLException {
        return expressions.value(argument(index));
    }

    List<Value> values() throws SQLException {
        List<Value> values = new ArrayList<>();
        for (Expression argument : node.arguments()) {
            values.add(expressions.value(argument));
        }
        return values;
    }

    /** Returns the SQL of the arguments, with commas between them. */
    String list() throws SQLException {
        return values().stream().map(Value::sql).collect(Collectors.joining(", "));
    }

    /** Returns the type of the result. */
    DataType type() throws SQLException {
        return expressions.types.of(node);
    }

    Casts casts() {
        return expressions.casts;
    }

    boolean mayBeIndexed() throws SQLException {
        return expressions.context.mayBeIndexed(node);
    }

    void replace(String sql) throws SQLException {
        expressions.out.replace(node, sql);
    }

    void rename(String function) throws SQLException {
        expressions.out.replace(node.nameSpan(), function);
    }

    /** Leaves the call to SQLite, without a schema. The arguments among which it chooses get one type. */
    void keep() throws SQLException {
        dropSchema();
        expressions.unify(node, node.choices());
    }

    void dropSchema() throws SQLException {
        if (expressions.tree.source(node.nameSpan()).contains(".")) {
            rename(function().toLowerCase(Locale.ROOT));
        }
    }

    Refusal refusal(String advice) {
        return expressions.refusal(node, advice);
    }
}
