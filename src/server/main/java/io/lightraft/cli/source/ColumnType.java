package io.lightraft.cli.source;

import java.util.Optional;
import java.util.OptionalInt;

/**
 * What a type of the source becomes.
 *
 * @param storage whether the values are stored as what they are
 * @param template the SQL that reads a value in the source, with {@code %s} for the value
 * @param remark how the column differs from the source's, for the report
 */
record ColumnType(ValueKind kind, Declaration declaration, Storage storage, String template, Optional<String> remark) {

    /**
     * The type in SQLite.
     *
     * @param name Hibernate's validation and the driver's {@code getObject} go by it
     * @param scale the digits after a decimal's point, if their number is fixed
     */
    record Declaration(String name, Optional<String> collation, OptionalInt scale) {}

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
    static final ColumnType SMALLINT = of(ValueKind.INTEGER, "SMALLINT");
    static final ColumnType INTEGER = of(ValueKind.INTEGER, "INTEGER");
    static final ColumnType BIGINT = of(ValueKind.INTEGER, "BIGINT");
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
    static final ColumnType INTERVAL =
            textFor(ValueKind.TEXT, "TEXT").withRemark("intervals are text in ISO 8601, such as P1DT2H");
    static final ColumnType ENUM = TEXT.withRemark("enums are text, which sorts alphabetically and accepts any value");

    /** The dialect for Hibernate knows arrays by this name. */
    static final ColumnType ARRAY = textFor(ValueKind.TEXT, "JSON ARRAY TEXT").withRemark("arrays are JSON text");

    static ColumnType of(ValueKind kind, String declared) {
        return of(kind, declared, Storage.NATIVE);
    }

    private static ColumnType textFor(ValueKind kind, String declared) {
        return of(kind, declared, Storage.AS_TEXT);
    }

    private static ColumnType of(ValueKind kind, String declared, Storage storage) {
        Declaration declaration = new Declaration(declared, Optional.empty(), OptionalInt.empty());
        return new ColumnType(kind, declaration, storage, VALUE, Optional.empty());
    }

    /** Returns a decimal type. One with a negative scale is declared without limits. */
    static ColumnType decimal(int precision, int scale) {
        if (precision <= NO_LIMIT || scale < 0) {
            return NUMERIC;
        }
        String name = "NUMERIC(" + precision + ", " + scale + ")";
        return NUMERIC.declaredAs(new Declaration(name, Optional.empty(), OptionalInt.of(scale)));
    }

    static ColumnType varchar(long length) {
        return of(ValueKind.TEXT, withLength("VARCHAR", length));
    }

    /** Returns the type for CHAR, whose values are padded with spaces that comparisons ignore. */
    static ColumnType padded(long length) {
        return of(ValueKind.TEXT, withLength("CHAR", length)).collate("RTRIM");
    }

    private static String withLength(String name, long length) {
        return length > NO_LIMIT ? name + "(" + length + ")" : name;
    }

    static ColumnType largeObjectText(String template) {
        return of(ValueKind.TEXT, "TEXT", Storage.LARGE_OBJECT)
                .readAs(template)
                .withRemark("the ids of large objects are replaced by their text");
    }

    /** Returns the type for values that have no form in the driver. */
    static ColumnType unknown(String sourceType) {
        return textFor(ValueKind.TEXT, "TEXT")
                .withRemark("values of the type " + sourceType + " are text, as the source prints them");
    }

    ColumnType ignoringCase() {
        return collate("UNICODE_NOCASE");
    }

    private ColumnType collate(String collation) {
        return declaredAs(new Declaration(declaration.name, Optional.of(collation), declaration.scale));
    }

    private ColumnType declaredAs(Declaration other) {
        return new ColumnType(kind, other, storage, template, remark);
    }

    ColumnType readAs(String sql) {
        return new ColumnType(kind, declaration, storage, sql, remark);
    }

    ColumnType withRemark(String text) {
        return new ColumnType(kind, declaration, storage, template, Optional.of(text));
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

    /** Whether comparisons and functions see the same values as in the source. */
    boolean isPlain() {
        return declaration.collation.isEmpty() && storage == Storage.NATIVE;
    }

    String select(String value) {
        return template.replace(VALUE, value);
    }

    String definition() {
        return declaration.name
                + declaration.collation.map(name -> " COLLATE " + name).orElse("");
    }
}
