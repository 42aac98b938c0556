package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Parameter;
import java.util.Optional;

/** What a rule may know about a value before that is printed. A {@link Value} also has its SQL. */
interface Operand {

    record Bound(DataType type, Optional<Expression> constant) implements Operand {}

    /** Returns a value of a type that is no constant. */
    static Operand of(DataType type) {
        return new Bound(type, Optional.empty());
    }

    DataType type();

    /** Returns the literal or parameter, if it is nothing else. */
    Optional<Expression> constant();

    /** Returns the text, if it is nothing but a text literal. */
    default Optional<String> text() {
        return literal(Literal.Kind.TEXT);
    }

    default Optional<String> literal(Literal.Kind kind) {
        return constant().filter(value -> value.isLiteral(kind)).map(value -> ((Literal) value).value());
    }

    default boolean isNull() {
        return literal(Literal.Kind.NULL).isPresent();
    }

    default boolean isParameter() {
        return constant().filter(Parameter.class::isInstance).isPresent();
    }

    /** Whether it is a date or timestamp, or a parameter that may be one. */
    default boolean isMoment() {
        return type().is(DataType.Kind.DATE, DataType.Kind.TIMESTAMP)
                || (type().is(DataType.Kind.UNKNOWN) && isParameter());
    }
}
