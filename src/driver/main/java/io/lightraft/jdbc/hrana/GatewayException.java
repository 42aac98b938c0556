package io.lightraft.jdbc.hrana;

import java.io.IOException;

/** A proxy has answered that it got no response from its node. The node may still have run the request. */
final class GatewayException extends IOException {

    GatewayException(String message) {
        super(message);
    }
}
