package io.lightraft.cli.remote;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A command's write may or may not have been applied. */
public final class OutcomeUnknownException extends IOException {

    OutcomeUnknownException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
