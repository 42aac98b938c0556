package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Binary;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Cast;
import io.lightraft.jdbc.syntax.Expression.Parameter;
import io.lightraft.jdbc.syntax.Expression.Subquery;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Span;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.text.Comparison;
import io.lightraft.jdbc.text.Comparison.Form;
import io.lightraft.jdbc.text.SqlNames;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Translates the arrays of one statement, which are JSON. */
final class ArrayFunctions {
    private static final Pattern ELEMENT = Pattern.compile(
            "\\G\\s*+(?:\"((?:[^\"\\\\]++|\\\\.)*+)\"|((?:\\s*+[^\\s\",{}\\\\]++)++))\\s*+(?:,(?=.)|\\z)",
            Pattern.DOTALL);

    private final Expressions expressions;
    private final Rewriter out;

    /** The searches, as the comparisons with IN that they become. */
    private final IdentityHashMap<Syntax, Comparison> searches = new IdentityHashMap<>();

    /** Each {@code ARRAY[…]} that is searched, and a cast around it. Its items become the list of IN. */
    private final Set<Span> searchedLists = new HashSet<>();

    /** The ANY or ALL of each search. */
    private final Set<Span> quantifiers = new HashSet<>();

    ArrayFunctions(Expressions expressions) {
        this.expressions = expressions;
        out = expressions.out;
    }

    static void construct(Invocation call) throws SQLException {
        requireOneDimension(call);
        call.replace("json_array(" + call.list() + ")");
    }

    private static void requireOneDimension(Invocation call) throws SQLException {
        for (Value element : call.values()) {
            if (element.type().is(Kind.ARRAY)) {
                throw call.refusal("An array has one dimension. Nest values with json_agg or json_build_array.");
            }
        }
    }

    /** PostgreSQL gives NULL for no rows. */
    static void aggregate(Invocation call) throws SQLException {
        requireOneDimension(call);
        call.aggregate("json_group_array", call.value(0).padded().sql());
        call.replace("nullif(" + call.sql() + ", '[]')");
    }

    /** Whether a comparison is {@code = ANY (…)} or {@code <> ALL (…)}. */
    static boolean isSearch(Binary comparison) {
        return comparison.right() instanceof Call set
                && set.arguments().size() == 1
                && (comparison.operator() + set.function()).matches("=ANY|<>ALL");
    }

    /** SQLite would skip the word ALL in {@code LIKE ALL (…)}. */
    static void requireSearch(Invocation quantifier) throws SQLException {
        if (!quantifier
                .expressions()
                .arrays
                .quantifiers
                .contains(quantifier.node().span())) {
            throw quantifier.refusal("Write = ANY or <> ALL. Otherwise compare with min or max of the values, or join a"
                    + " condition for each with OR or AND.");
        }
    }

    void bind(Binary search) throws SQLException {
        Expression array = ((Call) search.right()).arguments().get(0);
        Expression uncast = array.bare() instanceof Cast cast ? cast.value().bare() : array.bare();
        Form form = Form.IN_QUERY;
        List<Expression> others = List.of(search.right());
        if (uncast instanceof Call list && list.function().equals("ARRAY")) {
            searchedLists.addAll(List.of(list.span(), array.bare().span()));
            form = Form.IN_LIST;
            others = list.arguments();
            if (expressions.types.of(search.left()).is(Kind.DATE, Kind.TIMESTAMP)) {
                List<Expression> sides = new ArrayList<>(List.of(search.left()));
                sides.addAll(others);
                expressions.implicit.compare(search, sides, /* returnsFirst= */ false);
            }
        } else if (array instanceof Subquery rows && !expressions.types.of(rows).is(Kind.ARRAY)) {
            expressions.implicit.lookUp(search.left(), rows);
            others = List.of(rows);
        } else if (array.bare() instanceof Parameter parameter) {
            expressions.context.takesType(parameter, DataType.arrayOf(expressions.types.of(search.left())));
        }
        quantifiers.add(search.right().span());
        searches.put(
                search,
                new Comparison(
                        form, search, search.left(), "=", !search.operator().equals("="), others));
    }

    Optional<Comparison> comparison(Syntax node) {
        return searches.containsKey(node) ? Optional.ofNullable(searches.get(node)) : Comparison.of(node);
    }

