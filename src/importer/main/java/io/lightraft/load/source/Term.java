package io.lightraft.load.source;

import static io.lightraft.load.source.Untranslatable.require;

import io.lightraft.load.source.SourceTable.Column;
import io.lightraft.sql.text.Token;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntBinaryOperator;
import java.util.regex.Pattern;

/**
 * A part of an expression in SQLite's SQL, with its type in the source. An operation that would give another result in
 * SQLite throws {@link Untranslatable}.
 *
 * @param scale the digits after a number's point, if their number is fixed
 * @param literal the content of a string literal, which takes the type of what it is compared with
 */
record Term(String sql, SqlType type, Collation collation, OptionalInt scale, Optional<String> literal) {

    enum SqlType {
        /** Truth values too. */
        INTEGER,
        DECIMAL,
        /** The result of arithmetic with decimals, which SQLite does in floating point. */
        INEXACT,
        TEXT,
        UUID,
        DATE,
        TIME,
        DATE_TIME,
        INSTANT,
        NULL,
        /** Can only be tested for NULL. */
        OTHER
    }

    static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?([eE][-+]?\\d{1,3})?");

    static final Term NULL = of("NULL", SqlType.NULL);

    /** Rounding to this scale removes the error of floating point from results below a billion. */
    private static final int MAX_EXACT_SCALE = 6;

    static Term of(String sql, SqlType type) {
        return withScale(sql, type, type == SqlType.INTEGER ? OptionalInt.of(0) : OptionalInt.empty());
    }

    private static Term withScale(String sql, SqlType type, OptionalInt scale) {
        return new Term(sql, type, Collation.BINARY, scale, Optional.empty());
    }

    static Term integer(String sql) {
        return of(sql, SqlType.INTEGER);
    }

    static Term number(String digits) {
        require(NUMBER.matcher(digits).matches());
        int scale = new BigDecimal(digits).scale();
        return scale == 0 ? integer(digits) : withScale(digits, SqlType.DECIMAL, OptionalInt.of(Math.max(0, scale)));
    }

    static Term string(String content) {
        require(!content.contains(Dialect.LOST_CHARACTER) && content.indexOf('\0') < 0);
        return new Term(
                Token.literal(content), SqlType.TEXT, Collation.BINARY, OptionalInt.empty(), Optional.of(content));
    }

    static Term of(Column column) {
        ColumnType.Declaration declared = column.type().declaration();
        SqlType type = typeOf(column.type());
        OptionalInt scale = type == SqlType.INTEGER ? OptionalInt.of(0) : declared.scale();
        return new Term(Token.quoted(column.name()), type, declared.collation(), scale, Optional.empty());
    }

    private static SqlType typeOf(ColumnType type) {
        if (type.storage() != ColumnType.Storage.NATIVE) {
            return SqlType.OTHER;
        }
        return switch (type.kind()) {
            case BOOLEAN, INTEGER -> SqlType.INTEGER;
            case DECIMAL, FLOAT, DOUBLE -> SqlType.DECIMAL;
            case TEXT, LABEL, JSON -> SqlType.TEXT;
            case UUID -> SqlType.UUID;
            case DATE -> SqlType.DATE;
            case TIME -> SqlType.TIME;
            case DATE_TIME -> SqlType.DATE_TIME;
            case INSTANT -> SqlType.INSTANT;
            case BYTES, OFFSET_TIME -> SqlType.OTHER;
        };
    }

    /** Returns a term whose value is that of one of the choices, as for CASE. */
    static Term oneOf(String sql, List<Term> choices) {
        List<Term> values =
                choices.stream().filter(term -> term.type != SqlType.NULL).toList();
        require(!values.isEmpty());
        Term common = values.get(0);
        for (Term value : values) {
            common = common.commonWith(value);
        }
        return common.computedBy(sql);
    }

