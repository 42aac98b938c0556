package io.lightraft.load.imports;

/**
 * The longest row that an import reads.
 *
 * @param size in bytes or characters
 * @param origin what the user has to raise for longer ones
 */
record RowLimit(int size, String origin) {

    /** A character is copied several times: by the parser as its buffer grows, into a string, to UTF-8, into a page. */
    private static final int HEAP_PER_CHAR = 20;

    private static final int HEAP_PER_BYTE = 6;

    /** A character takes up to three bytes in UTF-8, and a row has to fit into one array. */
    private static final int MAX_CHARS = Integer.MAX_VALUE / 4;

    /** Returns the limit for a row as it is stored. */
    static RowLimit ofBytes(int valueBytes) {
        return withinHeap(valueBytes, HEAP_PER_BYTE);
    }

    /** Returns the limit for a row as it is written in a file, where a byte of a blob takes two characters. */
    static RowLimit ofChars(int valueBytes) {
        return withinHeap(Math.min(2L * valueBytes, MAX_CHARS), HEAP_PER_CHAR);
    }

    private static RowLimit withinHeap(long wanted, int heapPerUnit) {
        long possible = Runtime.getRuntime().maxMemory() / heapPerUnit;
        return wanted <= possible
                ? new RowLimit((int) wanted, "valueBytes")
                : new RowLimit((int) possible, "limited by the node's -Xmx");
    }

    String exceeded() {
        return "the row is longer than " + size + " bytes (" + origin + ")";
    }
}
