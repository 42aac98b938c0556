package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.postgres.Zones.Clock;
import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Fragment;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.Comparison;
import io.lightraft.jdbc.text.TableColumn;
import io.lightraft.jdbc.text.Writes;
import io.lightraft.jdbc.value.TimeKind;
import java.sql.SQLException;
import java.util.IdentityHashMap;
import java.util.List;

/** Translates the current time. */
final class Clocks {
    private Clocks() {}

    static void now(Invocation call) throws SQLException {
        TimeCasts casts = call.casts().times;
        Fragment now = now(clockOf(call.node()), call.type(), casts.zones());
        int places = call.count() == 1
                        && call.argument(0) instanceof Literal digits
                        && digits.value().matches("[0-2]")
                ? Integer.parseInt(digits.value())
                : TimeKind.MICROSECONDS;
        call.replace((places < TimeKind.MICROSECONDS ? casts.rounded(now, call.type(), places) : now).sql());
    }

    /** Returns the start of the transaction as a value of a type. */
    static String now(DataType type, Zones zones) throws SQLException {
        return now(Clock.TRANSACTION, type, zones).sql();
    }

    private static Fragment now(Clock clock, DataType type, Zones zones) throws SQLException {
        return type.isInstant() || type.isUndeclared() ? zones.now(clock) : zones.now(clock, zones.session(), type);
    }

    /** All nodes must get the same result, so even {@code clock_timestamp()} stands still within a statement. */
    private static Clock clockOf(Call call) {
        return call.function().matches("(CLOCK|STATEMENT)_TIMESTAMP") ? Clock.STATEMENT : Clock.TRANSACTION;
    }

    /** Returns the default of an undeclared column, for when that is declared to hold wall times. */
    static String inLocalDefault(String sql, Zones zones) throws SQLException {
        String local = now(DataType.WALL_TIME, zones);
        return sql.matches("(?i)\\(*CURRENT_TIMESTAMP\\)*")
                ? "(" + local + ")"
                : sql.replace(now(DataType.INSTANT, zones), local);
    }

    /**
     * Returns a trigger in which the clocks are translated. Its SQL is SQLite's, so nothing converts them later: each gets
     * the type of the column that it is stored in or compared with.
     */
    static String inTrigger(String sql, TableColumn.Catalog catalog, Zones zones) throws SQLException {
        SyntaxTree tree = SyntaxTree.parse(sql, Dialect.SQLITE).orElse(null);
        if (tree == null) {
            return sql;
        }
        Names names = catalog.names(tree);
        IdentityHashMap<Call, DataType> wanted = wantedTypes(tree, names, catalog);
        Rewriter out = new Rewriter(tree, names);
        for (Call call : tree.all(Call.class)) {
            if (Signatures.isClock(call)) {
                DataType own = typeOf(call);
                DataType type = own.is(Kind.TIMESTAMP) ? wanted.getOrDefault(call, own) : own;
                boolean isSqlitesOwn = call.hasOwnSyntax() && (type.isInstant() || type.isUndeclared());
                if (!isSqlitesOwn || !zones.storesUtc()) {
                    out.replace(call, now(clockOf(call), type, zones).sql());
                }
            }
        }
        return out.sql();
    }

    static Types.Typed typeOf(Types types, Call clock) {
        return Types.Typed.of(typeOf(clock));
    }

    private static DataType typeOf(Call clock) {
        return switch (clock.function()) {
            case "CURRENT_DATE" -> DataType.DATE;
            case "CURRENT_TIME", "LOCALTIME" -> DataType.TIME;
            case "LOCALTIMESTAMP", "SYSDATE" -> DataType.WALL_TIME;
            default -> DataType.INSTANT;
        };
    }

    private static IdentityHashMap<Call, DataType> wantedTypes(
            SyntaxTree trigger, Names names, TableColumn.Catalog catalog) throws SQLException {
        CatalogTypes columns = new CatalogTypes(catalog);
        Types types = new Types(names, columns, Dialect.SQLITE, ParameterTypes.NONE);
        IdentityHashMap<Call, DataType> wanted = new IdentityHashMap<>();
        for (Syntax node : trigger.nodes()) { // from the inside out
            for (Expression side : Comparison.of(node).map(Comparison::sides).orElse(List.of())) {
                DataType type = side.bare() instanceof Reference ? types.of(side) : DataType.UNKNOWN;
                want(node, type.is(Kind.DATE) ? DataType.WALL_TIME : type, wanted);
            }
            Writes writes = new Writes(node, catalog);
            for (Writes.StoredValue stored : writes.values) {
                want(stored.value(), columns.typeOf(stored.column()).type(), wanted);
            }
            for (Writes.StoredQuery stored : writes.queries) {
                List<Names.Column> row = names.columns(stored.query());
                for (int i = 0; row.size() == stored.columns().size() && i < row.size(); i++) {
                    for (Names.Origin origin : row.get(i).origins()) {
                        if (origin instanceof Names.Selected selected) {
                            want(
                                    selected.value(),
                                    columns.typeOf(stored.columns().get(i)).type(),
                                    wanted);
                        }
                    }
                }
            }
        }
        return wanted;
    }

    private static void want(Syntax around, DataType type, IdentityHashMap<Call, DataType> wanted) {
        for (Call call : type.isTemporal() ? around.all(Call.class) : List.<Call>of()) {
            wanted.putIfAbsent(call, type);
        }
    }
}
