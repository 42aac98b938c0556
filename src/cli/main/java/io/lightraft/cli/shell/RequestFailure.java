package io.lightraft.cli.shell;

/** Why a request has no answer, or only a part of one. Unlike an IOException, it never comes from the shell's output. */
final class RequestFailure extends Exception {

    enum Kind {
        /** Nothing was sent, and the node seems to be gone. */
        UNREACHABLE,
        /** The node did nothing, and the session is as it was. */
        REFUSED,
        /** The request may have run. */
        LOST
    }

    private final Kind kind;

    RequestFailure(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    Kind kind() {
        return kind;
    }
}
