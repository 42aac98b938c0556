package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.syntax.Conversion;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Fragment;
import io.lightraft.jdbc.syntax.Span;
import io.lightraft.jdbc.text.SqlNames;
import java.sql.SQLException;

/** How a value gets another type: it stays as it is, becomes a literal, or is computed. */
sealed interface Coercion extends Conversion {

    Coercion UNCHANGED = new Unchanged();

    /** Writes the SQL around a value. */
    interface Writer {
        String sql(Value value) throws SQLException;
    }

    record Unchanged() implements Coercion {
        @Override
        public Fragment of(Fragment value) {
            return value;
        }

        @Override
        public Coercion then(Conversion next) {
            return new Computed(next);
        }
    }

    record Constant(Literal.Kind kind, String value) implements Coercion {
        Literal at(Span place) {
            return new Literal(place, kind, value);
        }

        String sql() {
            return kind == Literal.Kind.TEXT ? SqlNames.literal(value) : value;
        }

        @Override
        public Fragment of(Fragment ignored) {
            return Fragment.constant(sql(), at(Span.NOWHERE));
        }

        @Override
        public Coercion then(Conversion next) {
            return new Computed(given -> next.of(of(given)));
        }
    }

    record Computed(Conversion conversion) implements Coercion {
        @Override
        public Fragment of(Fragment value) throws SQLException {
            return conversion.of(value);
        }

        @Override
        public Coercion then(Conversion next) {
            return new Computed(given -> next.of(of(given)));
        }
    }

    static Coercion text(Object text) {
        return new Constant(Literal.Kind.TEXT, text.toString());
    }

    static Coercion computed(Operand from, Writer writer) {
        return new Computed(value -> new Fragment(writer.sql(new Value(value, from.type())), value.traits()));
    }

    /** Returns one that puts other SQL in the place of a constant. */
    static Coercion replacedBy(String sql) {
        return new Computed(constant -> Fragment.plain(sql));
    }

    @Override
    Coercion then(Conversion next);
}
