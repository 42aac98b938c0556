package io.lightraft.load;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A finding of SQLite's integrity check, which reports only text.
 *
 * @param index the name of the index, for the kinds that concern one; empty for the others
 * @param message without row numbers, so that repeated findings are equal
 */
record IntegrityViolation(Kind kind, String index, String message) {

    enum Kind {
        /** A unique index has equal entries. */
        DUPLICATES,
        /** An index has more or fewer entries than its table has rows. */
        WRONG_COUNT,
        /** An index differs from its table in another way. */
        MISMATCH,
        /** SQLite's check stopped before it got through an index. */
        UNCHECKED,
        /** Rows violate their table's definition, because it was changed later. */
        CONSTRAINT,
        /** Anything else: the file's structure is damaged. */
        DAMAGE
    }

    /** Anchored, because the name of an index may look like a row number too. */
    private static final Pattern ROW_NUMBER = Pattern.compile("^(?<before>rowid not at end-of-record for )?row \\d+");

    private static final Pattern OF_INDEX =
            Pattern.compile("(a row|rowid|non-unique|wrong) .*? index (?<name>(?s:.*))");
    private static final Pattern IMPRECISE =
            Pattern.compile("(?<message>index (?<name>(?s:.*)) stores an imprecise floating-point value) for row \\d+");
    private static final Pattern OF_VALUES = Pattern.compile("\\S+ value in .*|CHECK constraint failed in .*");

    static IntegrityViolation parse(String line) {
        Matcher imprecise = IMPRECISE.matcher(line);
        if (imprecise.matches()) {
            return new IntegrityViolation(Kind.MISMATCH, imprecise.group("name"), imprecise.group("message"));
        }
        String message = ROW_NUMBER.matcher(line).replaceFirst("${before}a row");
        Matcher ofIndex = OF_INDEX.matcher(message);
        if (ofIndex.matches()) {
            return new IntegrityViolation(indexKind(message), ofIndex.group("name"), message);
        }
        Kind kind = OF_VALUES.matcher(message).matches() ? Kind.CONSTRAINT : Kind.DAMAGE;
        return new IntegrityViolation(kind, "", message);
    }

    private static Kind indexKind(String message) {
        if (message.startsWith("non-unique")) {
            return Kind.DUPLICATES;
        }
        return message.startsWith("wrong # of entries") ? Kind.WRONG_COUNT : Kind.MISMATCH;
    }

    static IntegrityViolation unchecked(String index) {
        return new IntegrityViolation(Kind.UNCHECKED, index, "unchecked entries in index " + index);
    }
}
