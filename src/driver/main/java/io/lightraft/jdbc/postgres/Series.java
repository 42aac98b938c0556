package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.postgres.Types.Typed;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Fragment;
import io.lightraft.jdbc.syntax.Name;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Derived;
import io.lightraft.jdbc.syntax.Syntax.From;
import io.lightraft.jdbc.syntax.Syntax.Select;
import io.lightraft.jdbc.text.SqlNames;
import java.sql.SQLException;
import java.util.IdentityHashMap;
import java.util.List;

/** Translates {@code generate_series} to a recursive query. */
final class Series {
    private static final String VALUE = "series_value";

    private record Source(Derived rows, From from) {}

    private final Expressions expressions;

    /** The items of FROM, by their calls or subqueries. */
    private final IdentityHashMap<Syntax, Source> sources = new IdentityHashMap<>();

    /** The rows of each call that stands among the columns of a SELECT. */
    private final IdentityHashMap<Select, String> selected = new IdentityHashMap<>();

    Series(Expressions expressions) {
        this.expressions = expressions;
        for (From from : expressions.tree.all(From.class)) {
            for (Syntax.Join join : from.joins()) {
                if (join.source() instanceof Derived source) {
                    sources.put(source.rows(), new Source(source, from));
                }
            }
        }
    }

    static Typed typeOf(Types types, Call call) throws SQLException {
        Typed all = types.oneOf(call.arguments());
        boolean hasInterval = call.arguments().size() == 3
                && types.of(call.arguments().get(2)).is(Kind.INTERVAL);
        if (hasInterval || (all.type().isTemporal() && call.arguments().size() > 1)) {
            return Typed.of(TimeTypes.ofArgument(
                    types.oneOf(call.arguments().subList(0, 2)).type()));
        }
        return all.type().isNumber() ? all : Typed.of(DataType.INTEGER);
    }

    void translate(Invocation call) throws SQLException {
        if (call.count() < 2 || call.count() > 3) {
            throw call.refusal("Give it a first value, a last one, and a step.");
        }
        Source source = sources.get(call.node());
        if (source != null) {
            refuseLateral(call, source);
            String table = source.rows.alias().map(Name::text).orElse("generate_series");
            String column =
                    source.rows.columns().stream().map(Name::text).findFirst().orElse(table);
            expressions.out.replace(source.rows, rows(call, column) + " AS " + SqlNames.quote(table));
            return;
        }
        Select select = expressions.tree.all(Select.class).stream()
                .filter(outer -> outer.span().contains(call.node().span()))
                .findFirst()
                .filter(own -> own.children().size() == own.items().size() && !selected.containsKey(own))
                .orElseThrow(() -> call.refusal("Move it into FROM."));
        selected.put(select, rows(call, VALUE));
        call.replace(VALUE);
    }

    /** A subquery in FROM doesn't see the tables beside it. */
    private void refuseLateral(Invocation call, Source source) throws SQLException {
        for (Reference name : call.node().all(Reference.class)) {
            for (Names.Origin origin :
                    expressions.names.resolve(name).map(Names.Column::origins).orElse(List.of())) {
                if (origin instanceof Names.Stored stored
                        && source.from.span().contains(stored.table().span())
                        && !source.rows.span().contains(stored.table().span())) {
                    throw call.refusal(
                            "Its bounds can't come from a table beside it. Join a longer series, with a condition.");
                }
            }
        }
    }

    /** Gives a SELECT the FROM for the call among its columns. */
    void addSource(Select select) throws SQLException {
        if (selected.containsKey(select)) {
            expressions.out.wrap(select, "", " FROM " + selected.get(select) + " WHERE TRUE");
        }
    }

    private String rows(Invocation call, String column) throws SQLException {
        Fragment step;
        String next;
        if (call.type().is(Kind.TIMESTAMP)) {
            Interval interval = expressions
                    .intervals
                    .take(call.argument(2))
                    .orElseThrow(() -> call.refusal("Give it an interval as its step."));
            step = interval.length();
            next = Times.next(new Value(Fragment.plain(VALUE), call.type()), interval, call.casts().times)
                    .orElseThrow(() -> call.refusal("Give it a simpler step."));
        } else {
            step = call.count() == 3 ? call.value(2).fragment().in("($1 + 0)") : Fragment.plain("1");
            int places = expressions.types.typed(call.node()).places().orElse(0);
            next = places == 0
                    ? VALUE + " + " + step.sql()
                    : "round(" + VALUE + " + " + step.sql() + ", " + places + ")";
        }
        String goesOn = call.count() == 2
                ? VALUE + " <= series_end"
                : step.in(
                                "CASE WHEN $1 > 0 THEN %1$s <= series_end WHEN $1 < 0 THEN %1$s >= series_end WHEN $1 = 0 THEN %2$s END"
                                        .formatted(
                                                VALUE,
                                                Failures.raise(
                                                        "22023",
                                                        "The step of generate_series is zero. Give it another.")))
                        .sql();
        return "(WITH RECURSIVE series_(%1$s, series_end) AS (SELECT %2$s, %3$s UNION ALL SELECT %4$s, series_end FROM series_ WHERE %5$s) SELECT %1$s AS %6$s FROM series_ WHERE %5$s)"
                .formatted(VALUE, bound(call, 0), bound(call, 1), next, goesOn, SqlNames.quote(column));
    }

    private static String bound(Invocation call, int index) throws SQLException {
        Value value = call.value(index);
        if (!call.type().is(Kind.TIMESTAMP)) {
            return value.operand() + " + 0";
        }
        call.expressions().context.dependsOnType(call.argument(index));
        return value.isParameter() && !value.type().isTemporal()
                ? "strftime(" + Times.FORMAT + ", " + value.sql() + ")"
                : call.casts().convert(value, call.type());
    }
}
