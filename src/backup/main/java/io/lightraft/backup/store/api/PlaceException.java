package io.lightraft.backup.store.api;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A place can't be used, or an operation on it failed. The message says what the user can do. */
public final class PlaceException extends IOException {

    private final boolean temporary;
    private boolean otherKey;

    private PlaceException(String message, boolean temporary, @Nullable Throwable cause) {
        super(message, cause);
        this.temporary = temporary;
    }

    /** A failure that stays until somebody changes something. */
    public static PlaceException permanent(String message, @Nullable Throwable cause) {
        return new PlaceException(message, false, cause);
    }

    /** A file that was written with another key, or with a key where none is set, or the reverse. */
    public static PlaceException otherKey(String message) {
        PlaceException failure = permanent(message, null);
        failure.otherKey = true;
        return failure;
    }

    public static boolean isOtherKey(IOException failure) {
        return failure instanceof PlaceException place && place.otherKey;
    }

    /** A failure that may be gone at the next try, as when a store is overloaded or can't be reached. */
    public static PlaceException temporary(String message, @Nullable Throwable cause) {
        return new PlaceException(message, true, cause);
    }

    /** The failure of calls that were in progress when the place was closed, or were made later. */
    public static PlaceException closed(String place) {
        return new PlaceException("the backup location " + place + " is closed", false, null);
    }

    /** Whether the same call may succeed later without anybody changing anything. */
    public boolean isTemporary() {
        return temporary;
    }

    /** Rethrows the failure if it is temporary. Call this before skipping a file that can't be read. */
    public static void throwIfTemporary(IOException failure) throws PlaceException {
        if (failure instanceof PlaceException place && place.temporary) {
            throw place;
        }
    }
}
