package io.lightraft.server.hrana;

import io.lightraft.server.hrana.request.HranaRequestBody;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/** Runs a request to a stream, and writes its reply. */
interface ReplyWriter {

    /** Creates replies of one kind. */
    interface Kind {

        /**
         * Creates the writer of one reply.
         *
         * @param nextBaton the baton for the stream's next request; null if the client should consider it closed
         */
        ReplyWriter to(HranaRequestBody body, ClientStream stream, @Nullable String nextBaton, JsonGenerator json);
    }

    /** Runs the request, and writes all of the reply but its end. */
    void writeResults() throws IOException;

    /**
     * Writes the end of the reply. Once the client has it, it may use the stream again.
     *
     * @param baseUrl the URL for the client's next requests; null to keep the current one
     */
    void finish(@Nullable String baseUrl);
}
