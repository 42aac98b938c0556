package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Between;
import io.lightraft.jdbc.syntax.Expression.Binary;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Case;
import io.lightraft.jdbc.syntax.Expression.Cast;
import io.lightraft.jdbc.syntax.Expression.Collate;
import io.lightraft.jdbc.syntax.Expression.In;
import io.lightraft.jdbc.syntax.Expression.Like;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Parameter;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Expression.Subquery;
import io.lightraft.jdbc.syntax.Expression.Unary;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Nesting;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.text.Declaration;
import io.lightraft.jdbc.value.Decimals;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Infers the types that expressions have in PostgreSQL. What neither this nor {@link Signatures} lists has an unknown type. */
final class Types {

    /** Looks up the columns of tables and views. */
    interface Columns {
        Typed typeOf(Names.Stored column) throws SQLException;

        /** Whether a view computes it. */
        default boolean isComputed(Names.Stored column) throws SQLException {
            return false;
        }
    }

    /**
     * A parameter whose value is passed on.
     *
     * @param isColumn whether it goes through a subquery's column, which may have other uses
     */
    record Passed(int number, boolean isColumn) {}

    /**
     * @param places the most that the exact value has behind its point, if that is known
     * @param isComputed whether floating point may have left an error in it
     * @param isGuessed whether it comes from SQLite's SQL, in which a text may stand for a date, and an integer for a
     *     boolean. No statement is refused for such a type
     * @param parameters those whose value it may be, also through a choice or a subquery
     */
    record Typed(DataType type, OptionalInt places, boolean isComputed, boolean isGuessed, Set<Passed> parameters) {

        Typed(DataType type, OptionalInt places, boolean isComputed) {
            this(type, places, isComputed, /* isGuessed= */ false, Set.of());
        }

        /** Returns the type of a result whose places are unknown if it is a decimal. */
        static Typed computed(DataType type) {
            return type.is(Kind.DECIMAL) ? new Typed(type, OptionalInt.empty(), /* isComputed= */ true) : of(type);
        }

        Typed guessedIf(boolean isOnlyGuessed) {
            return isOnlyGuessed ? new Typed(type, places, isComputed, /* isGuessed= */ true, parameters) : this;
        }

        Typed from(Parameter parameter) {
            return new Typed(
                    type, places, isComputed, isGuessed, Set.of(new Passed(parameter.number(), /* isColumn= */ false)));
        }

        /** Returns the type of a name for it. If it has a type, its parameters have been given that already. */
        Typed asColumn() {
            Set<Passed> untyped = parameters.stream()
                    .filter(_ -> type.is(Kind.UNKNOWN))
                    .map(passed -> new Passed(passed.number, /* isColumn= */ true))
                    .collect(Collectors.toUnmodifiableSet());
            return new Typed(type, places, isComputed, isGuessed, untyped);
        }

        /** Whether PostgreSQL would have this type too. */
        boolean isCertain() {
            return !isGuessed && !type.is(Kind.UNKNOWN);
        }

        static Typed of(DataType type) {
            boolean isExact = type.is(Kind.INTEGER)
                    || (type.is(Kind.DECIMAL) && type.size().hasScale());
            return new Typed(
                    type, isExact ? OptionalInt.of(type.size().scale()) : OptionalInt.empty(), /* isComputed= */ false);
        }
    }

    private static final Typed UNKNOWN = Typed.of(DataType.UNKNOWN);
    private static final Pattern SQLITE_TEXT_OR_BLOB = Pattern.compile("(?i)CHAR|CLOB|TEXT|BLOB");

    private static final Pattern PLAIN_DECIMAL = Pattern.compile("[+-]?\\d*\\.(\\d{0,30})");

    private static final Set<String> EDITS_TEXT = Set.of("SUBSTR", "REPLACE", "RTRIM");

    private final Names names;
    private final Columns columns;
    private final Dialect dialect;
    private final ParameterTypes parameters;

    /** The parameters that are computed with a decimal, so that the places of their values count. */
    final Set<Integer> exactParameters = new HashSet<>();

    private final Nesting nesting = new Nesting();
    private final IdentityHashMap<Expression, Typed> known = new IdentityHashMap<>();
    private final IdentityHashMap<Reference, Boolean> computedNames = new IdentityHashMap<>();

    /** @param dialect SQLITE for the definition of a view, which has been translated */
    Types(Names names, Columns columns, Dialect dialect, ParameterTypes parameters) {
        this.names = names;
        this.columns = columns;
        this.dialect = dialect;
        this.parameters = parameters;
    }

