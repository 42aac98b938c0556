package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.Draws.Draw;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Parameter;
import io.lightraft.jdbc.syntax.Expression.Subquery;
import io.lightraft.jdbc.syntax.Finder;
import io.lightraft.jdbc.syntax.Rewriter;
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
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * The calls of {@code nextval}, {@code currval} and {@code setval} in a statement. The driver runs them before the
 * statement, so each becomes a parameter, and a {@link Draw} says how to get its value.
 */
final class SequenceCalls {

    private static final Set<String> FUNCTIONS = Set.of("NEXTVAL", "CURRVAL", "SETVAL");
    private static final String WINDOW = "drawn_rows_";

    private final SyntaxTree tree;
    private final Rewriter out;
    private final int ownParameters;
    private final List<Draw> draws = new ArrayList<>();
    private final List<String> queries = new ArrayList<>();

    /** The query whose rows an INSERT stores, if a second run finds as many. */
    private final Optional<Query> counted;

    private OptionalInt count = OptionalInt.empty();

    SequenceCalls(SyntaxTree tree, Rewriter out) {
        this.tree = tree;
        this.out = out;
        ownParameters =
                tree.parameters().stream().mapToInt(Parameter::number).max().orElse(0);
        counted = countedRows(tree.root());
    }

    static List<Call> in(SyntaxTree tree) {
        return tree.all(Call.class).stream()
                .filter(call -> FUNCTIONS.contains(call.function()))
                .toList();
    }

    static Finder finder() {
        return new Finder(node -> node instanceof Call call && FUNCTIONS.contains(call.function()), any -> true);
    }

    int addedParameters() {
        return Draws.PARAMETERS * in(tree).size();
    }

    /** Returns the queries that the draws need, by their indexes. */
    List<String> queries() {
        return queries;
    }

    /** Call it when the statement has been printed. */
    Draws draws() {
        return new Draws(ownParameters, List.copyOf(draws), count);
    }

    /** Returns the SQL for a call whose arguments have been printed. */
    String replacement(Call call, String sequence) throws SQLException {
        boolean isForEachRow = call.function().equals("NEXTVAL") && isForEachRow(call);
        if (isForEachRow && counted.filter(rows -> selects(rows, call)).isEmpty()) {
            throw new Refusal(
                    tree.source(call) + " for each row",
                    "Only an INSERT … SELECT can select it, with any DISTINCT, LIMIT or UNION in a subquery. Otherwise"
                            + " number the rows with row_number(), and then call setval().");
        }
        StringJoiner arguments = new StringJoiner(", ", "SELECT ", "");
        for (Expression value : call.arguments().subList(1, call.arguments().size())) {
            arguments.add(out.sql(value));
        }
        int first = ownParameters + Draws.PARAMETERS * draws.size() + 1;
        draws.add(new Draw(
                call.function(),
                sequence,
                isForEachRow,
                call.arguments().size() > 1 ? add(arguments.toString()) : OptionalInt.empty()));
        if (!isForEachRow) {
            return "CAST(?" + first + " AS BIGINT)";
        }
        String window = counted.orElseThrow().order().isEmpty() ? "()" : WINDOW;
        return "(?%d + ?%d * (row_number() OVER %s - 1))".formatted(first, first + 1, window);
    }

    private OptionalInt add(String query) {
        queries.add(query);
        return OptionalInt.of(queries.size() - 1);
    }

    /** Lets the rows of a query draw in its order. Call it when {@link Ordering} has translated that. */
    void order(Query query, Ordering ordering) throws SQLException {
        boolean isCounted =
                counted.filter(rows -> rows.span().equals(query.span())).isPresent();
        if (isCounted && drawsForEachRow() && !query.order().isEmpty()) {
            Select select = (Select) query.arms().getFirst();
            String keyword = select.windows().isEmpty() ? " WINDOW " : ", ";
            out.wrap(select, "", keyword + WINDOW + " AS (" + ordering.forWindow(query, finder()) + ")");
        }
    }

    /** Call it when all within the statement has been printed. */
    void finish() throws SQLException {
        if (!drawsForEachRow() || !(tree.root() instanceof Syntax.Insert insert)) {
            return;
        }
        for (Draw current : draws) {
            if (current.function().equals("CURRVAL")
                    && draws.stream()
                            .anyMatch(next ->
                                    next.isForEachRow() && SqlNames.same(next.sequence(), current.sequence()))) {
                throw new Refusal(
                        "currval for each row", "Insert the rows first, and then copy the value with an UPDATE.");
            }
        }
        List<NamedQuery> with = insert.with();
        String named = with.isEmpty()
                ? ""
                : "WITH "
                        + out.sql(with.getFirst().span().through(with.getLast().span())) + " ";
        count = add(named + "SELECT count(*) FROM (" + out.sql(insert.rows().orElseThrow()) + ")");
    }

    private boolean drawsForEachRow() {
        return draws.stream().anyMatch(Draw::isForEachRow);
    }

    private boolean isForEachRow(Call call) {
        if (tree.root() instanceof Syntax.Insert insert && insert.rows().isPresent()) {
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
        return tree.root().insideOut(node -> node.span().contains(call.span())).stream()
                .anyMatch(node -> node instanceof Update
                        || node instanceof Delete
                        || (node instanceof Select select && hasRowsFor(select, call)));
    }

    private static boolean hasRowsFor(Select select, Call call) {
        return select.from().filter(from -> !from.span().contains(call.span())).isPresent()
                || selectedCalls(select).anyMatch(series -> series.function().equals("GENERATE_SERIES"));
    }

    private static Optional<Query> countedRows(Syntax root) {
        if (!(root instanceof Syntax.Insert insert) || insert.rows().isEmpty()) {
            return Optional.empty();
        }
        Query rows = insert.rows().get();
        if (rows.children().size() == 1 && rows.arms().get(0) instanceof Subquery inParentheses) {
            rows = inParentheses.query();
        }
        boolean isCounted = rows.arms().size() == 1
                && rows.limit().isEmpty()
                && rows.arms().get(0) instanceof Select select
                && !select.isDistinct()
                && Stream.concat(
                                insert.with().stream(), Stream.concat(rows.with().stream(), select.children().stream()))
                        .noneMatch(part -> !(part instanceof Item) && Rewriter.isVolatile(part));
        return isCounted ? Optional.of(rows) : Optional.empty();
    }

    private static boolean selects(Query rows, Call call) {
        return selectedCalls((Select) rows.arms().getFirst())
                .anyMatch(selected -> selected.span().equals(call.span()));
    }

    private static Stream<Call> selectedCalls(Select select) {
        return select.items().stream()
                .flatMap(item -> item.insideOut(node -> !(node instanceof Subquery)).stream())
                .filter(Call.class::isInstance)
                .map(Call.class::cast);
    }
}