    boolean isSearchedList(Syntax node) {
        return node instanceof Expression && searchedLists.contains(node.span());
    }

    /** Writes it with IN, which uses an index. Its operands keep their own SQL. */
    void search(Binary search) throws SQLException {
        Comparison lookup = comparison(search).orElseThrow();
        Expression left = search.left();
        Span set = search.right().span();
        out.replace(
                new Span(/* start= */ left.span().end(), /* end= */ set.start()),
                lookup.isNegated() ? " NOT IN " : " IN ");
        if (lookup.form() == Form.IN_LIST) {
            Optional<String> indexed = expressions.jsonTexts.compare(search, lookup.sides(), !lookup.isNegated());
            keepOnly(lookup.others(), set, "(", ")");
            if (indexed.isPresent()) {
                out.wrap(search, "(" + indexed.get() + " AND ", ")");
            }
        } else if (lookup.others().get(0) instanceof Subquery rows) {
            expressions.lookUp(left, rows);
            keepOnly(lookup.others(), set, "", "");
        } else {
            Expression array = ((Call) search.right()).arguments().get(0);
            Optional<String> text = expressions.value(array).text().filter(written -> written.startsWith("{"));
            String json = text.isPresent()
                    ? literal(text.get(), expressions.types.of(left), expressions.casts)
                    : out.sql(array);
            expressions.makeExact(left);
            String elements = "FROM json_each(coalesce(" + json + ", '[null]'))"; // so that no array gives NULL
            if (JsonTexts.isExtraction(left)) {
                expressions.jsonTexts.search(search, lookup.isNegated(), elements);
            } else {
                out.replace(set, "(SELECT value " + elements + ")");
            }
        }
    }

    /** Replaces all that stands around and between some values. */
    private void keepOnly(List<Expression> values, Span place, String before, String after) throws SQLException {
        int start = place.start();
        for (Expression value : values) {
            out.replace(new Span(start, value.span().start()), start == place.start() ? before : ", ");
            start = value.span().end();
        }
        if (start < place.end()) {
            out.replace(new Span(start, place.end()), values.isEmpty() ? before + after : after);
        }
    }

    /** Returns the SQL for a text such as <code>{1,2}</code>. */
    static String literal(String text, DataType element, Casts casts) throws SQLException {
        StringJoiner array = new StringJoiner(", ", "json_array(", ")");
        for (Optional<String> value : elementsOf(text)) {
            array.add(value.isEmpty() ? "NULL" : casts.convert(Value.ofText(value.get()), element));
        }
        return array.toString();
    }

    /** Like {@link #literal}, for the value of a parameter. Returns JSON. */
    static String bound(String text, DataType element, Casts casts) throws SQLException {
        StringJoiner array = new StringJoiner(",", "[", "]");
        for (Optional<String> value : elementsOf(text)) {
            array.add(value.isEmpty() ? "null" : json(value.get(), element, casts));
        }
        return array.toString();
    }

    private static String json(String text, DataType type, Casts casts) throws SQLException {
        Value given = Value.ofText(text);
        Value value = new Value(casts.conversion(given, type).of(given.fragment()), type);
        if (type.isNumber()) {
            return new BigDecimal(text.strip()).toString();
        } else if (type.is(Kind.BOOLEAN)) {
            return value.sql().toLowerCase(Locale.ROOT);
        }
        return JsonText.quoted(value.text().orElse(text));
    }

    /** Returns empty for each NULL. */
    static List<Optional<String>> elementsOf(String text) throws SQLException {
        String inner = text.endsWith("}") ? text.substring(1, text.length() - 1).strip() : text;
        List<Optional<String>> elements = new ArrayList<>();
        int end = 0;
        for (Matcher item = ELEMENT.matcher(inner); end < inner.length() && item.find(); end = item.end()) {
            String value = item.group(1) == null ? item.group(2) : item.group(1).replaceAll("\\\\(.)", "$1");
            boolean isNull = item.group(1) == null && value.equalsIgnoreCase("NULL");
            elements.add(isNull ? Optional.empty() : Optional.of(value));
        }
        if (end < inner.length()) {
            throw new Refusal(SqlNames.literal(text), "Write an array of one dimension, as in ARRAY[1, 2].");
        }
        return elements;
    }
}
