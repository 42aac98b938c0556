package io.lightraft.server.admin;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lightraft.server.parameter.Arguments;
import io.lightraft.server.parameter.Parameter;
import io.lightraft.server.parameter.Parameters;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.server.ResponseStatusException;

/** Where an {@link AdminRequest} comes from, which decides how its body and its timeout are read. */
sealed interface Origin {

    byte[] body();

    Duration timeoutOr(Duration otherwise);

    /** Returns how often the request was forwarded. */
    int hops();

    /** The application's own code, its actuator endpoint, or with hops above 0 another of its instances. */
    record Direct(String json, Duration timeout, int hops) implements Origin {

        @Override
        public byte[] body() {
            return json.getBytes(UTF_8);
        }

        @Override
        public Duration timeoutOr(Duration otherwise) {
            return timeout;
        }
    }

    /** The http port. */
    final class Http implements Origin {

        /** The header that counts how often a request was forwarded. */
        static final String HOPS_HEADER = "Lightraft-Forwarded";

        private static final Parameter<Duration> TIMEOUT = Parameter.duration("timeout");

        /** The parameters of every call. */
        static final Parameters PARAMETERS = Parameters.of(TIMEOUT);

        private static final int MAX_BODY_BYTES = 64 << 10;

        private final HttpServletRequest request;
        private final Arguments arguments;
        private byte @Nullable [] body;

        Http(HttpServletRequest request) {
            this.request = request;
            arguments = PARAMETERS.read(request);
        }

        HttpServletRequest request() {
            return request;
        }

        @Override
        public byte[] body() {
            if (body == null) {
                try {
                    body = request.getInputStream().readNBytes(MAX_BODY_BYTES + 1);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
            if (body.length > MAX_BODY_BYTES) {
                throw new ResponseStatusException(HttpStatus.CONTENT_TOO_LARGE, "the body is longer than 64 KB.");
            }
            return body;
        }

        @Override
        public Duration timeoutOr(Duration otherwise) {
            return arguments.getOr(TIMEOUT, otherwise);
        }

        @Override
        public int hops() {
            try {
                return Math.max(0, request.getIntHeader(HOPS_HEADER));
            } catch (NumberFormatException e) {
                throw Problem.badRequest("the header " + HOPS_HEADER + " must be a number. Only nodes need to set it.");
            }
        }
    }
}
