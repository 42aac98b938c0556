package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Parameter;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Expression.Subquery;
import io.lightraft.jdbc.syntax.Finder;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Span;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Delete;
import io.lightraft.jdbc.syntax.Syntax.Item;
import io.lightraft.jdbc.syntax.Syntax.NamedQuery;
import io.lightraft.jdbc.syntax.Syntax.Query;
import io.lightraft.jdbc.syntax.Syntax.Select;
import io.lightraft.jdbc.syntax.Syntax.Update;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The calls of {@code nextval}, {@code currval} and {@code setval} in a statement. The driver runs them before the
 * statement, and puts their results in their places. Until then, each is written as {@code nextval('name', 1)}. Its
 * number tells a second call from a copy that a conversion has made.
 */
final class SequenceCalls {

    private static final Set<String> FUNCTIONS = Set.of("NEXTVAL", "CURRVAL", "SETVAL");

    private final SyntaxTree tree;
    private final SequenceUse sequences;
    private final Compatibility.Session session;
    private final Rewriter out;

    /** The same text with values in the place of parameters, for the queries that run before it. */
    private final Rewriter withValues;

    /** @param values a Long, Double, String, byte[] or null for each parameter */
    SequenceCalls(SyntaxTree tree, List<@Nullable Object> values, SequenceUse sequences, Compatibility.Session session)
            throws SQLException {
        this.tree = tree;
        this.sequences = sequences;
        this.session = session;
        Names names = new Names(tree, table -> List.of());
        out = new Rewriter(tree, names);
        withValues = new Rewriter(tree, names);
        for (Parameter parameter : tree.parameters()) {
            if (parameter.number() <= values.size()) {
                withValues.replace(parameter, SqlNames.literal(values.get(parameter.number() - 1)));
            }
        }
    }

    static String written(String function, String sequence, int number, List<String> values) {
        return Stream.concat(Stream.of(SqlNames.literal(sequence), String.valueOf(number)), values.stream())
                .collect(Collectors.joining(", ", function + "(", ")"));
    }

    static List<Call> in(Syntax node) {
        return node.all(Call.class).stream()
                .filter(call -> FUNCTIONS.contains(call.function()))
                .toList();
    }

    static Finder finder() {
        return new Finder(node -> node instanceof Call call && FUNCTIONS.contains(call.function()), any -> true);
    }

    /**
     * Refuses a {@code nextval} that needs a value for each of an unknown number of rows, or has its {@code currval} do so.
     *
     * @param calls with the names of their sequences
     */
    static void requireDrawable(SyntaxTree tree, IdentityHashMap<Call, String> calls) throws SQLException {
        for (Map.Entry<Call, String> drawing : calls.entrySet()) {
            Call call = drawing.getKey();
            if (!call.function().equals("NEXTVAL") || !isForEachRow(tree.root(), call)) {
                continue;
            }
            if (calls.entrySet().stream()
                    .anyMatch(other -> other.getKey().function().equals("CURRVAL")
                            && SqlNames.same(other.getValue(), drawing.getValue()))) {
                throw new Refusal(
                        "currval for each row", "Insert the rows first, and then copy the value with an UPDATE.");
            } else if (!isCounted(tree.root(), call)) {
                throw new Refusal(
                        tree.source(call) + " for each row",
                        "Only an INSERT … SELECT can select it, with any DISTINCT, LIMIT or UNION in a subquery. Otherwise"
                                + " number the rows with row_number(), and then call setval().");
            }
        }
    }

    private static boolean isForEachRow(Syntax root, Call call) {
        if (root instanceof Syntax.Insert insert && insert.rows().isPresent()) {
            Query rows = insert.rows().get();
            if (rows.arms().size() == 1 && rows.arms().get(0) instanceof Syntax.Values listed) {
                if (rows.span().contains(call.span()) || listed.rows().size() == 1) {
                    return false;
                }
            }
            if (rows.span().end() < call.span().start()) { // in ON CONFLICT or RETURNING
                return true;
            }
        }
        return root.insideOut(node -> node.span().contains(call.span())).stream()
                .anyMatch(node -> node instanceof Update
                        || node instanceof Delete
                        || (node instanceof Select select
                                && select.from()
                                        .filter(from -> !from.span().contains(call.span()))
                                        .isPresent()));
    }

    /** Whether a call is selected for each row that an INSERT stores, and a second run finds as many rows. */
    private static boolean isCounted(Syntax root, Call call) {
        if (!(root instanceof Syntax.Insert insert) || insert.rows().isEmpty()) {
            return false;
        }
        Query rows = insert.rows().get();
        if (rows.children().size() == 1 && rows.arms().get(0) instanceof Subquery inParentheses) {
            rows = inParentheses.query();
        }
        return rows.arms().size() == 1
                && rows.limit().isEmpty()
                && rows.arms().get(0) instanceof Select select
                && !select.isDistinct()
                && selects(select, call)
                && Stream.concat(
                                insert.with().stream(), Stream.concat(rows.with().stream(), select.children().stream()))
                        .noneMatch(part -> !(part instanceof Item) && Rewriter.isVolatile(part));
    }

