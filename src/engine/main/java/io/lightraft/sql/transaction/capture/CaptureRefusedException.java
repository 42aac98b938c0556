package io.lightraft.sql.transaction.capture;

import io.lightraft.sql.transaction.report.FallbackCause;

/** A write can't be logged as rows. It may have begun to run, so whoever catches this must undo it. */
public final class CaptureRefusedException extends Exception {

    private final FallbackCause why;

    public CaptureRefusedException(FallbackCause why) {
        super(why.explanation(), null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
        this.why = why;
    }

    public FallbackCause why() {
        return why;
    }
}
