package io.lightraft.load.source;

/** Ends the translation of an expression that would mean something else in SQLite. */
final class Untranslatable extends RuntimeException {

    Untranslatable() {
        super(null, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
    }

    static void require(boolean condition) {
        if (!condition) {
            throw new Untranslatable();
        }
    }
}