    private static boolean selects(Select select, Call call) {
        return select.from().isPresent()
                && select.items().stream()
                        .flatMap(item -> item.insideOut(node -> !(node instanceof Subquery)).stream())
                        .anyMatch(node -> node instanceof Call && node.span().equals(call.span()));
    }

    /** Runs the calls, and returns the statement with their results. */
    String draw() throws SQLException {
        List<Call> calls = in(tree.root());
        Map<String, String> results = new HashMap<>();
        if (tree.root() instanceof Syntax.Insert insert
                && insert.rows()
                        .filter(rows -> rows.arms().get(0) instanceof Select)
                        .isPresent()) {
            for (Query query : insert.all(Query.class)) {
                if (query.arms().get(0) instanceof Select select) {
                    numberRows(
                            insert,
                            query,
                            calls.stream()
                                    .filter(call -> call.function().equals("NEXTVAL") && selects(select, call))
                                    .toList(),
                            results);
                }
            }
        }
        for (Call call : calls) {
            String result = results.get(argument(call, 1));
            if (result == null) {
                List<String> values = new ArrayList<>();
                for (Expression value :
                        call.arguments().subList(2, call.arguments().size())) {
                    values.add(withValues.sql(value));
                }
                result = "CAST(" + sequences.call(call.function(), argument(call, 0), values, session) + " AS BIGINT)";
                results.put(argument(call, 1), result);
            }
            withValues.replace(call, result);
            for (Parameter parameter : call.all(Parameter.class)) { // the statement still gets their values
                result = "coalesce(" + result + ", ?" + parameter.number() + ")";
            }
            out.replace(call, result);
        }
        return out.sql();
    }

    private static String argument(Call call, int index) {
        return ((Literal) call.arguments().get(index)).value();
    }

    /** Draws the values for all rows at once. The write lock keeps the rows as they are counted. */
    private void numberRows(Syntax.Insert insert, Query query, List<Call> calls, Map<String, String> results)
            throws SQLException {
        if (calls.isEmpty()) {
            return;
        }
        for (Call call : in(insert)) {
            withValues.replace(call, "0");
        }
        session.execute("SELECT 1 FOR UPDATE");
        List<NamedQuery> with = insert.with();
        String named = with.isEmpty()
                ? ""
                : "WITH "
                        + withValues.sql(with.get(0)
                                .span()
                                .through(with.get(with.size() - 1).span()));
        long rows = Long.parseLong(new Schema(session)
                .names(named + " SELECT count(*) FROM ("
                        + withValues.sql(insert.rows().orElseThrow()) + ")")
                .get(0));
        String row = "(row_number() OVER (" + order(query) + ") - 1)";
        Map<String, List<String>> bySequence = calls.stream()
                .collect(Collectors.groupingBy(
                        call -> argument(call, 0),
                        TreeMap::new,
                        Collectors.mapping(call -> argument(call, 1), Collectors.toList())));
        for (Map.Entry<String, List<String>> sequence : bySequence.entrySet()) {
            List<String> numbers = sequence.getValue().stream().distinct().toList();
            Sequences.Run run = sequences.draw(sequence.getKey(), rows * numbers.size(), session);
            for (int i = 0; i < numbers.size(); i++) {
                results.put(
                        numbers.get(i),
                        "(%d + %d * (%s * %d + %d))".formatted(run.first(), run.step(), row, numbers.size(), i));
            }
        }
    }

    /** Returns the query's ORDER BY for a window, which knows neither aliases nor positions. */
    private String order(Query query) throws SQLException {
        List<Item> items = ((Select) query.arms().get(0)).items();
        StringJoiner order = new StringJoiner(", ", "ORDER BY ", "").setEmptyValue("");
        for (Item term : query.order()) {
            Expression value = term.value();
            for (int i = items.size() - 1; i >= 0; i--) {
                boolean isMeant = term.value() instanceof Reference name
                        ? name.name().qualifier().isEmpty()
                                && items.get(i)
                                        .alias()
                                        .filter(alias -> alias.is(name.name().text()))
                                        .isPresent()
                        : term.value() instanceof Literal position
                                && position.value().equals(String.valueOf(i + 1));
                value = isMeant ? items.get(i).value() : value;
            }
            if (in(value).isEmpty()) {
                order.add(out.sql(value) + " "
                        + out.sql(
                                new Span(term.value().span().end(), term.span().end())));
            }
        }
        return order.toString();
    }
}
