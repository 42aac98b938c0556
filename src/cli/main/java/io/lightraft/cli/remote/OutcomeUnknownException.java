package io.lightraft.cli.remote;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A command's write may or may not have been applied. */
public final class OutcomeUnknownException extends IOException {

    OutcomeUnknownException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** Returns the exception for a status 200 that doesn't come with a node's answer, such as a proxy's own page. */
    static OutcomeUnknownException ofForeignResponse(@Nullable Throwable cause) {
        return new OutcomeUnknownException(
                "outcome unknown: the response is incomplete, or not from a Lightraft node. Check the URL, and whether"
                        + " the data has arrived.",
                cause);
    }
}
