package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.syntax.Conversion;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Parameter;
import io.lightraft.jdbc.syntax.Expression.Row;
import io.lightraft.jdbc.syntax.Fragment;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Query;
import io.lightraft.jdbc.text.QueryColumns;
import io.lightraft.jdbc.text.Sent;
import io.lightraft.jdbc.text.SqlNames;
import java.sql.SQLException;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;

/**
 * What each value of a statement becomes, with its implicit cast. It is filled from the inside out before anything is
 * printed, so that the forms of columns can be planned on the program's tree.
 */
final class SentValues {

    /** Returns the SQL of a value as another type. It is the value's own if nothing changes. */
    interface Caster {
        String of(Value value) throws SQLException;
    }

    private final Expressions expressions;
    private final IdentityHashMap<Expression, Sent> sent = new IdentityHashMap<>();
    private final IdentityHashMap<Expression, Caster> implicit = new IdentityHashMap<>();
    private final IdentityHashMap<Query, List<Conversion>> implicitInColumns = new IdentityHashMap<>();

    SentValues(Expressions expressions) {
        this.expressions = expressions;
    }

    Sent of(Expression value) {
        Sent known = sent.get(value);
        return known == null ? new Sent.As(value) : known;
    }

    void put(Expression value, Sent outcome) {
        sent.put(value, outcome);
    }

    /** Returns a value that is not printed yet. A cast depends only on its type, and on whether it is a constant. */
    Value unprinted(Expression value) throws SQLException {
        String sql = expressions.tree.source(value);
        if (of(value) instanceof Sent.As as && as.value() instanceof Literal literal) {
            sql = literal.kind() == Literal.Kind.TEXT ? SqlNames.literal(literal.value()) : literal.value();
        } else if (of(value) instanceof Sent.As as && as.value() instanceof Parameter parameter) {
            sql = "?" + parameter.number();
        }
        return new Value(Fragment.plain(sql), expressions.types.of(value));
    }

    /** Returns what an expression becomes that casts its operand. */
    Sent ofCast(Expression whole, Expression operand, DataType to, Caster cast) throws SQLException {
        Value before = unprinted(operand);
        Value after = new Value(cast.of(before), to);
        Optional<String> text = after.text();
        if (text.isPresent()) {
            return new Sent.As(new Literal(whole.span(), Literal.Kind.TEXT, text.get()));
        } else if (after.sql().equals(before.sql())) {
            return operand.isAtomic() ? of(operand) : inParentheses(whole, operand);
        } else if (to.is(Kind.BOOLEAN) && before.text().isPresent()) {
            return new Sent.As(new Literal(whole.span(), Literal.Kind.BOOLEAN, after.sql()));
        }
        return Sent.decimalIf(to.is(Kind.DECIMAL));
    }

    static Sent inParentheses(Expression whole, Expression value) {
        return new Sent.As(new Row(whole.span(), List.of(value)));
    }

    /** Gives a value an implicit cast, unless that changes nothing. */
    void cast(Expression value, DataType to, Caster cast) throws SQLException {
        Value before = unprinted(value);
        if (!cast.of(before).equals(before.sql())) {
            replace(value, ofCast(value, value, to, cast), cast);
        }
    }

    void replace(Expression value, Sent outcome, Caster cast) {
        sent.put(value, outcome);
        implicit.put(value, cast);
    }

    void castColumns(Query query, List<Conversion> casts) {
        implicitInColumns.put(query, casts);
    }

    boolean castsColumn(Query query, int column) {
        List<Conversion> casts = implicitInColumns.getOrDefault(query, List.of());
        return column < casts.size() && casts.get(column) != Conversion.NONE;
    }

    /** Prints the implicit cast of a node, if it has one. */
    void print(Syntax node) throws SQLException {
        if (node instanceof Query query && implicitInColumns.containsKey(query)) {
            QueryColumns.convert(query, implicitInColumns.getOrDefault(query, List.of()), expressions.out);
        } else if (node instanceof Expression value) {
            Caster cast = implicit.get(value);
            if (cast != null) {
                expressions.out.replace(value, cast.of(expressions.value(value)));
            }
        }
    }
}
