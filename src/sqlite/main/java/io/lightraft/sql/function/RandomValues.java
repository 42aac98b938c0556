package io.lightraft.sql.function;

/** The source of {@code random()}, {@code randomblob()} and UUIDs. */
sealed interface RandomValues permits KeyStream, SplitMix64 {

    long nextLong();

    void nextBytes(byte[] bytes);
}
