package io.lightraft.sql.function;

/**
 * The generator for a weak seed, whose output is the same on every node and in every release: Steele, Lea and Flood, "Fast
 * splittable pseudorandom number generators" (2014). java.util.SplittableRandom gives the same numbers today, but
 * doesn't guarantee it.
 */
final class SplitMix64 implements RandomValues {

    /** 2^64 divided by the golden ratio, an odd number. */
    static final long GAMMA = 0x9E3779B97F4A7C15L;

    private long state;

    SplitMix64(long seed) {
        state = seed;
    }

    @Override
    public long nextLong() {
        state += GAMMA;
        return mix(state);
    }

    /** Fills an array with random bytes, eight from each number, lowest byte first. */
    @Override
    public void nextBytes(byte[] bytes) {
        long number = 0;
        for (int i = 0; i < bytes.length; i++) {
            number = i % Long.BYTES == 0 ? nextLong() : number >>> Byte.SIZE;
            bytes[i] = (byte) number;
        }
    }

    /** Scrambles a number, so that a small change in the input affects all bits of the output. */
    static long mix(long number) {
        long mixed = (number ^ number >>> 30) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ mixed >>> 27) * 0x94D049BB133111EBL;
        return mixed ^ mixed >>> 31;
    }
}
