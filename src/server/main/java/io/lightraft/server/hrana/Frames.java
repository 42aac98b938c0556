package io.lightraft.server.hrana;

import io.lightraft.sql.transaction.protocol.TransactionStatus;

/** The constants of the driver's binary protocol, which docs/driver-protocol.md describes. The driver has the same. */
final class Frames {

    static final String PATH = "/v3/frames";

    /** The value of the Upgrade header. An incompatible change needs a new name. */
    static final String PROTOCOL = "lightraft/1";

    // Requests
    static final byte OPEN = 'O';
    static final byte RUN = 'Q';
    static final byte DESCRIBE = 'D';
    static final byte PING = 'P';
    static final byte END_TRANSACTION = 'T';

    // The conditions of steps
    static final byte ALWAYS = 0;
    static final byte AFTER_SUCCESS = 1;
    static final byte AFTER_FAILURE = 2;

    // The parts of a reply
    static final byte COLUMNS = 'C';
    static final byte ROW = 'R';
    static final byte DONE = 'K';
    static final byte FAILED = 'F';
    static final byte END = 'Z';
    static final byte REFUSED = 'E';
    static final byte GO_AWAY = 'G';

    /** The whole reply to a request without statements. */
    static final byte CONFIRMATION = 'Y';

    /** The reply to an {@link #OPEN} that names the client's features. */
    static final byte WELCOME = 'W';

    /** Sent by both sides, between requests and between the parts of a reply. It gets no answer. */
    static final byte HEARTBEAT = 'H';

    // The types of values
    static final byte NULL = 0;
    static final byte INTEGER = 1;
    static final byte REAL = 2;
    static final byte TEXT = 3;
    static final byte BLOB = 4;

    private Frames() {}

    /** Returns a transaction's state as a reply has it, in frames and over HTTP. */
    static byte codeOf(TransactionStatus status) {
        return switch (status) {
            case NONE -> 0;
            case READING -> 'R';
            case WRITING -> 'W';
            case LOCKED -> 'L';
            case FAILED -> 'F';
        };
    }
}
