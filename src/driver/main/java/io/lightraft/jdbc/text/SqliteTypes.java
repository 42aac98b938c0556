package io.lightraft.jdbc.text;

import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Binary;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Cast;
import io.lightraft.jdbc.syntax.Expression.Unary;
import io.lightraft.jdbc.value.DeclaredType;
import java.sql.SQLException;

/**
 * The types of what SQLite's own operators and functions compute, as far as the forms of columns have rules for them. In
 * any dialect they hold for a {@link Term.Written}. A term that a rule has computed brings its type.
 */
final class SqliteTypes {

    private SqliteTypes() {}

    static DeclaredType of(Expression computed, ValueSources operands) throws SQLException {
        return switch (computed instanceof Call call ? call.function() : "") {
            case "DATE", "CURRENT_DATE" -> Term.DATE;
            case "TIME", "CURRENT_TIME" -> DeclaredType.of("TIME");
            case "DATETIME" -> DeclaredType.of("DATETIME");
            case "CURRENT_TIMESTAMP" -> Side.TIMESTAMP;
            default -> isDecimal(computed, operands) ? Term.DECIMAL : Term.UNTYPED;
        };
    }

    private static boolean isDecimal(Expression computed, ValueSources operands) throws SQLException {
        if (computed instanceof Cast cast) {
            return DeclaredType.of(cast.type()).isDecimal();
        } else if (computed instanceof Unary sign) {
            return sign.operator().equals("-") && operands.isDecimal(sign.operand());
        } else if (computed instanceof Call call) {
            return keepsDecimals(call) && operands.isDecimal(call.arguments().get(0));
        }
        return computed instanceof Binary operation
                && operation.isArithmetic()
                && !operation.operator().equals("%")
                && (operands.isDecimal(operation.right())
                        || operands.isDecimal(operation.left())
                        || operands.terms.keepsFraction(operation));
    }

    private static boolean keepsDecimals(Call call) {
        return switch (call.function()) {
            case "SUM", "AVG", "ABS", "SIGN", "ROUND", "CEIL", "CEILING", "FLOOR", "TRUNC" ->
                !call.arguments().isEmpty();
            default -> false;
        };
    }
}