    DataType of(Expression value) throws SQLException {
        return typed(value).type;
    }

    Typed typed(Expression value) throws SQLException {
        Typed typed = known.get(value);
        if (typed == null) {
            known.put(value, UNKNOWN); // for a recursive query
            nesting.descend(1);
            typed = withCollation(infer(value.bare()), value.bare()).guessedIf(isInSqlitesSql(value.bare()));
            nesting.descend(-1);
            known.put(value, typed);
        }
        return typed;
    }

    /** A text that is computed from one in dictionary order has that order too. */
    private Typed withCollation(Typed result, Expression value) throws SQLException {
        boolean inherits = result.type.is(Kind.TEXT)
                && (value instanceof Call || value instanceof Binary || value instanceof Cast);
        for (Syntax part : inherits ? value.children() : List.<Syntax>of()) {
            if (DictionaryOrder.holdsFor(of((Expression) part))) {
                return Typed.of(result.type.collated(Declaration.DICTIONARY));
            }
        }
        return result;
    }

    /** Whether a value is a part of a stored view, or of what Hibernate's dialect and jOOQ write for SQLite. */
    private boolean isInSqlitesSql(Expression value) throws SQLException {
        if (dialect == Dialect.SQLITE) {
            return !(value instanceof Reference);
        } else if (value instanceof Cast cast) {
            return isSqlites(cast);
        }
        boolean editsText = value instanceof Binary joined
                ? joined.operator().equals("||")
                : value instanceof Call call && EDITS_TEXT.contains(call.function());
        for (Syntax part : editsText ? value.children() : List.<Syntax>of()) { // a time is stored as a text
            Typed typed = typed((Expression) part);
            boolean isConstant = part instanceof Literal || (part instanceof Parameter && value instanceof Binary);
            if (typed.type.isTemporal() || (!typed.isCertain() && !isConstant)) {
                return true;
            }
        }
        return false;
    }

    Typed typed(Names.Column column) throws SQLException {
        List<Typed> all = new ArrayList<>();
        for (Names.Origin origin : column.origins()) {
            switch (origin) {
                case Names.Stored stored -> all.add(columns.typeOf(stored));
                case Names.Selected selected -> {
                    if (!selected.value().isLiteral(Literal.Kind.NULL)) {
                        all.add(typed(selected.value()));
                    }
                }
            }
        }
        return widest(all);
    }

    /** Returns the type of an expression that chooses among others. */
    Typed oneOf(List<Expression> choices) throws SQLException {
        List<Typed> all = new ArrayList<>();
        for (Expression choice : choices) {
            if (!choice.isLiteral(Literal.Kind.NULL) && !Failures.isRaise(choice)) {
                all.add(typed(choice));
            }
        }
        return widest(all);
    }

    private static Typed widest(List<Typed> all) {
        DataType type = DataType.UNKNOWN;
        for (Typed typed : all) {
            DataType next = typed.type;
            if (type.is(Kind.TIMESTAMP) || next.is(Kind.TIMESTAMP)) {
                type = type.is(Kind.TIMESTAMP) ? TimeTypes.common(type, next) : TimeTypes.common(next, type);
            } else if (type.is(Kind.UNKNOWN)) {
                type = next;
            } else if (type.isNumber() && next.isNumber()) {
                boolean hasOneScale = type.is(Kind.DECIMAL)
                        && type.size().hasScale()
                        && next.is(Kind.DECIMAL)
                        && Typed.of(type).places.equals(Typed.of(next).places);
                boolean isSingle =
                        (type.isSingle() && !next.is(Kind.FLOAT)) || (next.isSingle() && !type.is(Kind.FLOAT));
                if (!hasOneScale) {
                    type = isSingle ? DataType.REAL : common(type, next);
                }
            } else if (type.is(Kind.TEXT) && DictionaryOrder.holdsFor(next)) {
                type = next;
            }
        }
        boolean hasPlaces = all.stream().allMatch(typed -> typed.places.isPresent());
        return new Typed(
                type,
                hasPlaces
                        ? all.stream()
                                .mapToInt(typed -> typed.places.getAsInt())
                                .max()
                        : OptionalInt.empty(),
                all.stream().anyMatch(Typed::isComputed),
                all.stream().anyMatch(Typed::isGuessed),
                all.stream().flatMap(typed -> typed.parameters.stream()).collect(Collectors.toUnmodifiableSet()));
    }

