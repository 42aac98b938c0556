package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Parameter;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Fragment;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.text.CreateTable;
import io.lightraft.jdbc.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Translates the functions that build JSON. They join texts, as SQLite's own know no booleans and write no spaces. */
final class JsonFunctions {
    /** Stands first in a {@code coalesce}, so that a view's column is known to be JSON. */
    private static final String TYPED_NULL = "json(NULL)";

    /** An entry of an object. Both sides are SQL for JSON. */
    private record Entry(Optional<String> constantKey, String key, String value) {}

    private JsonFunctions() {}

    static void buildObject(Invocation call) throws SQLException {
        List<Entry> entries = new ArrayList<>();
        for (int i = 0; i < call.count(); i += 2) {
            Value key = call.value(i);
            if (key.isNull() || key.type().is(Kind.JSON, Kind.ARRAY)) {
                throw Invalid.value(
                        "22023",
                        "The key " + call.expressions().tree.source(call.argument(i))
                                + " of a JSON object is not a single value. Give it a text.");
            }
            entries.add(
                    new Entry(key.text(), "json_quote('' || " + key.operand() + ")", json(call, call.argument(i + 1))));
        }
        boolean isBinary = call.function().startsWith("JSONB");
        if (isBinary && entries.stream().allMatch(entry -> entry.constantKey.isPresent())) {
            entries.sort(Comparator.comparing(
                    entry -> entry.constantKey.orElseThrow(),
                    Comparator.comparing(String::length).thenComparing(Comparator.naturalOrder())));
        }
        call.replace(typed(object(entries, isBinary ? ": " : " : ", ", ")));
    }

    private static String object(List<Entry> entries, String colon, String comma) {
        return joined(
                '{',
                entries.stream()
                        .map(entry -> entry.key + " || '" + colon + "' || " + entry.value)
                        .toList(),
                comma,
                '}');
    }

    private static String joined(char open, List<String> parts, String comma, char close) {
        return parts.isEmpty()
                ? "'" + open + close + "'"
                : parts.stream()
                        .map(part -> "(" + part + ")")
                        .collect(Collectors.joining(
                                " || '" + comma + "' || ", "'" + open + "' || ", " || '" + close + "'"));
    }

    static void buildArray(Invocation call) throws SQLException {
        List<String> elements = new ArrayList<>();
        for (Expression element : call.node().arguments()) {
            elements.add(json(call, element));
        }
        call.replace(typed(joined('[', elements, ", ", ']')));
    }

    static void toJson(Invocation call) throws SQLException {
        boolean staysNull = columnsOf(call, call.argument(0)).isEmpty()
                && !call.value(0).type().is(Kind.JSON);
        String json = call.value(0).type().is(Kind.JSON) ? call.value(0).sql() : json(call, call.argument(0));
        call.replace(typed(staysNull ? "nullif(" + json + ", 'null')" : json));
    }

    /** SQLite's function of this name takes a path such as {@code $.a}, and gives bytes. */
    static void refusePath(Invocation call) throws SQLException {
        if (call.count() > 1
                && call.value(1).text().filter(path -> path.startsWith("{")).isPresent()) {
            throw call.refusal("Write jsonb_set, or join arrays with ||.");
        }
        call.keep();
    }

    /** SQLite gives 0 for what is no array. */
    static void arrayLength(Invocation call) throws SQLException {
        call.rename("json_array_length");
        if (call.count() == 1
                && !call.expressions().isDefinition
                && !call.expressions().context.isIndexedAs(call.sql())) {
            String failure =
                    Failures.raise("22023", "Only an array has a length. Leave out the other rows with json_type.");
            call.fill("CASE WHEN json_type($1) <> 'array' THEN " + failure + " ELSE json_array_length($1) END");
        }
    }

    /** Each element brings its own space, because SQLite takes no separator with DISTINCT. */
    static void aggregate(Invocation call) throws SQLException {
        boolean breaksLines = call.function().equals("JSON_AGG")
                && !columnsOf(call, call.argument(0)).isEmpty();
        String space = breaksLines ? " \n " : " ";
        call.aggregate("group_concat", "'" + space + "' || " + json(call, call.argument(0)));
        call.replace(typed("'[' || substr(" + call.sql() + ", " + (space.length() + 1) + ") || ']'"));
    }

    private static String typed(String text) {
        return "coalesce(" + TYPED_NULL + ", " + text + ")";
    }

    /** Whether a call in a view is the one by which these functions show their type. */
    static boolean isTypedNull(Call call) {
        return call.function().equals("JSON")
                && call.arguments().size() == 1
                && call.arguments().get(0).isLiteral(Literal.Kind.NULL);
    }

    /** Translates SQLite's own functions, in which jOOQ nests rows. It reads a time without an offset in the JVM's zone. */
    static void addOffsets(Invocation call) throws SQLException {
        if (call.function().equals("JSON_OBJECT")
                && call.count() > 0
                && call.value(0).text().orElse("").startsWith("{")) {
            throw call.refusal("Write json_build_object(key, value).");
        }
        call.keep();
        for (Expression argument : call.node().arguments()) {
            String offset = offsetOf(call, call.expressions().context.baseColumn(argument));
            if (!offset.isEmpty()) {
                call.expressions().out.wrap(argument, "(replace(", ", ' ', 'T') || '" + offset + "')");
            }
        }
    }

    /** Returns "" if there is none to show. */
    private static String offsetOf(Invocation call, Optional<CreateTable.Column> column) {
        return call.expressions()
                .offsetOf(column)
                .map(offset -> offset.getId().replace("Z", "+00:00"))
                .orElse("");
    }

    private static List<Names.Column> columnsOf(Invocation call, Expression value) throws SQLException {
        return value instanceof Reference table ? call.expressions().names.row(table) : List.of();
    }

    /** Returns SQL for the JSON of a value, or of a table's row. It is never NULL. */
    private static String json(Invocation call, Expression value) throws SQLException {
        Expressions expressions = call.expressions();
        List<Entry> entries = new ArrayList<>();
        for (Names.Column column : columnsOf(call, value)) {
            Fragment field = Fragment.plain(expressions.out.sql(value) + "." + SqlNames.quote(column.name()));
            String json =
                    json(call, new Value(field, expressions.types.typed(column).type()));
            entries.add(new Entry(Optional.empty(), "json_quote(" + SqlNames.literal(column.name()) + ")", json));
        }
        if (!entries.isEmpty()) {
            return "(" + object(entries, ":", ",") + ")";
        }
        if (value.bare() instanceof Parameter parameter) {
            expressions.context.becomesJson(parameter);
        }
        boolean isText = expressions.jsonTexts.convert(value);
        return json(
                call, isText ? new Value(expressions.out.fragment(value), DataType.TEXT) : expressions.value(value));
    }

    private static String json(Invocation call, Value value) throws SQLException {
        return switch (value.type().kind()) {
            case JSON, ARRAY -> "coalesce(" + value.sql() + ", 'null')";
            case BOOLEAN, DECIMAL, FLOAT -> "coalesce(" + call.casts().convert(value, DataType.TEXT) + ", 'null')";
            case TIMESTAMP ->
                "json_quote(replace("
                        + (value.type().isInstant()
                                ? call.casts()
                                        .times
                                        .text(value.fragment(), Zone.Form.ISO)
                                        .sql()
                                : call.casts().convert(value, DataType.TEXT))
                        + ", ' ', 'T'))";
            case INTEGER, UNKNOWN -> "json_quote(" + value.sql() + ")";
            default -> "json_quote('' || (" + call.casts().assign(value.padded(), DataType.TEXT) + "))";
        };
    }
}
