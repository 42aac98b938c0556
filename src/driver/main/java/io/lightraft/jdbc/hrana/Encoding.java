package io.lightraft.jdbc.hrana;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How the requests of a {@link NetworkStream} are written on one socket. It only encodes and decodes: the stream picks
 * the node, and deals with failures.
 */
sealed interface Encoding permits FrameEncoding, JsonEncoding {

    interface Request<T> {
        T on(Encoding encoding) throws IOException;
    }

    /** See {@link HranaStream#run}. */
    ReplyReader run(List<Step> steps, boolean whole, @Nullable String key, Call call) throws IOException;

    /** Returns a reply with one step, which has the columns of the statement and no rows. */
    ReplyReader describe(String sql, Call call) throws IOException;

    void sendDeferredCommit(Call call) throws IOException;

    /** Has the node roll back an open transaction. No request follows. */
    void end(Call call) throws IOException;

    /** Asks the node whether it can serve. */
    boolean isNodeReady(Call call) throws IOException;

    /** Returns why the node refuses the login, if it does. */
    Optional<IOException> loginRefusal(Call call) throws IOException;
}