    /** Returns the type of a number that is computed from two others. */
    private static DataType common(DataType one, DataType other) {
        if (!one.isNumber() || !other.isNumber()) {
            return DataType.UNKNOWN;
        } else if (one.is(Kind.FLOAT) || other.is(Kind.FLOAT)) {
            return one.isSingle() && other.isSingle() ? DataType.REAL : DataType.DOUBLE;
        } else if (one.is(Kind.DECIMAL) || other.is(Kind.DECIMAL)) {
            return DataType.NUMERIC;
        } else if (one.equals(DataType.LONG_SUM) || other.equals(DataType.LONG_SUM)) {
            return DataType.LONG_SUM;
        }
        if (isLong(one) || isLong(other)) {
            return DataType.BIGINT;
        }
        // MySQL's and H2's tinyint is computed with as an integer.
        int bits = Math.min(one.bits(), other.bits()) == Byte.SIZE
                ? Math.max(Integer.SIZE, Math.max(one.bits(), other.bits()))
                : Math.max(one.bits(), other.bits());
        return DataType.integer(DataType.INTEGER.declared(), bits);
    }

    static boolean isLong(DataType type) {
        return type.declared().equals(DataType.BIGINT.declared());
    }

    private Typed infer(Expression value) throws SQLException {
        return switch (value) {
            case Reference reference -> {
                Optional<Names.Column> column = names.resolve(reference);
                yield column.isPresent() ? typed(column.get()).asColumn() : UNKNOWN;
            }
            case Literal literal -> Typed.of(ofLiteral(literal));
            case Parameter parameter ->
                Typed.of(parameters.withPlaces(parameter.number())).from(parameter);
            case Subquery subquery -> {
                List<Names.Column> row = names.columns(subquery);
                yield row.size() == 1 ? typed(row.get(0)) : UNKNOWN;
            }
            case Case choice -> oneOf(choice.results());
            case Call call -> ofCall(call);
            case Cast cast -> Typed.of(ofCast(cast));
            case Binary operation ->
                operation.isArithmetic() ? ofArithmetic(operation) : Typed.of(ofOperator(operation));
            case Unary unary -> "+-~".contains(unary.operator()) ? typed(unary.operand()) : Typed.of(DataType.BOOLEAN);
            case Collate collate ->
                collate.value().isPresent()
                        ? DictionaryOrder.typeOf(collate, typed(collate.value().get()))
                        : UNKNOWN;
            case Like _, Between _, In _ -> Typed.of(DataType.BOOLEAN);
            case Expression.Row _, Expression.Star _ -> UNKNOWN;
        };
    }

    /** A number with an exponent has no type. Hibernate's dialect computes with those by SQLite's rules. */
    private static DataType ofLiteral(Literal literal) {
        return switch (literal.kind()) {
            case BOOLEAN -> DataType.BOOLEAN;
            case INTEGER -> {
                int bits = Decimals.parse(literal.value())
                        .map(number -> number.toBigInteger().bitLength())
                        .orElse(Integer.SIZE);
                if (bits < Integer.SIZE) {
                    yield DataType.INTEGER;
                }
                yield bits < Long.SIZE ? DataType.BIGINT : DataType.NUMERIC;
            }
            case DECIMAL -> {
                Matcher number = PLAIN_DECIMAL.matcher(literal.value());
                yield number.matches() ? DataType.ofScale(number.group(1).length()) : DataType.UNKNOWN;
            }
            default -> DataType.UNKNOWN;
        };
    }

    /** The SQL of Hibernate's dialect casts the results of SQLite's functions, and relies on SQLite's rules for them. */
    boolean isSqlites(Cast cast) throws SQLException {
        DataType target = DataType.of(cast.type());
        return cast.isStandard()
                && (target.is(Kind.INTEGER, Kind.FLOAT, Kind.TEXT, Kind.BYTES) || target.equals(DataType.NUMERIC))
                && !cast.value().isLiteral(Literal.Kind.TEXT)
                && !(cast.value().bare() instanceof Parameter && !target.is(Kind.BYTES))
                && !(dialect == Dialect.POSTGRESQL && isOnlyPostgresqls(cast, target))
                && of(cast.value()).is(Kind.UNKNOWN);
    }

