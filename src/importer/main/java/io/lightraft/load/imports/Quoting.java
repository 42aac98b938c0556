package io.lightraft.load.imports;

/**
 * How a CSV file quotes its fields.
 *
 * @param loose whether quotes within a field may be single, or follow a backslash
 */
record Quoting(char quote, boolean loose) {

    /** Its quote is a Unicode noncharacter, with which no field begins. */
    static final Quoting NONE = new Quoting('\uFDD1', false);

    static final Quoting LOOSE = new Quoting('"', true);
}
