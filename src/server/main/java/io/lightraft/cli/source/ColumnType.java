package io.lightraft.cli.source;

/**
 * What a type of the source becomes.
 *
 * @param declared the type in SQLite. Hibernate's validation and the driver's {@code getObject} go by it
 * @param storage whether the values are stored as what they are
 * @param collation the collation in SQLite, or "" for the default
 * @param scale the digits after a decimal's point, or {@link #ANY_SCALE}
 * @param template the SQL that reads a value in the source, with {@code %s} for the value
 * @param remark how the column differs from the source's, for the report; or ""
 */
record ColumnType(
        ValueKind kind, String declared, Storage storage, String collation, int scale, String template, String remark) {

    enum Storage {
        NATIVE,
        /** Text that stands for another value, and doesn't compare or compute like it. */
        AS_TEXT,
        /** The texts of the large objects whose ids are in a text column. Only the user knows that they are ids. */
        LARGE_OBJECT
    }

    static final int ANY_SCALE = -1;

    static final ColumnType BOOLEAN = of(ValueKind.BOOLEAN, "BOOLEAN");
    static final ColumnType SMALLINT = of(ValueKind.INTEGER, "SMALLINT");
    static final ColumnType INTEGER = of(ValueKind.INTEGER, "INTEGER");
    static final ColumnType BIGINT = of(ValueKind.INTEGER, "BIGINT");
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
            textFor(ValueKind.TEXT, "TEXT").remark("intervals are text in ISO 8601, such as P1DT2H");
    static final ColumnType ENUM = TEXT.remark("enums are text, which sorts alphabetically and accepts any value");

    /** The dialect for Hibernate knows arrays by this name. */
    static final ColumnType ARRAY = textFor(ValueKind.TEXT, "JSON ARRAY TEXT").remark("arrays are JSON text");

    static ColumnType of(ValueKind kind, String declared) {
        return new ColumnType(kind, declared, Storage.NATIVE, "", ANY_SCALE, "%s", "");
    }

    private static ColumnType textFor(ValueKind kind, String declared) {
        return new ColumnType(kind, declared, Storage.AS_TEXT, "", ANY_SCALE, "%s", "");
    }

    /** Returns a decimal type. The precision is 0 if the source has no limit. */
    static ColumnType decimal(int precision, int scale) {
        if (precision <= 0 || scale < 0) {
            return of(ValueKind.DECIMAL, "NUMERIC");
        }
        String declared = "NUMERIC(" + precision + ", " + scale + ")";
        return new ColumnType(ValueKind.DECIMAL, declared, Storage.NATIVE, "", scale, "%s", "");
    }

    /** Returns a text type. The length is 0 if the source has no limit. */
    static ColumnType varchar(long length) {
        return of(ValueKind.TEXT, length > 0 ? "VARCHAR(" + length + ")" : "VARCHAR");
    }

    /** Returns the type for CHAR, whose values are padded with spaces that comparisons ignore. */
    static ColumnType padded(long length) {
        return of(ValueKind.TEXT, length > 0 ? "CHAR(" + length + ")" : "CHAR").collate("RTRIM");
    }

    static ColumnType largeObjectText(String template) {
        String remark = "the ids of large objects are replaced by their text";
        return new ColumnType(ValueKind.TEXT, "TEXT", Storage.LARGE_OBJECT, "", ANY_SCALE, template, remark);
    }

    /** Returns the type for values that have no form in the driver. */
    static ColumnType unknown(String sourceType) {
        return textFor(ValueKind.TEXT, "TEXT")
                .remark("values of the type " + sourceType + " are text, as the source prints them");
    }

    ColumnType ignoringCase() {
        return collate("UNICODE_NOCASE");
    }

    private ColumnType collate(String name) {
        return new ColumnType(kind, declared, storage, name, scale, template, remark);
    }

    ColumnType readAs(String sql) {
        return new ColumnType(kind, declared, storage, collation, scale, sql, remark);
    }

    ColumnType remark(String text) {
        return new ColumnType(kind, declared, storage, collation, scale, template, text);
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
                .remark("stored as text (--text), which is also sorted as text");
    }

    boolean isText() {
        return kind == ValueKind.TEXT || storage == Storage.AS_TEXT;
    }

    /** Whether comparisons and functions see the same values as in the source. */
    boolean isPlain() {
        return collation.isEmpty() && storage == Storage.NATIVE;
    }

    String select(String value) {
        return template.replace("%s", value);
    }

    String definition() {
        return collation.isEmpty() ? declared : declared + " COLLATE " + collation;
    }
}
