package io.lightraft.node.transport.stream;

import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;

/**
 * Why a stream ended, or could not be opened.
 *
 * @param status the HTTP status of the peer's answer; 0 if there was no answer
 * @param refused whether the peer said no, and will say so again until its or our configuration changes
 * @param portClosed whether the peer's port refused the connection
 */
public record StreamFailure(String reason, int status, boolean refused, boolean portClosed) {

    static StreamFailure of(String reason) {
        return new StreamFailure(reason, 0, false, false);
    }

    static StreamFailure of(IOException e) {
        if (isConnectionRefused(e)) {
            return new StreamFailure("connection refused", 0, false, true);
        }
        if (e instanceof UnknownHostException) {
            // The message is only the host name if the JVM has cached the failed lookup.
            return of("unknown host: " + String.valueOf(e.getMessage()).replaceFirst(":.*", ""));
        }
        // OkHttp's message for every timeout is "timeout".
        return of(e instanceof SocketTimeoutException ? "timed out" : String.valueOf(e.getMessage()));
    }

    static StreamFailure answered(int status, String text) {
        // Another program may listen on that port, so this may be any text.
        String oneLine = text.strip().replaceAll("\\p{Cntrl}", " ");
        // A peer that was frozen missed our keep-alives, and says so with 408.
        boolean refused = status >= 400 && status < 500 && status != 408;
        return new StreamFailure(status + " " + oneLine, status, refused, false);
    }

    /**
     * Whether the failure is a refused connection. It goes by the exception's class, as the message is localized. The
     * system's connect timeout has the same class, but the client's far shorter timeout comes first.
     */
    public static boolean isConnectionRefused(Throwable e) {
        return e instanceof ConnectException || (e.getCause() != null && isConnectionRefused(e.getCause()));
    }
}
