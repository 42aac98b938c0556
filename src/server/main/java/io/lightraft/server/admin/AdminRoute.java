package io.lightraft.server.admin;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpMethod;

/**
 * A call below {@code /admin}. It is for admins only, except the few that {@code server.http.HttpApi} names.
 *
 * @param path the path below {@code /admin/}; a part in braces is a variable
 * @param onLeader whether other nodes forward the request to the leader
 */
record AdminRoute(HttpMethod method, String path, boolean onLeader, Action action) {

    /** Runs the call, and returns what is written as JSON. */
    interface Action {
        @Nullable
        Object answer(AdminRequest request) throws IOException;
    }

    @Override
    public String toString() {
        return method + " /admin/" + path;
    }
}
