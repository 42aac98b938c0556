package io.lightraft.cli.source;

/**
 * What a type of the source becomes.
 *
 * @param declared the type in SQLite. Hibernate's validation and the driver's {@code getObject} go by it
 * @param collation the collation in SQLite, or "" for the default
 * @param scale the digits after a decimal's point, or {@link #ANY_SCALE}
 * @param template the SQL that reads a value in the source, with {@code %s} for the value
 * @param remark how the column differs from the source's, for the report; or ""
 */
record ColumnType(ValueKind kind, String declared, String collation, int scale, String template, String remark) {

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
    static final ColumnType ENUM = TEXT.remark("enums are text, which sorts alphabetically and accepts any value");

    /** The dialect for Hibernate knows arrays by this name. */
    static final ColumnType ARRAY = of(ValueKind.TEXT, "JSON ARRAY TEXT").remark("arrays are JSON text");

    private static ColumnType of(ValueKind kind, String declared) {
        return new ColumnType(kind, declared, "", ANY_SCALE, "%s", "");
    }

    /** Returns a decimal type. The precision is 0 if the source has no limit. */
    static ColumnType decimal(int precision, int scale) {
        if (precision <= 0 || scale < 0) {
            return of(ValueKind.DECIMAL, "NUMERIC");
        }
        return new ColumnType(ValueKind.DECIMAL, "NUMERIC(" + precision + ", " + scale + ")", "", scale, "%s", "");
    }

    /** Returns a text type. The length is 0 if the source has no limit. */
    static ColumnType varchar(long length) {
        return of(ValueKind.TEXT, length > 0 ? "VARCHAR(" + length + ")" : "VARCHAR");
    }

    /** Returns the type for CHAR, whose values are padded with spaces that comparisons ignore. */
    static ColumnType padded(long length) {
        return of(ValueKind.TEXT, length > 0 ? "CHAR(" + length + ")" : "CHAR").collate("RTRIM");
    }

    /** Returns the type for values that have no form in the driver. */
    static ColumnType unknown(String sourceType) {
        return TEXT.remark("values of the type " + sourceType + " are text, as the source prints them");
    }

    ColumnType ignoringCase() {
        return collate("UNICODE_NOCASE");
    }

    private ColumnType collate(String name) {
        return new ColumnType(kind, declared, name, scale, template, remark);
    }

    ColumnType readAs(String sql) {
        return new ColumnType(kind, declared, collation, scale, sql, remark);
    }

    ColumnType remark(String text) {
        return new ColumnType(kind, declared, collation, scale, template, text);
    }

    /** Returns the type that {@code --text} gives the column. */
    ColumnType asText() {
        // Dates that are valid keep the driver's form.
        ValueKind textKind = kind.isTemporal() ? kind : ValueKind.TEXT;
        return new ColumnType(
                textKind, "TEXT", "", ANY_SCALE, template, "stored as text (--text), which is also sorted as text");
    }

    boolean isText() {
        return kind == ValueKind.TEXT || declared.equals(TEXT.declared);
    }

    /** Whether comparisons and functions see the same values as in the source. */
    boolean isPlain() {
        boolean isOrdinaryText = remark.isEmpty() || remark.equals(ENUM.remark);
        return collation.isEmpty() && (!isText() || isOrdinaryText);
    }

    String select(String value) {
        return template.replace("%s", value);
    }

    String definition() {
        return collation.isEmpty() ? declared : declared + " COLLATE " + collation;
    }
}
