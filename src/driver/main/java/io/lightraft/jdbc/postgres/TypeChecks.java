package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.postgres.Types.Typed;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Between;
import io.lightraft.jdbc.syntax.Expression.Binary;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Case;
import io.lightraft.jdbc.syntax.Expression.Cast;
import io.lightraft.jdbc.syntax.Expression.Collate;
import io.lightraft.jdbc.syntax.Expression.Like;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Parameter;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Expression.Row;
import io.lightraft.jdbc.syntax.Expression.Unary;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Delete;
import io.lightraft.jdbc.syntax.Syntax.Join;
import io.lightraft.jdbc.syntax.Syntax.Query;
import io.lightraft.jdbc.syntax.Syntax.Select;
import io.lightraft.jdbc.syntax.Syntax.Update;
import io.lightraft.jdbc.syntax.Syntax.Upsert;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.Comparison;
import io.lightraft.jdbc.text.TableColumn;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Refuses the operators, conditions and assignments for whose types PostgreSQL has no rule. SQLite would compute
 * something for any values.
 *
 * <p>Hibernate's dialect and jOOQ write SQLite's SQL, so a type that is only {@link Typed#isGuessed guessed} fits
 * anywhere, and 0 and 1 are booleans too.
 */
final class TypeChecks {

    private final Expressions expressions;
    private final SyntaxTree tree;
    private final Types types;
    private final CallChecks calls;

    TypeChecks(Expressions expressions) {
        this.expressions = expressions;
        tree = expressions.tree;
        types = expressions.types;
        calls = new CallChecks(tree, types);
    }

    /** Call it for each node, from the inside out. */
    void check(Syntax node) throws SQLException {
        Comparison comparison = expressions.arrays.comparison(node).orElse(null);
        if (comparison != null) {
            refuseOrderOfArrays(comparison);
            for (Expression other : comparison.others()) {
                compare(comparison.whole(), comparison.left(), other);
            }
        } else if (node instanceof Binary operation) {
            checkOperator(operation);
        }
        for (Expression condition : conditionsOf(node)) {
            requireCondition(condition);
        }
        for (Expression number : numbersOf(node)) {
            readAs(number, DataType.NUMERIC);
        }
        if (node instanceof Unary sign && "+-".contains(sign.operator())) {
            requireOperands(sign, type -> type.isNumber() || type.is(Kind.INTERVAL));
        } else if (node instanceof Unary complement && complement.operator().equals("~")) {
            requireOperands(complement, type -> type.is(Kind.INTEGER));
        } else if (node instanceof Collate collate && collate.value().isPresent()) {
            requireCollatable(collate.value().get());
        } else if (node instanceof Like like && like.operator().endsWith("LIKE")) {
            requireOperands(like, type -> type.is(Kind.TEXT, Kind.BYTES));
        } else if (node instanceof Case choice) {
            unify(choice, choice.results());
        } else if (node instanceof Call call) {
            calls.require(call);
            for (Expression truth : ArgumentTypes.conditionsOf(call)) {
                readAs(truth, DataType.BOOLEAN);
            }
            unify(call, call.function().equals("ARRAY") ? call.arguments() : call.choices());
            if (call.function().equals("NULLIF")) {
                readAsCommonType(call.arguments());
            }
        } else if (node instanceof Cast cast && isArrayOfIntervals(cast)) {
            throw new Refusal(cast.type(), "Keep the seconds of each interval.");
        } else if (node instanceof Cast cast && textOf(cast.value()).isPresent()) {
            requireLiteral(cast.value(), cast);
        } else if (node instanceof Cast cast && types.of(cast).is(Kind.DECIMAL, Kind.FLOAT)) {
            requireOperands(cast, type -> !type.is(Kind.BOOLEAN));
        } else if (node instanceof Literal number
                && number.kind() == Literal.Kind.DECIMAL
                && Casts.isNumber(number.value())) {
            Literals.requireRange(number.value(), DataType.NUMERIC);
        } else if (node instanceof Query query) {
            checkArms(query);
        }
    }

    /** SQLite would compare their texts. */
    private void refuseOrderOfArrays(Comparison comparison) throws SQLException {
        boolean needsOrder = comparison.whole() instanceof Between
                || (comparison.whole() instanceof Binary operation
                        && operation.operator().matches("[<>]=?"));
        if (needsOrder && types.oneOf(comparison.sides()).type().is(Kind.ARRAY)) {
            throw new Refusal(
                    tree.source(comparison.whole()),
                    "Arrays have no order here. Compare an element, as in tags ->> 0.");
        }
    }

    private static List<Expression> conditionsOf(Syntax node) {
        if (node instanceof Select select) {
            return Stream.concat(select.where().stream(), select.having().stream())
                    .toList();
        } else if (node instanceof Join join) {
            return join.on().stream().toList();
        } else if (node instanceof Update update) {
            return update.where().stream().toList();
        } else if (node instanceof Delete delete) {
            return delete.where().stream().toList();
        } else if (node instanceof Upsert upsert) {
            return upsert.where().stream().toList();
        } else if (node instanceof Call call) {
            return call.filter().stream().toList();
        } else if (node instanceof Case choice && choice.operand().isEmpty()) {
            return choice.whens();
        } else if (node instanceof Binary both
                && (both.operator().equals("AND") || both.operator().equals("OR"))) {
            return List.of(both.left(), both.right());
        }
        return node instanceof Unary not && not.operator().equals("NOT") ? List.of(not.operand()) : List.of();
    }

    /** Beside a time of day, a timestamp or JSON, what is added or subtracted may be a text. */
    private List<Expression> numbersOf(Syntax node) throws SQLException {
        return switch (node) {
            case Call call when call.function().equals("MAKE_INTERVAL") -> call.arguments();
            case Call call
            when call.function().equals("GENERATE_SERIES") ->
                types.of(call).is(Kind.TIMESTAMP) ? List.of() : call.arguments();
            case Call call -> ArgumentTypes.numbersOf(call);
            case Cast cast
            when types.isSqlites(cast) && DataType.of(cast.type()).isNumber() -> List.of(cast.value());
            case Binary named when named.operator().equals("=>") -> List.of(named.right());
            case Binary shift
            when shift.isArithmetic() && types.of(shift).is(Kind.DATE) ->
                List.of(types.of(shift.left()).is(Kind.DATE) ? shift.right() : shift.left());
            case Unary sign when sign.operator().matches("[-+~]") -> List.of(sign.operand());
            case Binary operation
            when operation.operator().matches("[*/%&|]|<<|>>")
                    || (operation.isArithmetic() && mayBeNumber(operation.left()) && mayBeNumber(operation.right())) ->
                List.of(operation.left(), operation.right());
            default -> List.of();
        };
    }

    private boolean mayBeNumber(Expression value) throws SQLException {
        DataType type = types.of(value);
        return type.isNumber() || type.is(Kind.UNKNOWN);
    }

    private void readAs(Expression value, DataType type) throws SQLException {
        if (type.isNumber() || type.is(Kind.BOOLEAN)) {
            types.typed(value).parameters().forEach(parameter -> expressions.context.readsAs(parameter, type));
        }
    }

    private void readAsCommonType(List<Expression> values) throws SQLException {
        Typed common = types.oneOf(values);
        for (Expression value : common.isCertain() ? values : List.<Expression>of()) {
            readAs(value, common.type());
        }
    }

    private static List<Expression> choicesOf(Expression value) {
        return switch (value.bare()) {
            case Case choice -> choice.results();
            case Call call -> call.choices();
            default -> List.of();
        };
    }

    private static boolean isArrayOfIntervals(Cast cast) {
        return cast.type().matches("(?is)interval\\b.*(]|ARRAY)");
    }

    private void requireCondition(Expression condition) throws SQLException {
        Typed typed = types.typed(condition);
        if (textOf(condition).isPresent() || (typed.isCertain() && !mayBeBoolean(condition))) {
            throw Invalid.statement(
                    Invalid.TYPE_MISMATCH,
                    "The condition " + tree.source(condition) + " is not a boolean. Compare it with a value.");
        }
        readAs(condition, DataType.BOOLEAN);
    }

    private void requireCollatable(Expression value) throws SQLException {
        if (isNoText(value)) {
            throw Invalid.statement(
                    Invalid.TYPE_MISMATCH,
                    "The type " + types.of(value).name() + " of " + Refusal.shortened(tree.source(value))
                            + " has no collation. Remove COLLATE.");
        }
    }

    private boolean mayBeBoolean(Expression value) throws SQLException {
        List<Expression> choices = choicesOf(value);
        for (Expression choice : choices) {
            if (types.typed(choice).isCertain() && !mayBeBoolean(choice)) {
                return false;
            }
        }
        DataType type = types.of(value);
        return !choices.isEmpty()
                || type.is(Kind.BOOLEAN)
                || (type.is(Kind.INTEGER) && type.bits() == Byte.SIZE) // MySQL's boolean
                || (value.bare() instanceof Literal bit
                        && (bit.value().equals("0") || bit.value().equals("1")));
    }

    private static Optional<String> textOf(Expression value) {
        return value.bare() instanceof Literal text && text.kind() == Literal.Kind.TEXT
                ? Optional.of(text.value())
                : Optional.empty();
    }

    private void checkOperator(Binary operation) throws SQLException {
        switch (operation.operator()) {
            case "+", "-", "*", "/" -> {
                if (!types.of(operation).is(Kind.JSON)) {
                    requireOperands(operation, type -> !type.is(Kind.TEXT, Kind.BOOLEAN));
                }
            }
            case "%" -> requireOperands(operation, type -> type.is(Kind.INTEGER, Kind.DECIMAL));
            case "&", "|", "<<", ">>" -> requireOperands(operation, type -> type.is(Kind.INTEGER));
            case "~", "~*", "!~", "!~*" -> {
                if (operation.right() instanceof Unary second
                        && second.operator().equals("~")) {
                    throw new Refusal(tree.source(operation), "Write LIKE for the operator ~~.");
                }
                requireOperands(operation, type -> type.is(Kind.TEXT));
            }
            case "->", "->>" -> {
                if (isNoText(operation.left())) {
                    throw noOperator(operation, operation.children());
                }
            }
            case "=>" -> { // only make_interval has named arguments
                if (!textOf(operation.left()).equals(Optional.of("SECS"))) {
                    requireOperands(operation, type -> type.is(Kind.INTEGER));
                }
            }
            case "||" -> {
                if (isNoText(operation.left()) && isNoText(operation.right())) {
                    throw noOperator(operation, operation.children());
                }
            }
            // JsonOperators and Clocks check these.
            case "@>", "<@", "?", "?|", "?&", "#>", "#>>", "AT TIME ZONE" -> {}
            case "AND", "OR" -> {} // their operands are conditions
            default -> throw new Refusal("The operator " + operation.operator(), "Write it with a function.");
        }
        if (operation.isArithmetic() && types.of(operation).isNumber()) {
            requireLiteral(operation.left(), operation.right());
            requireLiteral(operation.right(), operation.left());
        }
    }

    private boolean isNoText(Expression value) throws SQLException {
        Typed typed = types.typed(value);
        return typed.isCertain() && !typed.type().is(Kind.TEXT, Kind.BYTES, Kind.JSON, Kind.ARRAY);
    }

    private void requireOperands(Expression whole, Predicate<DataType> fits) throws SQLException {
        for (Syntax operand : whole.children()) {
            Typed typed = types.typed((Expression) operand);
            if (typed.isCertain() && !fits.test(typed.type())) {
                throw noOperator(whole, whole.children());
            }
        }
    }

    private SQLException noOperator(Expression whole, List<? extends Syntax> operands) throws SQLException {
        List<DataType> given = new ArrayList<>();
        for (Syntax operand : operands) {
            given.add(types.of((Expression) operand));
        }
        return noOperatorFor(whole, given);
    }

    private SQLException noOperatorFor(Expression whole, List<DataType> given) {
        return Invalid.statement(
                Invalid.UNDEFINED_FUNCTION,
                "The operator in " + Refusal.shortened(tree.source(whole)) + " does not exist for "
                        + given.stream().map(DataType::name).collect(Collectors.joining(" and ")) + ". Add a cast.");
    }

    private void compare(Expression whole, Expression left, Expression right) throws SQLException {
        if (left.bare() instanceof Row row && right.bare() instanceof Row other) {
            for (int i = 0; i < Math.min(row.items().size(), other.items().size()); i++) {
                compare(whole, row.items().get(i), other.items().get(i));
            }
        } else if (!fits(left, right)) {
            throw noOperator(whole, List.of(left, right));
        } else {
            requireBeside(left, right);
            requireBeside(right, left);
        }
    }

    private void requireBeside(Expression constant, Expression other) throws SQLException {
        Typed typed = types.typed(other);
        if (typed.isCertain() && !(constant.bare() instanceof Parameter && isStoredColumn(other))) {
            readAs(constant, typed.type());
        }
        if (constant.bare() instanceof Parameter parameter && typed.isCertain()) {
            expressions.context.expects(parameter, typed.type());
        } else if (textOf(constant).isPresent() && typed.isCertain()) {
            Literals.requireForColumn(textOf(constant).get(), typed.type());
            expressions.context.requireLabel(textOf(constant).get(), other);
        }
    }

    /** A parameter beside one is converted as that column's values are. */
    private boolean isStoredColumn(Expression value) throws SQLException {
        return value.bare() instanceof Reference name
                && !types.isComputedElsewhere(name)
                && expressions.names.resolve(name).stream()
                        .flatMap(column -> column.origins().stream())
                        .allMatch(Names.Stored.class::isInstance);
    }

    /** Requires that a text, if it is one, is a value of another expression's type. */
    private void requireLiteral(Expression constant, Expression other) throws SQLException {
        if (textOf(constant).isPresent() && types.typed(other).isCertain()) {
            Literals.require(textOf(constant).get(), types.of(other));
            expressions.context.requireLabel(textOf(constant).get(), other);
        }
    }

    private boolean fits(Expression one, Expression other) throws SQLException {
        return fits(types.typed(one), types.typed(other)) || (mayBeBoolean(one) && mayBeBoolean(other));
    }

    private static boolean fits(Typed one, Typed other) {
        return !one.isCertain()
                || !other.isCertain()
                || fits(one.type(), other.type())
                || fits(other.type(), one.type());
    }

    /** JSON, arrays and enums are stored as texts, and a copy of a table declares them so. A UUID may be 16 bytes. */
    private static boolean fits(DataType one, DataType other) {
        return one.kind() == other.kind()
                || one.is(Kind.INTERVAL) // Intervals refuses one where it has no use
                || (one.isNumber() && other.isNumber())
                || (one.is(Kind.DATE) && other.is(Kind.TIMESTAMP))
                || (one.is(Kind.TEXT, Kind.JSON) && other.is(Kind.JSON, Kind.ARRAY))
                || (one.is(Kind.UUID) && other.is(Kind.BYTES));
    }

    /** Requires one type of the values among which an expression chooses. */
    private void unify(Syntax whole, List<Expression> choices) throws SQLException {
        Expression first = null;
        for (Expression choice : choices) {
            if (first != null && !fits(first, choice)) {
                throw Invalid.statement(
                        Invalid.TYPE_MISMATCH,
                        "The types " + types.of(first).name() + " and "
                                + types.of(choice).name() + " cannot be matched in "
                                + Refusal.shortened(tree.source(whole)) + ". Add a cast.");
            }
            first = first == null && types.typed(choice).isCertain() ? choice : first;
        }
        readAsCommonType(choices);
        Typed common = types.oneOf(choices);
        for (Expression choice : common.isCertain() ? choices : List.<Expression>of()) {
            if (textOf(choice).isPresent()) {
                Literals.require(textOf(choice).get(), common.type());
            }
        }
    }

    /** The rows of an INSERT's VALUES each take the type of their column. */
    private void checkArms(Query query) throws SQLException {
        boolean isOneSelect = query.arms().size() == 1 && !(query.arms().get(0) instanceof Syntax.Values);
        boolean isStored = query.arms().size() == 1
                && tree.root() instanceof Syntax.Insert insert
                && insert.rows()
                        .filter(rows -> rows.span().equals(query.span()))
                        .isPresent();
        for (Names.Column column :
                isOneSelect || isStored ? List.<Names.Column>of() : expressions.names.columns(query)) {
            unify(
                    query,
                    column.origins().stream()
                            .filter(Names.Selected.class::isInstance)
                            .map(origin -> ((Names.Selected) origin).value())
                            .toList());
        }
    }

    /** Requires that a value can be stored in a column. A text takes anything. */
    void assign(Expression value, TableColumn column, Typed target) throws SQLException {
        DataType to = target.type();
        if (!target.isCertain()) {
            return;
        } else if (value.bare() instanceof Parameter parameter) {
            expressions.context.expects(parameter, to);
        } else if (textOf(value).isPresent()) {
            Literals.requireForColumn(textOf(value).get(), to);
        } else if (!((to.is(Kind.BOOLEAN) || to.bits() == Byte.SIZE) && mayBeBoolean(value))) {
            assign(types.typed(value), column, target);
        }
    }

    void assign(Typed value, TableColumn column, Typed target) throws SQLException {
        DataType to = target.type();
        if (!to.is(Kind.TEXT) && !fits(value, target) && !(value.type().is(Kind.TIMESTAMP) && to.is(Kind.TIME))) {
            throw Invalid.statement(
                    Invalid.TYPE_MISMATCH,
                    "The column " + column + " is of type " + to.name() + ", but its value is of type "
                            + value.type().name() + ". Add a cast.");
        }
    }
}
