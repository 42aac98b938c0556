package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Binary;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Cast;
import io.lightraft.jdbc.syntax.Expression.Subquery;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.text.SqlNames;
import java.sql.SQLException;
import java.util.IdentityHashMap;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Translates the arrays of one statement, which are JSON. */
final class ArrayFunctions {
    private static final Pattern ELEMENT = Pattern.compile(
            "\\G\\s*(?:\"((?:[^\"\\\\]++|\\\\.)*+)\"|([^\",{}\\\\]+?))\\s*(?:,(?=.)|\\z)", Pattern.DOTALL);

    private final Expressions expressions;
    private final Rewriter out;

    /** The SQL of the items of each {@code ARRAY[…]}. */
    private final IdentityHashMap<Expression, String> items = new IdentityHashMap<>();

    ArrayFunctions(Expressions expressions) {
        this.expressions = expressions;
        out = expressions.out;
    }

    void construct(Invocation call) throws SQLException {
        items.put(call.node(), call.list());
        call.replace("json_array(" + call.list() + ")");
    }

    /** PostgreSQL gives NULL for no rows. */
    static void aggregate(Invocation call) throws SQLException {
        call.aggregate("json_group_array", call.value(0).sql());
        call.replace("nullif(" + call.sql() + ", '[]')");
    }

    /** Whether a comparison is {@code = ANY (…)} or {@code <> ALL (…)}. */
    static boolean isSearch(Binary comparison) {
        return comparison.right() instanceof Call set
                && set.arguments().size() == 1
                && (comparison.operator() + set.function()).matches("=ANY|<>ALL");
    }

    /** Writes it with IN, which uses an index. */
    void search(Binary comparison) throws SQLException {
        Expression left = comparison.left();
        Expression array = ((Call) comparison.right()).arguments().get(0);
        String listed =
                items.get(array.bare() instanceof Cast cast ? cast.value().bare() : array.bare());
        String set;
        if (listed != null) {
            set = "(" + listed + ")";
        } else if (array instanceof Subquery rows && !expressions.types.of(rows).is(Kind.ARRAY)) {
            expressions.lookUp(left, rows);
            set = out.sql(rows);
        } else {
            Optional<String> text = expressions.value(array).text().filter(written -> written.startsWith("{"));
            String json = text.isPresent()
                    ? literal(text.get(), expressions.types.of(left), expressions.casts)
                    : out.sql(array);
            expressions.makeExact(left);
            set = "(SELECT value FROM json_each(coalesce(" + json + ", '[null]')))"; // so that no array gives NULL
        }
        out.replace(comparison, out.sql(left) + (comparison.operator().equals("=") ? " IN " : " NOT IN ") + set);
    }

    /** Returns the SQL for a text such as <code>{1,2}</code>. */
    static String literal(String text, DataType element, Casts casts) throws SQLException {
        String inner = text.endsWith("}") ? text.substring(1, text.length() - 1).strip() : text;
        StringJoiner array = new StringJoiner(", ", "json_array(", ")");
        int end = 0;
        for (Matcher item = ELEMENT.matcher(inner); end < inner.length() && item.find(); end = item.end()) {
            String value = item.group(1) == null ? item.group(2) : item.group(1).replaceAll("\\\\(.)", "$1");
            boolean isNull = item.group(1) == null && value.equalsIgnoreCase("NULL");
            array.add(isNull ? "NULL" : casts.convert(new Value(SqlNames.literal(value), DataType.UNKNOWN), element));
        }
        if (end < inner.length()) {
            throw new Refusal(SqlNames.literal(text), "Write an array of one dimension, as in ARRAY[1, 2].");
        }
        return array.toString();
    }
}