    /** SQLite makes a number of what is cast to a name that it doesn't know, such as bytea. */
    private static boolean isOnlyPostgresqls(Cast cast, DataType target) {
        return JsonTexts.isExtraction(cast.value())
                || (target.is(Kind.TEXT, Kind.BYTES)
                        && !SQLITE_TEXT_OR_BLOB.matcher(cast.type()).find());
    }

    private DataType ofCast(Cast cast) throws SQLException {
        DataType target = DataType.of(cast.type());
        if (dialect == Dialect.SQLITE && target.isSingle()) { // SQLite's REAL is a double
            return isSqlites(cast) ? DataType.UNKNOWN : DataType.FLOAT;
        } else if (dialect == Dialect.SQLITE && target.equals(DataType.INTEGER)) { // and its INTEGER a bigint
            return DataType.WIDE_INTEGER;
        } else if (cast.type().equalsIgnoreCase("interval")) {
            return DataType.INTERVAL;
        } else if (target.is(Kind.UNKNOWN)) {
            return dialect == Dialect.POSTGRESQL ? DataType.TEXT : target; // an enum, or else it is refused
        }
        if (isSqlites(cast) && target.is(Kind.INTEGER)) {
            return isLong(target) ? target : DataType.WIDE_INTEGER;
        }
        return isSqlites(cast) && !target.is(Kind.TEXT) ? DataType.UNKNOWN : target;
    }

    private DataType ofOperator(Binary operation) throws SQLException {
        return switch (operation.operator()) {
            case "||" ->
                dialect == Dialect.POSTGRESQL && joinsJson(operation)
                        ? DataType.JSONB
                        : ofConcatenation(of(operation.left()), of(operation.right()));
            case "->", "#>" -> of(operation.left()).equals(DataType.JSONB) ? DataType.JSONB : DataType.JSON;
            case "#>>" -> DataType.TEXT;
            case "->>" -> DataType.UNKNOWN; // SQLite gives a number as a number
            case "&", "|", "<<", ">>" -> common(of(operation.left()), of(operation.right()));
            case "AT TIME ZONE" -> AtTimeZone.typeOf(of(operation.left()));
            default -> DataType.BOOLEAN;
        };
    }

    private boolean joinsJson(Binary operation) throws SQLException {
        return joinsJson(operation.left(), operation.right()) || joinsJson(operation.right(), operation.left());
    }

    /** Beside a text, and as the type {@code json}, it is joined as a text. */
    private boolean joinsJson(Expression json, Expression other) throws SQLException {
        if (!of(json).is(Kind.JSON)) {
            return false;
        } else if (other.bare() instanceof Literal text && text.kind() == Literal.Kind.TEXT) {
            return of(json).equals(DataType.JSONB) || text.value().matches("(?s)\\s*[{\\[].*");
        }
        return of(other).is(Kind.JSON, Kind.UNKNOWN)
                && !(other.bare() instanceof Binary text && text.operator().equals("->>"));
    }

    private DataType ofConcatenation(DataType left, DataType right) {
        if (dialect == Dialect.SQLITE) {
            return left.is(Kind.TIMESTAMP) ? DataType.TIMESTAMP : DataType.TEXT;
        } else if (left.is(Kind.BYTES) && right.is(Kind.BYTES, Kind.UNKNOWN)) {
            return left;
        }
        return left.is(Kind.UNKNOWN) && right.is(Kind.BYTES) ? right : DataType.TEXT;
    }

