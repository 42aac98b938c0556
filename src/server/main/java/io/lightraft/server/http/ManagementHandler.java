package io.lightraft.server.http;

import jakarta.servlet.Servlet;
import jakarta.servlet.ServletConfig;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.springframework.web.HttpRequestHandler;
import org.springframework.web.context.WebApplicationContext;
import org.springframework.web.servlet.DispatcherServlet;

/** Passes requests on to Spring MVC, which starts later than the node. Requests that come sooner wait for it. */
final class ManagementHandler implements HttpRequestHandler {

    private static final int MAX_WAIT_SECONDS = 60;

    /** Spring MVC's servlet, once it has started. Not typed as such, as an application may lack Spring MVC. */
    private final CompletableFuture<Servlet> spring = new CompletableFuture<>();

    /** Answers {@code /admin} once Spring MVC is disabled; null if nothing does. */
    private volatile @Nullable HttpRequestHandler admin;

    /** Starts the context, which takes seconds. */
    void start(WebApplicationContext context, ServletConfig config) {
        // The actuator looks for the context here.
        config.getServletContext().setAttribute(WebApplicationContext.ROOT_WEB_APPLICATION_CONTEXT_ATTRIBUTE, context);
        DispatcherServlet starting = new DispatcherServlet(context);
        try {
            starting.init(config);
        } catch (ServletException e) {
            throw new IllegalStateException(e);
        }
        spring.complete(starting);
    }

    /** Notes that Spring MVC will never start here, as the embedding application has an actuator of its own. */
    void disable() {
        spring.cancel(false);
    }

    /** Like {@link #disable}, but has a handler answer the paths below {@code /admin}. */
    void serveOnlyAdmin(HttpRequestHandler handler) {
        admin = handler;
        disable();
    }

    /** Closes the context. */
    void stop() {
        spring.thenAccept(Servlet::destroy);
    }

    @Override
    public void handleRequest(HttpServletRequest request, HttpServletResponse response)
            throws ServletException, IOException {
        try {
            spring.get(MAX_WAIT_SECONDS, TimeUnit.SECONDS).service(request, response);
        } catch (CancellationException e) {
            answerWithoutSpring(request, response);
        } catch (TimeoutException | InterruptedException e) {
            response.setHeader("Retry-After", "1");
            response.sendError(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }

    private void answerWithoutSpring(HttpServletRequest request, HttpServletResponse response)
            throws ServletException, IOException {
        HttpRequestHandler handler = admin;
        if (handler != null && request.getServletPath().startsWith("/admin")) {
            handler.handleRequest(request, response);
        } else {
            response.sendError(HttpServletResponse.SC_NOT_FOUND);
        }
    }
}
