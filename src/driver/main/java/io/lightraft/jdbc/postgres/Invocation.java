package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Fragment;
import io.lightraft.jdbc.text.Term;
import io.lightraft.jdbc.value.DeclaredType;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** A call while it is bound or translated. For the latter, its arguments are in SQLite's SQL already. */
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

    /** Returns the term of a call that stays one, and gives what SQLite's function of its name would. */
    Term respelled(Signatures.Translation translation) {
        return new Term.Written(node, () -> translation.write(this));
    }

    /** Returns the term of a call that other SQL replaces. */
    Term computed(DeclaredType type, Signatures.Translation translation) {
        return new Term.Computed(type, () -> translation.write(this));
    }

    /** Like {@link #computed}, if that SQL may also give the first argument as it is. */
    Term passingOn(DeclaredType type, Signatures.Translation translation) throws SQLException {
        return new Term.Computed(type, List.of(argument(0)), () -> translation.write(this));
    }

    void replace(String sql) throws SQLException {
        expressions.out.replace(node, sql);
    }

    /** Returns the SQL of the whole call, as far as it has been translated. */
    String sql() throws SQLException {
        return expressions.out.sql(node);
    }

    /** Replaces the call by SQL in which {@code $1}, {@code $2} and so on stand for its arguments. */
    void fill(String template) throws SQLException {
        replace(Fragment.fill(template, values().stream().map(Value::fragment).toList())
                .sql());
    }

    /** Makes it another aggregate of one value, with the same modifiers. PostgreSQL's DISTINCT also sorts. */
    void aggregate(String function, String value) throws SQLException {
        boolean isSorted = node.modifiers().stream().anyMatch(expressions.tree::isSortedBy);
        String order = node.isDistinct() && !isSorted
                ? " ORDER BY " + expressions.context.sortKey(argument(0)).orElse(value(0).sql()) + " NULLS LAST"
                : "";
        expressions.out.replace(argument(0).span().through(argument(count() - 1).span()), value + order);
        rename(function);
    }

    void rename(String function) throws SQLException {
        expressions.out.replace(node.nameSpan(), function);
    }

    /** Leaves the call to SQLite, without a schema. */
    void keep() throws SQLException {
        if (expressions.tree.source(node.nameSpan()).contains(".")) {
            rename(function().toLowerCase(Locale.ROOT));
        }
    }

    Refusal refusal(String advice) {
        return expressions.refusal(node, advice);
    }
}
