package io.lightraft.sql.schema;

import io.lightraft.sql.text.AsciiCase;

/** The kind of value that SQLite converts to when it stores one in a column. */
public enum Affinity {
    INTEGER,
    TEXT,
    BLOB,
    REAL,
    NUMERIC;

    /**
     * Applies SQLite's rules to a declared type.
     *
     * @param strict whether the table is STRICT, where a column of type ANY converts nothing
     */
    public static Affinity of(String declaredType, boolean strict) {
        String type = AsciiCase.lower(declaredType);
        if (type.contains("int")) {
            return INTEGER;
        }
        if (type.contains("char") || type.contains("clob") || type.contains("text")) {
            return TEXT;
        }
        if (type.isEmpty() || type.contains("blob") || (strict && type.equals("any"))) {
            return BLOB;
        }
        return type.contains("real") || type.contains("floa") || type.contains("doub") ? REAL : NUMERIC;
    }
}
