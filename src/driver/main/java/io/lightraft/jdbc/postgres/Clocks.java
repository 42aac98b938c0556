package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Binary;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.Term;
import java.sql.SQLException;
import java.time.ZoneOffset;
import java.util.List;

/** Translates the current time, and the few conversions between zones that need no table of zones. */
final class Clocks {
    private Clocks() {}

    static void now(Invocation call) throws SQLException {
        Expressions expressions = call.expressions();
        ZoneOffset offset =
                isInUtc(call) ? ZoneOffset.UTC : expressions.context.offset(expressions.tree.source(call.node()));
        call.replace(Times.now(call.type(), offset));
    }

    /** Whether a clock is read in UTC, as in {@code now() AT TIME ZONE 'UTC'}, which needs no offset. */
    private static boolean isInUtc(Invocation clock) {
        return clock.expressions().isDefinition
                && clock.expressions().tree.all(Binary.class).stream()
                        .anyMatch(shift -> shift.operator().equals("AT TIME ZONE")
                                && shift.left()
                                        .bare()
                                        .span()
                                        .equals(clock.node().span()));
    }

    /** Returns a trigger in which the clocks that SQLite lacks are translated. It would fail only when it runs. */
    static String inTrigger(String sql, Tables tables) throws SQLException {
        SyntaxTree tree = SyntaxTree.parse(sql, Dialect.SQLITE).orElse(null);
        if (tree == null) {
            return sql;
        }
        Rewriter out = new Rewriter(tree, new Names(tree, table -> List.of()));
        for (Call call : tree.all(Call.class)) {
            if (Signatures.isClock(call) && !call.hasOwnSyntax()) {
                out.replace(call, Times.now(DataType.TIMESTAMP, tables.fixedOffset(tree.source(call))));
            }
        }
        return out.sql();
    }

    static Term timezone(Invocation call) throws SQLException {
        return inUtc(call.expressions(), call.node(), call.argument(1), call.argument(0));
    }

    /** Timestamps are stored without a zone, so only UTC can be known, and only while they are stored in UTC. */
    static Term inUtc(Expressions expressions, Expression whole, Expression moment, Expression zone)
            throws SQLException {
        if (expressions.operand(zone).text().filter("UTC"::equalsIgnoreCase).isEmpty()) {
            throw expressions.refusal(
                    whole,
                    "SQL knows only the zone 'UTC', written into the statement. For another, pass the bounds as instants, or convert the result in the application.");
        }
        boolean isClock = moment.bare() instanceof Call call && Signatures.isClock(call);
        if (!isClock && !expressions.casts.storesUtc()) {
            throw expressions.refusal(whole, "Timestamps are stored in the URL's zone. Add its offset as an interval.");
        }
        Coercion coercion = isClock
                ? Coercion.replacedBy(Times.now(expressions.types.of(moment), ZoneOffset.UTC))
                : expressions.casts.conversion(expressions.operand(moment), DataType.TIMESTAMP);
        return expressions.coerced(whole, moment, DataType.TIMESTAMP, coercion);
    }
}
