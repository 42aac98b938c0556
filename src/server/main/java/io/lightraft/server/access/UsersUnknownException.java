package io.lightraft.server.access;

/** A login can't be checked yet, as this node has no data and doesn't know the users. */
public final class UsersUnknownException extends RuntimeException {

    UsersUnknownException() {
        super(
                "this node has no data yet, so only the user " + Users.FIRST
                        + " can log in. Use another node, or wait until this one has joined.",
                null,
                false,
                false);
    }
}
