package io.lightraft.load.source;

import io.lightraft.jdbc.value.TimeKind;
import io.lightraft.sql.text.Token;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a type of the source becomes.
 *
 * @param storage whether the values are stored as what they are
 * @param template the SQL that reads a value in the source, with {@code %s} for the value
 * @param remarks how this type differs from the source's, beyond what {@link ColumnRemarks} says of its kind
 */
record ColumnType(
        ValueKind kind,
        Declaration declaration,
        Storage storage,
        String template,
        Optional<Limit> limit,
        List<String> remarks) {

    /**
     * The values that the source's type accepts. SQLite's types accept all, so it becomes a CHECK.
     *
     * @param name completes the constraint's name, as in "title fits VARCHAR(20)"
     * @param condition makes the condition from the column's quoted name
     */
    record Limit(String name, UnaryOperator<String> condition) {}

    /**
     * The type in SQLite.
     *
     * @param name Hibernate's validation and the driver's {@code getObject} go by it
     * @param scale the digits after the point of a decimal or of the seconds, if their number is fixed
     */
    record Declaration(String name, Collation collation, OptionalInt scale) {}

    enum Storage {
        NATIVE,
        /** Text that stands for another value, and doesn't compare or compute like it. */
        AS_TEXT,
        /** The texts of the large objects whose ids are in a text column. Only the user knows that they are ids. */
        LARGE_OBJECT
    }

    /** The length or precision of a type that the source doesn't limit. */
    static final int NO_LIMIT = 0;

    private static final String VALUE = "%s";

    static final ColumnType BOOLEAN = of(ValueKind.BOOLEAN, "BOOLEAN");
    static final ColumnType SMALLINT = of(ValueKind.INTEGER, "SMALLINT").signed(Short.SIZE);
    static final ColumnType INTEGER = of(ValueKind.INTEGER, "INTEGER").signed(Integer.SIZE);
    static final ColumnType BIGINT = of(ValueKind.INTEGER, "BIGINT").signed(Long.SIZE);
    static final ColumnType NUMERIC = of(ValueKind.DECIMAL, "NUMERIC");
    static final ColumnType FLOAT = of(ValueKind.FLOAT, "FLOAT");
    static final ColumnType DOUBLE = of(ValueKind.DOUBLE, "DOUBLE");
    static final ColumnType TEXT = of(ValueKind.TEXT, "TEXT");
    static final ColumnType BLOB = of(ValueKind.BYTES, "BLOB");
    static final ColumnType UUID = of(ValueKind.UUID, "UUID");
    static final ColumnType DATE = of(ValueKind.DATE, "DATE");
    static final ColumnType TIME = of(ValueKind.TIME, "TIME");
    static final ColumnType OFFSET_TIME = of(ValueKind.OFFSET_TIME, "TIME");
    static final ColumnType INSTANT = of(ValueKind.INSTANT, "TIMESTAMP");
    static final ColumnType DATE_TIME = of(ValueKind.DATE_TIME, "TIMESTAMP");
    static final ColumnType INTERVAL = textFor(ValueKind.TEXT, "TEXT")
            .withRemark("intervals are text in ISO 8601, such as P1DT2H. Compare and add them in the application");
    static final ColumnType ENUM = of(ValueKind.LABEL, "TEXT");
    static final ColumnType JSON = of(ValueKind.JSON, "TEXT").limitedTo("JSON", SourceFunctions::isJson);

    /** The dialect for Hibernate knows arrays by this name. */
    static final ColumnType ARRAY =
            textFor(ValueKind.TEXT, "JSON ARRAY TEXT").withRemark("arrays are JSON text. Search them with json_each()");

    static ColumnType of(ValueKind kind, String declared) {
        return of(kind, declared, Storage.NATIVE);
    }

    private static ColumnType textFor(ValueKind kind, String declared) {
        return of(kind, declared, Storage.AS_TEXT);
    }

    private static ColumnType of(ValueKind kind, String declared, Storage storage) {
        Declaration declaration = new Declaration(declared, Collation.BINARY, OptionalInt.empty());
        return new ColumnType(kind, declaration, storage, VALUE, Optional.empty(), List.of());
    }

    /** Returns a decimal type. One with a negative scale is declared without limits. */
    static ColumnType decimal(int precision, int scale) {
        if (precision <= NO_LIMIT || scale < 0) {
            return NUMERIC;
        }
        String name = "NUMERIC(" + precision + ", " + scale + ")";
        String bound = "1e" + (precision - scale);
        return NUMERIC.declaredAs(new Declaration(name, Collation.BINARY, OptionalInt.of(scale)))
                .limitedTo(name, column -> column + " > -" + bound + " AND " + column + " < " + bound);
    }

    static ColumnType varchar(long length) {
        return text("VARCHAR", length);
    }

    /** Returns the type for CHAR, whose values are padded with spaces that comparisons ignore. */
    static ColumnType padded(long length) {
        return text("CHAR", length).collate(Collation.RTRIM);
    }

    private static ColumnType text(String name, long length) {
        if (length <= NO_LIMIT) {
            return of(ValueKind.TEXT, name);
        }
        String declared = name + "(" + length + ")";
        // Standard SQL accepts a text that is too long only by spaces at its end.
        return of(ValueKind.TEXT, declared).limitedTo(declared, column -> "length(rtrim(" + column + ")) <= " + length);
    }

    static ColumnType enumOf(List<String> labels) {
        String list = labels.stream().map(Token::literal).collect(Collectors.joining(", ", "(", ")"));
        return ENUM.limitedTo("ENUM", column -> column + " IN " + list);
    }

    static ColumnType largeObjectText(String template) {
        return of(ValueKind.TEXT, "TEXT", Storage.LARGE_OBJECT)
                .readAs(template)
                .withRemark("the ids of large objects are replaced by their text");
    }

    /** Returns the type for values that have no form in the driver. */
    static ColumnType unknown(String sourceType) {
        return textFor(ValueKind.TEXT, "TEXT")
                .withRemark("values of the type " + sourceType
                        + " are text, as the source prints them. Check, compare and sort them in the application");
    }

    ColumnType ignoringCase() {
        return collate(Collation.UNICODE_NOCASE);
    }

    ColumnType collate(Collation collation) {
        return declaredAs(new Declaration(declaration.name, collation, declaration.scale));
    }

    ColumnType withScale(int digits) {
        return declaredAs(new Declaration(declaration.name, declaration.collation, OptionalInt.of(digits)));
    }

    private ColumnType declaredAs(Declaration other) {
        return new ColumnType(kind, other, storage, template, limit, remarks);
    }

    ColumnType signed(int bits) {
        long largest = Long.MAX_VALUE >> (Long.SIZE - bits);
        return limitedTo(bits + " BITS", column -> column + " BETWEEN " + (-largest - 1) + " AND " + largest);
    }

    ColumnType unsigned(int bits) {
        String largest = Long.toUnsignedString(-1L >>> (Long.SIZE - bits));
        return limitedTo(bits + " BITS UNSIGNED", column -> column + " BETWEEN 0 AND " + largest);
    }

    ColumnType notNegative() {
        return limitedTo(
                declaration.name + " UNSIGNED",
                column -> column + " >= 0"
                        + limit.map(other -> " AND " + other.condition.apply(column))
                                .orElse(""));
    }

    ColumnType limitedTo(String name, UnaryOperator<String> condition) {
        return new ColumnType(kind, declaration, storage, template, Optional.of(new Limit(name, condition)), remarks);
    }

    /** Records whether a time or timestamp has a zone, and its precision, as {@code compatibility=postgresql-15} does. */
    ColumnType withTimeKind() {
        TimeKind time =
                kind == ValueKind.INSTANT || kind == ValueKind.OFFSET_TIME ? TimeKind.INSTANT : TimeKind.WALL_TIME;
        String name =
                time.rounded(declaration.scale.orElse(TimeKind.MICROSECONDS)).limitOf(declaration.name);
        return kind == ValueKind.DATE ? this : limitedTo(name, column -> column + " IS " + column);
    }

    ColumnType unlimited() {
        return new ColumnType(kind, declaration, storage, template, Optional.empty(), remarks);
    }

    ColumnType readAs(String sql) {
        return new ColumnType(kind, declaration, storage, sql, limit, remarks);
    }

    ColumnType withRemark(String text) {
        List<String> all = Stream.concat(remarks.stream(), Stream.of(text)).toList();
        return new ColumnType(kind, declaration, storage, template, limit, all);
    }

    /** Returns the type that {@code --text} gives the column. */
    ColumnType asText() {
        if (storage == Storage.LARGE_OBJECT) {
            return TEXT;
        }
        // Dates that are valid keep the driver's form.
        ValueKind textKind = kind.isTemporal() ? kind : ValueKind.TEXT;
        return textFor(textKind, "TEXT")
                .readAs(template)
                .withRemark("stored as text (--text), which is also sorted as text");
    }

    boolean isText() {
        return kind == ValueKind.TEXT || storage == Storage.AS_TEXT;
    }

    String select(String value) {
        return template.replace(VALUE, value);
    }

    String definition() {
        return declaration.name
                + (declaration.collation == Collation.BINARY ? "" : " COLLATE " + declaration.collation);
    }
}
