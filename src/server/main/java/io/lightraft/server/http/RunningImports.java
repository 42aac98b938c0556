package io.lightraft.server.http;

import io.lightraft.load.imports.Importer;
import io.lightraft.server.parameter.Arguments;
import io.lightraft.server.parameter.Parameter;
import io.lightraft.server.parameter.Parameters;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * The imports on this node that their clients have given an id, and {@code POST /db/cancel-import}. Hanging up cancels an
 * import too, but a second later, and the client can't learn whether that was in time. Thread-safe.
 */
final class RunningImports implements ApiHandler.Endpoint {

    static final Parameter<String> ID = Parameter.text("id");
    static final Parameters PARAMETERS = Parameters.of(ID);

    /** @param cancelled whether it is certain that nothing is imported */
    private record Answer(boolean cancelled) {}

    private final Map<String, Registration> byId = new ConcurrentHashMap<>();

    /** An import, from the start of its upload on. */
    final class Registration implements AutoCloseable {
        private @Nullable Importer importer;
        private boolean cancelled;

        /** Notes that the upload is complete. */
        synchronized void continuesWith(Importer next) {
            importer = next;
            if (cancelled) {
                next.cancel();
            }
        }

        private synchronized boolean cancel() {
            cancelled = true;
            return importer == null || importer.cancel();
        }

        @Override
        public void close() {
            byId.values().remove(this);
        }
    }

    /** @param id null for an import that can't be cancelled by a request */
    Registration register(@Nullable String id) {
        Registration registration = new Registration();
        if (id != null && byId.putIfAbsent(id, registration) != null) {
            throw HttpError.badRequest("another import with this id is running. Choose another id.");
        }
        return registration;
    }

    @Override
    public void handle(HttpServletRequest request, Arguments query, HttpServletResponse response) throws IOException {
        Registration running = byId.get(query.getOr(ID, ""));
        response.setContentType("application/json");
        JsonMapper.shared().writeValue(response.getOutputStream(), new Answer(running != null && running.cancel()));
    }
}