    private Typed ofArithmetic(Binary operation) throws SQLException {
        Typed left = typed(operation.left());
        Typed right = typed(operation.right());
        String operator = operation.operator();
        if (operator.equals("-") && left.type.is(Kind.JSON)) {
            return Typed.of(DataType.JSONB);
        }
        boolean isLeftMoment = left.type.is(Kind.DATE, Kind.TIMESTAMP) || isUntypedParameter(operation.left());
        boolean isRightMoment = right.type.is(Kind.DATE, Kind.TIMESTAMP) || isUntypedParameter(operation.right());
        if (operator.equals("-")
                && isLeftMoment
                && isRightMoment
                && (left.type.is(Kind.TIMESTAMP) || right.type.is(Kind.TIMESTAMP))) {
            return Typed.of(DataType.INTERVAL);
        } else if ("+-".contains(operator) && isLeftMoment && right.type.is(Kind.INTERVAL)) {
            return Typed.of(TimeTypes.ofSum(left.type, right.type));
        } else if (left.type.isTemporal() || right.type.isTemporal()) {
            boolean countsDays = operator.equals("-")
                    && left.type.is(Kind.DATE)
                    && (right.type.is(Kind.DATE) || operation.right().isLiteral(Literal.Kind.TEXT));
            boolean hasTime =
                    Stream.of(left, right).anyMatch(side -> side.type.is(Kind.TIMESTAMP, Kind.TIME, Kind.INTERVAL));
            DataType shifted = hasTime ? TimeTypes.ofSum(left.type, right.type) : DataType.DATE;
            return Typed.of(countsDays ? DataType.INTEGER : shifted);
        } else if (left.type.is(Kind.INTERVAL) || right.type.is(Kind.INTERVAL)) {
            return Typed.of(DataType.INTERVAL);
        }
        if (!operator.equals("/")) {
            left = beside(right, operation.left());
            right = beside(left, operation.right());
        }
        DataType type = common(asOperand(operation.left(), right.type), asOperand(operation.right(), left.type));
        if (operator.equals("/") && type.equals(DataType.LONG_SUM)) {
            return Typed.computed(DataType.NUMERIC);
        } else if (!type.is(Kind.DECIMAL) || operator.equals("/") || left.places.isEmpty() || right.places.isEmpty()) {
            return Typed.computed(type);
        }
        int one = left.places.getAsInt();
        int other = right.places.getAsInt();
        int places = operator.equals("*") ? one + other : Math.max(one, other);
        boolean isExact = Typed.of(left.type).places.isPresent()
                && Typed.of(right.type).places.isPresent();
        return new Typed(isExact ? DataType.ofScale(places) : type, OptionalInt.of(places), /* isComputed= */ true);
    }

    /** Returns the type of an operand. Beside a decimal with known places, a parameter has those of its value. */
    private Typed beside(Typed other, Expression operand) throws SQLException {
        Typed typed = typed(operand);
        Expression value = operand.bare() instanceof Cast cast && typed.type.equals(DataType.NUMERIC)
                ? cast.value().bare()
                : operand.bare();
        if (!(value instanceof Parameter parameter) || !other.type.is(Kind.DECIMAL) || other.places.isEmpty()) {
            return typed;
        }
        exactParameters.add(parameter.number());
        Integer places = parameters.places().get(parameter.number());
        return places == null ? typed : Typed.of(DataType.ofScale(places));
    }

    private boolean isUntypedParameter(Expression value) throws SQLException {
        return value.bare() instanceof Parameter && of(value).is(Kind.UNKNOWN);
    }

    /** Whether a name stands for what a subquery or view computes, so that {@code types=declared} doesn't know its type. */
    boolean isComputedElsewhere(Reference name) throws SQLException {
        Boolean answer = computedNames.putIfAbsent(name, false); // for a recursive query
        if (answer != null) {
            return answer;
        }
        nesting.descend(1);
        boolean isComputed = false;
        for (Names.Origin origin :
                names.resolve(name).map(Names.Column::origins).orElse(List.of())) {
            if (origin instanceof Names.Selected selected) {
                isComputed |= selected.value().bare() instanceof Reference inner
                        ? isComputedElsewhere(inner)
                        : !(selected.value().bare() instanceof Literal);
            } else {
                isComputed |= columns.isComputed((Names.Stored) origin);
            }
        }
        nesting.descend(-1);
        computedNames.put(name, isComputed);
        return isComputed;
    }

    /** Whatever number a parameter is, its product with a fraction is one too. */
    private DataType asOperand(Expression value, DataType other) throws SQLException {
        boolean takesOther = (value.bare() instanceof Parameter && other.is(Kind.DECIMAL, Kind.FLOAT))
                || (value.bare().isLiteral(Literal.Kind.TEXT) && other.isNumber());
        return takesOther && of(value).is(Kind.UNKNOWN) ? other : of(value);
    }

    private Typed ofCall(Call call) throws SQLException {
        Optional<DataType> translated = dialect == Dialect.SQLITE ? ofTranslated(call) : Optional.empty();
        return translated.isPresent()
                ? Typed.of(translated.get())
                : Signatures.of(call).result().of(this, call);
    }

    Typed ofAverage(Call avg) throws SQLException {
        DataType type = oneOf(avg.arguments()).type;
        return Typed.computed(type.is(Kind.INTERVAL) ? type : common(type, DataType.NUMERIC));
    }

