package io.lightraft.common;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.AbstractList;
import java.util.Collections;
import java.util.function.IntFunction;

/** Reads many byte arrays as one stream. */
public final class Pieces {

    private Pieces() {}

    /** Asks for each piece only when the stream reaches it, so the stream's memory doesn't grow with their count. */
    public static InputStream join(int count, IntFunction<byte[]> piece) {
        return joinStreams(count, number -> new ByteArrayInputStream(piece.apply(number)));
    }

    /** Like {@link #join}, for pieces that are streams. */
    public static InputStream joinStreams(int count, IntFunction<InputStream> piece) {
        return new SequenceInputStream(Collections.enumeration(new AbstractList<InputStream>() {
            @Override
            public InputStream get(int number) {
                return piece.apply(number);
            }

            @Override
            public int size() {
                return count;
            }
        }));
    }
}
