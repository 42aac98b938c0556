package io.lightraft.jdbc.text;

import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.value.DeclaredType;

/** What an expression is once {@link DialectRules} have printed it. */
public sealed interface Sent {

    Computed UNTYPED = new Computed(DeclaredType.of(""));
    Computed DECIMAL = new Computed(DeclaredType.of("DECIMAL"));
    Computed DATE = new Computed(DeclaredType.of("DATE"));

    /**
     * An expression that SQLite reads by its own rules.
     *
     * @param value the expression itself, the operand of a cast that changes nothing, or a literal in its place
     */
    record As(Expression value) implements Sent {}

    /**
     * A value that the printed SQL computes.
     *
     * @param type nameless unless the forms of columns have a rule for it
     */
    record Computed(DeclaredType type) implements Sent, ValueSources.Source {}

    static Computed decimalIf(boolean isDecimal) {
        return isDecimal ? DECIMAL : UNTYPED;
    }
}