    /** Returns a term of the type that holds the values of both. */
    Term commonWith(Term other) {
        if (isNumber() && other.isNumber()) {
            SqlType wider = type.compareTo(other.type) > 0 ? type : other.type;
            return withScale(sql, wider, scaleWith(other, Math::max));
        }
        require(type == other.type && type != SqlType.OTHER);
        require(collation == other.collation || literal.isPresent() || other.literal.isPresent());
        return literal.isPresent() ? other : this;
    }

    private OptionalInt scaleWith(Term other, IntBinaryOperator combination) {
        return scale.isPresent() && other.scale.isPresent()
                ? OptionalInt.of(combination.applyAsInt(scale.getAsInt(), other.scale.getAsInt()))
                : OptionalInt.empty();
    }

    /** Returns another value of this type. It keeps the collation, which SQLite's functions would lose. */
    Term computedBy(String expression) {
        String collated = collation == Collation.BINARY ? expression : expression + " COLLATE " + collation;
        return new Term(collated, type, collation, scale, Optional.empty());
    }

    Term inParentheses() {
        return new Term("(" + sql + ")", type, collation, scale, literal);
    }

    boolean isNumber() {
        return type == SqlType.INTEGER || type == SqlType.DECIMAL || type == SqlType.INEXACT;
    }

    String sqlAs(SqlType required) {
        require(type == required);
        return sql;
    }

    /** Returns a text whose characters are the source's, which pads a CHAR with spaces. */
    String characters() {
        require(collation != Collation.RTRIM);
        return sqlAs(SqlType.TEXT);
    }

    /** Applies +, - or *. */
    Term compute(String operator, Term right) {
        require(isNumber() && right.isNumber());
        String result = sql + " " + operator + " " + right.sql;
        if (type == SqlType.INTEGER && right.type == SqlType.INTEGER) {
            return integer(result);
        }
        return withScale(result, SqlType.INEXACT, scaleWith(right, operator.equals("*") ? Integer::sum : Math::max));
    }

    /** Returns the value without the error of floating point. */
    Term exact() {
        if (type != SqlType.INEXACT) {
            return this;
        }
        require(hasSmallScale());
        return rounded(scale.getAsInt());
    }

    /** Rounds half up. SQLite's round() alone takes a tie such as 1.005 for the double below it. */
    Term rounded(int places) {
        require(isNumber());
        String result = "round(" + sql + ", " + places + ")";
        if (hasSmallScale() && scale.getAsInt() > places) {
            int digits = scale.getAsInt();
            result =
                    "(round(round((" + sql + ") * 1e" + digits + ") / 1e" + (digits - places) + ") / 1e" + places + ")";
        }
        return withScale(result, SqlType.DECIMAL, OptionalInt.of(places));
    }

    private boolean hasSmallScale() {
        return scale.isPresent() && scale.getAsInt() <= MAX_EXACT_SCALE;
    }

    /** Applies a cast that changes no value. The name is in lower case. */
    Term castTo(String typeName) {
        return switch (typeName) {
            case "tinyint", "smallint", "integer", "bigint" ->
                integer(asNumber().sqlAs(SqlType.INTEGER));
            case "numeric", "decfloat", "double precision" -> asNumber();
            case "text", "character varying" ->
                collation == Collation.RTRIM ? of("rtrim(" + sql + ")", SqlType.TEXT) : collated(Collation.BINARY);
            case "citext", "varchar_ignorecase" -> collated(Collation.UNICODE_NOCASE);
            default -> {
                require(literal.isPresent() || type == SqlType.NULL);
                yield this;
            }
        };
    }

    private Term asNumber() {
        Term number = literal.map(Term::number).orElse(this);
        require(number.isNumber());
        return number;
    }

    private Term collated(Collation other) {
        require(type == SqlType.TEXT || type == SqlType.NULL);
        return other == collation ? this : new Term(sql + " COLLATE " + other, type, other, scale, literal);
    }
}
