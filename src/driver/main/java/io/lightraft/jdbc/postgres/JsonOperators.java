package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.postgres.Types.Typed;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Binary;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Cast;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Parameter;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Expression.Star;
import io.lightraft.jdbc.syntax.Fragment;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Syntax.Item;
import io.lightraft.jdbc.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Translates the operators and functions of {@code jsonb}, and gives its values their one form. */
final class JsonOperators {

    private static final Pattern POSITION = Pattern.compile("\\s*[+-]?\\d+");

    private final Expressions expressions;
    private final Types types;
    private final Rewriter out;

    JsonOperators(Expressions expressions) {
        this.expressions = expressions;
        types = expressions.types;
        out = expressions.out;
    }

    boolean takes(Binary operation) throws SQLException {
        return switch (operation.operator()) {
            case "@>", "<@", "?", "?|", "?&", "#>", "#>>" -> true;
            case "||", "-" -> types.of(operation).is(Kind.JSON);
            default -> false;
        };
    }

    void translate(Binary operation) throws SQLException {
        Expression left = operation.left();
        Expression right = operation.right();
        String operator = operation.operator();
        if (operator.equals("||")
                && right instanceof Binary step
                && step.operator().matches("->|#>")) {
            throw expressions.refusal(operation, "Add parentheses, to say which operator comes first.");
        } else if (operator.equals("-") && !types.of(right).is(Kind.TEXT, Kind.INTEGER, Kind.UNKNOWN)) {
            throw expressions.refusal(operation, "Remove one key or position at a time.");
        }
        out.replace(
                operation,
                switch (operator) {
                    case "@>" -> contains(operation, left, right);
                    case "<@" -> contains(operation, right, left);
                    case "?" -> sql(operation, JsonSql.HAS_KEY, json(operation, left), out.fragment(right));
                    case "?|" -> sql(operation, JsonSql.HAS_ANY_KEY, json(operation, left), texts(right));
                    case "?&" -> sql(operation, JsonSql.HAS_ALL_KEYS, json(operation, left), texts(right));
                    case "||" -> sql(operation, JsonSql.CONCATENATED, json(operation, left), json(operation, right));
                    case "-" -> sql(operation, JsonSql.WITHOUT, json(operation, left), out.fragment(right));
                    default -> extracted(operation, left, constantSteps(right), texts(right), operator.equals("#>>"));
                });
    }

    private String contains(Binary operation, Expression container, Expression part) throws SQLException {
        // A constant has no more levels than brackets.
        long depth = constant(part)
                .map(text -> text.chars().filter(c -> c == '{' || c == '[').count())
                .orElse(Long.MAX_VALUE);
        return sql(
                operation,
                JsonSql.contains((int) Math.min(depth, JsonSql.MAX_CONTAINED_DEPTH)),
                json(operation, container),
                json(operation, part));
    }

    /** Translates {@code jsonb_extract_path} and {@code jsonb_extract_path_text}. */
    void extract(Invocation call) throws SQLException {
        List<Expression> steps = call.node().arguments().subList(Math.min(1, call.count()), call.count());
        List<String> constants =
                steps.stream().flatMap(step -> constant(step).stream()).toList();
        List<Fragment> values = new ArrayList<>();
        StringJoiner array = new StringJoiner(", ", "json_array(", ")");
        for (Expression step : steps) {
            values.add(out.fragment(step));
            array.add("$" + values.size());
        }
        call.replace(extracted(
                call.node(),
                call.argument(0),
                Optional.of(constants).filter(all -> all.size() == steps.size()),
                Fragment.fill(array.toString(), values),
                call.function().endsWith("TEXT")));
    }

    /** A path of keys needs no subquery, so that an index can have it. A number may mean a key or a position. */
    private String extracted(
            Expression whole, Expression from, Optional<List<String>> steps, Fragment path, boolean asText)
            throws SQLException {
        Fragment json = json(whole, from);
        boolean isBinary = whole instanceof Call call
                ? call.function().startsWith("JSONB")
                : types.of(from).equals(DataType.JSONB);
        String text = isBinary ? JsonTexts.WITH_SPACES : JsonTexts.AS_TEXT;
        if (steps.isEmpty() || steps.get().stream().anyMatch(POSITION.asMatchPredicate())) {
            String found = asText
                    ? "(SELECT " + text.replace("$1", "found_").replace("$2", "'$'") + " FROM (SELECT "
                            + JsonSql.AT_PATH + " AS found_ LIMIT 1))"
                    : JsonSql.AT_PATH;
            return sql(whole, found, json, path);
        }
        String keys =
                steps.get().stream().map(key -> "." + JsonText.quoted(key)).collect(Collectors.joining("", "$", ""));
        return Fragment.fill(asText ? text : "($1 -> $2)", List.of(json, Fragment.plain(SqlNames.literal(keys))))
                .sql();
    }

    /** SQLite's function of this name takes a path such as {@code $.a}. */
    void set(Invocation call) throws SQLException {
        if (isSqlites(call.node())) {
            call.keep();
            return;
        }
        Fragment creates =
                Fragment.plain(call.count() > 3 ? call.casts().assign(call.value(3), DataType.BOOLEAN) : "TRUE");
        call.replace(sql(
                call.node(),
                JsonSql.WITH_VALUE,
                json(call.node(), call.argument(0)),
                texts(call.argument(1)),
                json(call.node(), call.argument(2)),
                creates));
    }

