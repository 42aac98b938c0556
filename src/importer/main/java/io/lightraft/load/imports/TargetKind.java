package io.lightraft.load.imports;

import io.lightraft.sql.schema.Affinity;
import io.lightraft.sql.schema.TableColumn;
import io.lightraft.sql.text.AsciiCase;
import org.jspecify.annotations.Nullable;

/** What a column is meant to hold. SQLite's affinity says less: it is the same for DECIMAL, BOOLEAN and DATE. */
enum TargetKind {
    /** The import creates the column. */
    NEW,
    /** The user has named it in {@code --text}, or it is not imported. */
    AS_WRITTEN,
    TEXT,
    INTEGER,
    DECIMAL,
    BOOLEAN,
    BYTES,
    DATE,
    TIME,
    TIMESTAMP,
    UUID,
    /** It has no type, or one that says nothing about its values. */
    ANY;

    /** The length of "false" with a space on each side. */
    private static final int MAX_TRUTH_CHARS = 7;

    static TargetKind of(@Nullable TableColumn column) {
        if (column == null) {
            return NEW;
        }
        String type = AsciiCase.lower(column.type());
        if (Affinity.of(type, true) == Affinity.TEXT) {
            return TEXT;
        } else if (type.matches("bool(ean)?|bit(\\(1\\))?")) {
            return BOOLEAN;
        } else if (type.matches("(?s).*(blob|bytea|binary).*")) {
            return BYTES;
        } else if (type.matches("(?s).*int(eger|\\d+)?\\b.*|.*serial")) {
            return INTEGER;
        } else if (type.matches("(?s).*(real|floa|doub|dec|num|money).*")) {
            return DECIMAL;
        } else if (type.matches("(?s).*(timestamp|datetime).*")) {
            return TIMESTAMP;
        } else if (type.contains("date")) {
            return DATE;
        } else if (type.equals("uuid")) {
            return UUID;
        }
        return type.contains("time") ? TIME : ANY;
    }

    boolean isDateOrTime() {
        return this == DATE || this == TIME || this == TIMESTAMP;
    }

    /** Returns the conversion to the form in which the JDBC driver stores such values. */
    Conversion toDriverForm() {
        return switch (this) {
            case DATE -> Conversion.DATE;
            case TIME -> Conversion.TIME;
            case TIMESTAMP -> Conversion.TIMESTAMP;
            case UUID -> Conversion.UUID;
            default -> Conversion.NONE;
        };
    }

    boolean isNumeric() {
        return this == INTEGER || this == DECIMAL;
    }

    /** Whether text in the file stands for something else in such a column. */
    boolean interpretsText() {
        return isNumeric() || this == BOOLEAN || this == BYTES || toDriverForm() != Conversion.NONE;
    }

    /** Returns 1 or 0 for a word that is a truth value in such a column, and otherwise null. */
    @Nullable
    Long truthValue(String text) {
        if (text.length() > MAX_TRUTH_CHARS) {
            return null;
        }
        return switch (this) {
            case BOOLEAN -> truthInBooleanColumn(text);
            case INTEGER -> truthInIntegerColumn(text);
            default -> null;
        };
    }

    private static @Nullable Long truthInBooleanColumn(String text) {
        return switch (AsciiCase.lower(text.strip())) {
            case "t", "true", "y", "yes", "on" -> 1L;
            case "f", "false", "n", "no", "off" -> 0L;
            default -> null;
        };
    }

    /** A single letter counts only in lower case, as PostgreSQL writes it. A T or F is more likely a code. */
    private static @Nullable Long truthInIntegerColumn(String text) {
        String word = text.length() == 1 ? text : AsciiCase.lower(text.strip());
        return switch (word) {
            case "t", "true" -> 1L;
            case "f", "false" -> 0L;
            default -> null;
        };
    }
}
