package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.postgres.Types.Typed;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Star;
import io.lightraft.jdbc.syntax.Name;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Span;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Derived;
import io.lightraft.jdbc.syntax.Syntax.From;
import io.lightraft.jdbc.syntax.Syntax.Item;
import io.lightraft.jdbc.syntax.Syntax.Join;
import io.lightraft.jdbc.syntax.Syntax.Query;
import io.lightraft.jdbc.syntax.Syntax.Select;
import io.lightraft.jdbc.syntax.SyntaxTree;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Refuses the clauses that both databases read, and to which SQLite gives another meaning. */
final class ClauseChecks {

    private static final String NO_ORDER = "Arrays have no order here. Sort by an element, as in tags ->> 0.";

    private final SyntaxTree tree;
    private final Names names;
    private final Types types;

    ClauseChecks(Binding binding) {
        tree = binding.tree();
        names = binding.names();
        types = binding.types();
    }

    void require() throws SQLException {
        for (Expression key : tree.rangeKeys()) {
            Typed typed = types.typed(key);
            if (typed.isCertain() && !typed.type().isNumber()) {
                throw new Refusal(
                        "RANGE with an offset from " + tree.source(key),
                        "Sort the window by a number, such as extract(epoch FROM at).");
            }
        }
        for (Syntax.SortTerm term : tree.sortTerms().values()) {
            if (types.of(term.item().value()).is(Kind.ARRAY)) {
                throw new Refusal("ORDER BY " + tree.source(term.item()), NO_ORDER);
            }
        }
        for (Syntax node : tree.nodes()) {
            if (node instanceof Item item) {
                refuseContinuedText(item);
            } else if (node instanceof Select select) {
                refuseStarOfJsonEach(select);
            } else if (node instanceof Query query) {
                refuseArrayByPosition(query);
            } else if (node instanceof From from) {
                requireSharedTypes(from);
            }
        }
    }

    /** PostgreSQL joins two texts that only a line break separates. To SQLite the second is an alias. */
    private void refuseContinuedText(Item item) throws Refusal {
        if (item.alias().isPresent()) {
            Span alias = item.alias().get().span();
            String joint = tree.source(new Span(item.value().span().end() - 1, alias.start() + 1));
            if (joint.matches("'\\s*'")) {
                throw new Refusal(tree.source(item), "Join the two texts with ||.");
            }
        }
    }

    /** SQLite's function has six more columns. */
    private void refuseStarOfJsonEach(Select select) throws SQLException {
        for (Join join : select.from().map(From::joins).orElse(List.of())) {
            if (join.source() instanceof Derived source
                    && source.rows() instanceof Call call
                    && isPostgresJsonEach(call)
                    && select.items().stream().anyMatch(item -> selectsAll(item, source))) {
                throw new Refusal("* from json_each", "List its columns, such as key and value.");
            }
        }
    }

    /** PostgreSQL's takes only an object of the type {@code json}. */
    private boolean isPostgresJsonEach(Call call) throws SQLException {
        if (!call.function().equals("JSON_EACH") || call.arguments().size() != 1) {
            return false;
        }
        Expression json = call.arguments().get(0);
        return json instanceof Literal text
                ? text.value().strip().startsWith("{")
                : types.of(json).equals(DataType.JSON);
    }

    private static boolean selectsAll(Item item, Derived source) {
        return item.value() instanceof Star star
                && (star.table().isEmpty()
                        || source.alias()
                                .filter(alias -> alias.is(star.table()))
                                .isPresent());
    }

    /** USING and NATURAL have no place for a cast, so SQLite would compare a date and a timestamp as texts. */
    private void requireSharedTypes(From from) throws SQLException {
        if (from.joins().stream().allMatch(join -> join.using().isEmpty() && !join.isNatural())) {
            return;
        }
        Map<String, Names.Column> earlier = new HashMap<>();
        for (Join join : from.joins()) {
            if (join.words().contains(",")) {
                earlier.clear();
            }
            for (Names.Column column : names.columns(join.source())) {
                Names.Column other = earlier.putIfAbsent(Name.key(column.name()), column);
                boolean isShared = join.isNatural() || join.using().stream().anyMatch(name -> name.is(column.name()));
                if (other != null && isShared && !areAlike(types.typed(other), types.typed(column))) {
                    throw new Refusal(
                            "Joining two types by the name " + column.name(), "Write ON, with a cast if it needs one.");
                }
            }
        }
    }

    private static boolean areAlike(Typed one, Typed other) {
        return !one.isCertain()
                || !other.isCertain()
                || one.type().kind() == other.type().kind()
                || (one.type().isNumber() && other.type().isNumber());
    }

    private void refuseArrayByPosition(Query query) throws SQLException {
        for (Item term : query.order()) {
            List<Names.Column> row = term.value().isLiteral(Literal.Kind.INTEGER) ? names.columns(query) : List.of();
            for (int i = 0; i < row.size(); i++) {
                if (tree.source(term.value()).equals(String.valueOf(i + 1))
                        && types.typed(row.get(i)).type().is(Kind.ARRAY)) {
                    throw new Refusal("ORDER BY " + tree.source(term), NO_ORDER);
                }
            }
        }
    }
}
