package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.syntax.Fragment;
import io.lightraft.jdbc.syntax.Fragment.Traits;
import io.lightraft.jdbc.syntax.SqlScanner;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** An expression in SQLite's SQL, with the type that it has in PostgreSQL. */
record Value(Fragment fragment, DataType type) {

    /** For a part of a definition, which can't have a subquery. */
    Value(String sql, DataType type) {
        this(new Fragment(sql, Traits.PINNED), type);
    }

    String sql() {
        return fragment.sql();
    }

    /** Returns the text, if the expression is nothing but a text literal. */
    Optional<String> text() {
        return onlyToken(SqlScanner.Kind.TEXT).map(SqlScanner::name);
    }

    private Optional<SqlScanner> onlyToken(SqlScanner.Kind kind) {
        return Optional.of(new SqlScanner(sql()))
                .filter(token -> token.next() && token.kind() == kind && token.end() == sql().length());
    }

    boolean isParameter() {
        return onlyToken(SqlScanner.Kind.PARAMETER).isPresent();
    }

    /** Whether it is a date or timestamp, or a parameter that may be one. */
    boolean isMoment() {
        return type.is(DataType.Kind.DATE, DataType.Kind.TIMESTAMP)
                || (type.is(DataType.Kind.UNKNOWN) && isParameter());
    }

    boolean isNull() {
        return sql().equalsIgnoreCase("NULL");
    }

    /** See {@link Fragment#let}. */
    String let(UnaryOperator<String> expression) throws SQLException {
        return fragment.let(expression).sql();
    }

    /** Returns the SQL in parentheses. */
    String operand() {
        return "(" + sql() + ")";
    }
}