    Typed ofRemainder(Call mod) throws SQLException {
        Typed typed = mod.arguments().size() == 2 ? ofArithmetic(asOperator(mod)) : UNKNOWN;
        return typed.type.is(Kind.INTEGER, Kind.DECIMAL) && dialect == Dialect.POSTGRESQL ? typed : UNKNOWN;
    }

    /** Returns {@code a % b} for {@code mod(a, b)}. */
    static Binary asOperator(Call mod) {
        return new Binary(
                mod.span(),
                mod.arguments().get(0),
                "%",
                mod.nameSpan(),
                mod.arguments().get(1));
    }

    Typed ofSum(Call sum) throws SQLException {
        Typed term = oneOf(sum.arguments());
        if (term.type.is(Kind.INTERVAL)) {
            return term;
        } else if (!term.type.is(Kind.INTEGER)) {
            return ifNumber(new Typed(term.type, term.places, /* isComputed= */ true));
        }
        return Typed.of(isLong(term.type) ? DataType.LONG_SUM : DataType.BIGINT);
    }

    boolean hasLongSum(Binary operation) throws SQLException {
        return common(of(operation.left()), of(operation.right())).equals(DataType.LONG_SUM);
    }

    private static Typed ifNumber(Typed typed) {
        return typed.type.isNumber() ? typed : UNKNOWN;
    }

    /** PostgreSQL has powers and logarithms for decimals too, and takes integers as floats. */
    Typed ofPower(Call call) throws SQLException {
        boolean isDecimal = oneOf(call.arguments()).type.is(Kind.DECIMAL) && dialect == Dialect.POSTGRESQL;
        return Typed.computed(isDecimal ? DataType.NUMERIC : DataType.DOUBLE);
    }

    Typed ofSign(Call sign) throws SQLException {
        return asFraction(oneOf(sign.arguments()));
    }

    /** For a function that PostgreSQL has only for fractions. */
    private Typed asFraction(Typed argument) {
        boolean isCast = argument.type.is(Kind.INTEGER)
                && !argument.type.equals(DataType.LONG_SUM)
                && dialect == Dialect.POSTGRESQL;
        return isCast ? Typed.of(DataType.DOUBLE).guessedIf(argument.isGuessed) : ifNumber(argument);
    }

    Typed ofRounded(Call call) throws SQLException {
        DataType type = call.arguments().isEmpty()
                ? DataType.UNKNOWN
                : of(call.arguments().get(0));
        if (!type.is(Kind.DECIMAL)) {
            return call.arguments().size() == 1 ? asFraction(Typed.of(type)) : ifNumber(Typed.of(type));
        }
        OptionalInt places = placesAskedFor(call);
        return Typed.of(places.isPresent() ? DataType.ofScale(Math.max(0, places.getAsInt())) : DataType.NUMERIC);
    }

    /** Returns the 2 of {@code round(x, 2)}, and 0 for {@code round(x)}. */
    static OptionalInt placesAskedFor(Call call) {
        if (call.arguments().size() < 2) {
            return OptionalInt.of(0);
        }
        return call.arguments().get(1) instanceof Literal number
                        && number.value().matches("-?\\d{1,2}")
                ? OptionalInt.of(Integer.parseInt(number.value()))
                : OptionalInt.empty();
    }

    /** Knows the SQL that {@link Times} and {@link Casts} have written into a view. Empty where the signature holds. */
    private Optional<DataType> ofTranslated(Call call) throws SQLException {
        List<Expression> arguments = call.arguments();
        if (TimeTypes.markOf(call).isPresent()) {
            return TimeTypes.markOf(call);
        } else if (call.function().equals("STRFTIME")
                && !arguments.isEmpty()
                && arguments.get(0) instanceof Literal format) {
            return Stream.of(DataType.DATE, DataType.TIME, DataType.TIMESTAMP)
                    .filter(type -> Times.format(type).equals("'" + format.value() + "'"))
                    .findFirst();
        } else if (JsonFunctions.isTypedNull(call)) {
            return Optional.of(DataType.JSON);
        } else if (call.function().equals("SUBSTR")
                && arguments.size() == 3
                && of(arguments.get(0)).is(Kind.TIMESTAMP)) {
            return arguments.get(2) instanceof Literal length && length.value().equals("10")
                    ? Optional.of(DataType.DATE)
                    : Optional.empty();
        }
        return switch (call.function()) {
            case "DATE" -> Optional.of(DataType.DATE);
            case "RANDOM" -> Optional.of(DataType.UNKNOWN);
            default -> Optional.empty();
        };
    }
}