    static boolean isSqlites(Call set) {
        return set.arguments().size() > 1
                && constant(set.arguments().get(1))
                        .filter(path -> path.startsWith("$"))
                        .isPresent();
    }

    private String sql(Expression whole, String template, Fragment... operands) throws SQLException {
        if (Stream.of(operands).anyMatch(operand -> operand.traits().isPinned())) {
            throw expressions.refusal(
                    whole,
                    "It can't be a part of a table or index, or take count(*) or a window function. Write -> or ->>,"
                            + " or compute its operands in a subquery.");
        }
        return JsonSql.of(template, List.of(operands)).sql();
    }

    private static Optional<String> constant(Expression value) {
        Expression inner = value.bare() instanceof Cast cast ? cast.value().bare() : value.bare();
        return inner instanceof Literal text && text.kind() == Literal.Kind.TEXT
                ? Optional.of(text.value())
                : Optional.empty();
    }

    private Fragment json(Expression whole, Expression operand) throws SQLException {
        Typed typed = types.typed(operand);
        if (typed.type().is(Kind.ARRAY)) {
            throw expressions.refusal(whole, "For an array, write x = ANY(array) for each value.");
        } else if (typed.isCertain() && !typed.type().is(Kind.JSON, Kind.TEXT)) {
            throw Invalid.statement(
                    Invalid.UNDEFINED_FUNCTION,
                    expressions.tree.source(operand) + " is of type "
                            + typed.type().name() + ". Convert it with to_jsonb.");
        } else if (operand.bare() instanceof Parameter parameter) {
            expressions.context.converts(parameter, DataType.JSONB);
        }
        Optional<String> text = expressions.value(operand).text();
        Fragment json = out.fragment(operand);
        return text.isPresent() ? new Fragment(SqlNames.literal(JsonText.canonical(text.get())), json.traits()) : json;
    }

    /** Returns an array of texts, as JSON. */
    private Fragment texts(Expression array) throws SQLException {
        if (array.bare() instanceof Parameter parameter) {
            expressions.context.converts(parameter, DataType.arrayOf(DataType.TEXT));
        }
        Optional<String> text = expressions.value(array).text().filter(written -> written.startsWith("{"));
        return text.isPresent()
                ? Fragment.plain(ArrayFunctions.literal(text.get(), DataType.TEXT, expressions.casts))
                : out.fragment(array);
    }

    private static Optional<List<String>> constantSteps(Expression path) throws SQLException {
        Optional<String> text = constant(path).filter(written -> written.startsWith("{"));
        List<Optional<String>> steps =
                text.isPresent() ? ArrayFunctions.elementsOf(text.get()) : List.of(Optional.empty());
        return steps.contains(Optional.<String>empty())
                ? Optional.empty()
                : Optional.of(steps.stream().map(Optional::orElseThrow).toList());
    }

    /** Whether a value has the stored form already. */
    boolean isCanonical(Expression value) throws SQLException {
        Expression inner = value.bare();
        if (inner.isLiteral(Literal.Kind.NULL)) {
            return true;
        } else if (!types.of(inner).equals(DataType.JSONB)) {
            return false;
        } else if (inner instanceof Reference name) {
            return expressions.names.resolve(name).orElseThrow().origins().stream()
                    .allMatch(Names.Stored.class::isInstance);
        } else if (inner instanceof Cast cast) {
            return constant(cast).isPresent()
                    || (cast.value() instanceof Parameter parameter && expressions.tree.isOnlyUse(parameter))
                    || isCanonical(cast.value());
        }
        return inner instanceof Binary operation
                ? operation.operator().equals("||") || operation.operator().equals("-")
                : inner instanceof Call call && call.function().equals("JSONB_SET");
    }

    /**
     * Gives JSON its one form, so that DISTINCT, GROUP BY and UNION can compare it. Returns whether it may have been another,
     * as in any column: no CHECK can make other clients sort the keys.
     */
    boolean normalize(Expression value) throws SQLException {
        if (value instanceof Star star) {
            return normalize(star);
        }
        boolean changes = types.of(value).is(Kind.JSON) && (value.bare() instanceof Reference || !isCanonical(value));
        if (changes) {
            out.convert(value, json -> JsonSql.converted(JsonSql.CANONICAL, json));
        }
        return changes;
    }

    /** Lists the columns of a star that has a {@code jsonb}. They keep their labels, so this returns false. */
    private boolean normalize(Star star) throws SQLException {
        List<Names.Column> columns = expressions.names.expand(star);
        List<String> items = new ArrayList<>();
        boolean hasJsonb = false;
        for (Names.Column column : columns) {
            Fragment value = Fragment.plain(new Names.Listed(star.table(), column).sql());
            boolean isJsonb = types.typed(column).type().equals(DataType.JSONB);
            hasJsonb |= isJsonb;
            items.add((isJsonb ? JsonSql.converted(JsonSql.CANONICAL, value) : value).sql() + " AS "
                    + SqlNames.quote(column.name()));
        }
        if (hasJsonb) {
            if (Set.copyOf(items).size() < items.size()
                    || columns.stream().anyMatch(column -> column.name().isEmpty())) {
                throw expressions.refusal(
                        star, "To compare rows with a jsonb, list their columns, or write t.* for each table.");
            }
            out.replace(star, String.join(", ", items));
        }
        return false;
    }

    /** SQLite's {@code ->} writes no spaces. */
    void prepareResult(Item item) throws SQLException {
        if (types.of(item.value()).equals(DataType.JSONB) && !(item.value().bare() instanceof Reference)) {
            normalize(item.value());
        }
    }
}
