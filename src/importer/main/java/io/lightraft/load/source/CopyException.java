package io.lightraft.load.source;

import java.sql.SQLException;

/** A reason not to import a database, in words for the user. */
final class CopyException extends SQLException {

    CopyException(String message) {
        super(message);
    }
}
