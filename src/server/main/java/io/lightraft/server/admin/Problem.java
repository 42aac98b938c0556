package io.lightraft.server.admin;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.server.parameter.InvalidParameterException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.apache.coyote.BadRequestException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ProblemDetail;
import org.springframework.web.ErrorResponse;
import org.springframework.web.server.ResponseStatusException;
import tools.jackson.databind.json.JsonMapper;

/** Answers failures with problem details (RFC 9457). The first sentence of the detail says what happened. */
final class Problem {

    private static final Logger log = LoggerFactory.getLogger(Problem.class);

    @JsonInclude(JsonInclude.Include.NON_NULL)
    private record Body(
            @Nullable String detail,
            String instance,
            int status,
            @Nullable String title) {}

    /** The leader's answer to a forwarded request that has failed there. The client gets it unchanged. */
    static final class OfLeader extends RuntimeException {

        private final int status;
        private final String contentType;
        private final byte[] body;

        OfLeader(int status, String contentType, byte[] body) {
            super("the leader has answered " + status, null, false, false);
            this.status = status;
            this.contentType = contentType;
            this.body = body;
        }
    }

    private Problem() {}

    static ResponseStatusException badRequest(String detail) {
        return new ResponseStatusException(HttpStatus.BAD_REQUEST, detail);
    }

    static void reply(Throwable failure, HttpServletRequest request, HttpServletResponse response) throws IOException {
        if (failure instanceof OfLeader answer) {
            response.setStatus(answer.status);
            response.setContentType(answer.contentType);
            response.getOutputStream().write(answer.body);
            return;
        }
        ProblemDetail problem = of(failure);
        if (problem.getStatus() == 500) {
            log.error("an admin request failed unexpectedly", failure);
        }
        Body body = new Body(problem.getDetail(), request.getRequestURI(), problem.getStatus(), problem.getTitle());
        response.setStatus(problem.getStatus());
        response.setContentType(MediaType.APPLICATION_PROBLEM_JSON_VALUE);
        response.getOutputStream().write(JsonMapper.shared().writeValueAsBytes(body));
    }

    private static ProblemDetail of(Throwable failure) {
        String detail = String.valueOf(failure.getMessage());
        HttpStatus status = HttpStatus.INTERNAL_SERVER_ERROR;
        if (failure instanceof ErrorResponse known) {
            return known.getBody();
        } else if (failure instanceof BadRequestException) { // thrown by Tomcat while it reads a body
            status = HttpStatus.BAD_REQUEST;
            detail = "the body is not valid HTTP, or ends too early: " + detail;
        } else if (failure instanceof InvalidParameterException) {
            status = HttpStatus.BAD_REQUEST;
        } else if (failure instanceof ReplicaException.Rejected) {
            status = HttpStatus.UNPROCESSABLE_CONTENT;
        } else if (failure instanceof ReplicaException.Busy) {
            status = HttpStatus.CONFLICT;
        } else if (failure instanceof ReplicaException.OutcomeUnknown) {
            status = HttpStatus.GATEWAY_TIMEOUT;
        } else if (failure instanceof ReplicaException) {
            status = HttpStatus.SERVICE_UNAVAILABLE;
        }
        return ProblemDetail.forStatusAndDetail(status, detail);
    }
}
