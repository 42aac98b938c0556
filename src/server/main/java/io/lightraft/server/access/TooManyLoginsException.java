package io.lightraft.server.access;

/** A login was refused unchecked, as too many wrong ones came before. */
public final class TooManyLoginsException extends RuntimeException {

    private final int seconds;

    TooManyLoginsException(int seconds) {
        super("too many wrong passwords or tokens. Try again in " + seconds + " s.", null, false, false);
        this.seconds = seconds;
    }

    /** The seconds until the next login is checked. */
    public int seconds() {
        return seconds;
    }
}
