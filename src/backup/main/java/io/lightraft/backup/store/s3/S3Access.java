package io.lightraft.backup.store.s3;

/** What a request does with the store, for error messages. */
enum S3Access {
    READ("read"),
    WRITE("written");

    private final String participle;

    S3Access(String participle) {
        this.participle = participle;
    }

    /** Returns the word that follows "can't be". */
    String participle() {
        return participle;
    }
}
