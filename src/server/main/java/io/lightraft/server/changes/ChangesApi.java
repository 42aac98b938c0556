package io.lightraft.server.changes;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.server.ClientWatch;
import io.lightraft.server.access.Credentials;
import io.lightraft.server.access.Login;
import io.lightraft.server.access.Route;
import io.lightraft.server.access.TooManyLoginsException;
import io.lightraft.server.access.User;
import io.lightraft.server.access.UserRole;
import io.lightraft.server.access.UsersUnknownException;
import io.lightraft.server.parameter.InvalidParameterException;
import io.lightraft.server.parameter.Parameter;
import io.lightraft.server.parameter.Parameters;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.command.ErrorCode;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.feed.read.ChangeFeed;
import io.lightraft.sql.feed.read.FeedClient;
import io.lightraft.sql.feed.read.FeedException;
import io.lightraft.sql.feed.read.FeedQuery;
import io.lightraft.sql.feed.read.FeedReader;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;

/**
 * Answers {@code GET /db/changes}: checks the request, runs its {@link ChangeStream}, and reports why that ended.
 */
public final class ChangesApi {

    private static final Duration HEARTBEAT = Duration.ofSeconds(10);
    private static final Duration DEFAULT_STALL_TIME = Duration.ofSeconds(30);

    private static final Parameter<String> TOKEN = Parameter.text(Credentials.TOKEN_PARAMETER);

    /** {@link FeedQuery} gives them their meaning, as the driver sends the same ones in a PRAGMA. */
    public static final Parameters PARAMETERS = Parameters.of(
            Parameter.text("after"),
            Parameter.text("tables"),
            Parameter.count("limit"),
            Parameter.duration("wait"),
            Parameter.text("consumer"),
            Parameter.text("holder"),
            Parameter.flag("release"),
            TOKEN);

    /** The client's login is no longer valid. */
    private static final class LoggedOutException extends RuntimeException {
        LoggedOutException() {
            super("the login is no longer valid. Log in again.", null, false, false);
        }
    }

    private final ChangeFeed feed;
    private final Login login;
    private final ClientWatch clients;
    private final Duration stallTime;

    /** @param stallTime how long a consumer has to store a position after it was sent changes */
    ChangesApi(ChangeFeed feed, Login login, ClientWatch clients, Duration stallTime) {
        this.feed = feed;
        this.login = login;
        this.clients = clients;
        this.stallTime = stallTime;
    }

    public ChangesApi(ChangeFeed feed, Login login, ClientWatch clients) {
        this(feed, login, clients, DEFAULT_STALL_TIME);
    }

    public Route route() {
        return new Route(Credentials.FEED_PATH, UserRole.READ, this::handle);
    }

    private void handle(HttpServletRequest request, HttpServletResponse response) throws IOException {
        if (!request.getMethod().equals("GET")) {
            response.setStatus(HttpServletResponse.SC_METHOD_NOT_ALLOWED);
            return;
        }
        String accept = Objects.requireNonNullElse(request.getHeader("Accept"), "");
        EventWriter out =
                new EventWriter(response, accept.toLowerCase(Locale.ROOT).contains("text/event-stream"));
        try (FeedClient client = feed.newClient()) {
            answer(request, client, out);
        } catch (FeedException e) {
            int status = switch (e.reason()) {
                case INVALID -> HttpServletResponse.SC_BAD_REQUEST;
                case GONE -> HttpServletResponse.SC_GONE;
                case FORBIDDEN -> HttpServletResponse.SC_FORBIDDEN;
                case CANCELLED -> HttpServletResponse.SC_SERVICE_UNAVAILABLE;
            };
            out.fail(status, ErrorCode.nameOf(e.code()), String.valueOf(e.getMessage()));
        } catch (LoggedOutException e) {
            out.fail(HttpServletResponse.SC_UNAUTHORIZED, "UNAUTHORIZED", String.valueOf(e.getMessage()));
        } catch (ReplicaException | UsersUnknownException e) {
            int code = e instanceof ReplicaException known ? ErrorCode.of(known) : SqlErrors.NOT_DONE;
            out.fail(
                    HttpServletResponse.SC_SERVICE_UNAVAILABLE, ErrorCode.nameOf(code), String.valueOf(e.getMessage()));
        }
    }

    private void answer(HttpServletRequest request, FeedClient client, EventWriter out) throws IOException {
        FeedQuery given = queryOf(request);
        String resumed = request.getHeader("Last-Event-ID");
        FeedQuery query = resumed == null || resumed.isEmpty() ? given : given.withAfter(resumed);
        checkLogin(request, query);
        if (query.release()) {
            out.write(feed.release(client, query));
            return;
        }
        clients.checkCapacity();
        Duration wait = Objects.requireNonNullElse(query.waitTime(), HEARTBEAT);
        try (FeedReader reader = feed.open(client, query, !wait.isZero(), ReadOptions.DEFAULT.timeout())) {
            Runnable answered = clients.watch(request, reader::cancel);
            try {
                new ChangeStream(reader, query, wait, stallTime, out, () -> checkLogin(request, query)).run();
            } finally {
                answered.run();
            }
        }
    }

    private static FeedQuery queryOf(HttpServletRequest request) {
        try {
            return FeedQuery.parse(PARAMETERS.read(request).encodedWithout(TOKEN));
        } catch (InvalidParameterException e) {
            throw new FeedException(FeedException.Reason.INVALID, e.text());
        }
    }

    /** Checks the login again: a stream can outlive its user, its token or its role. */
    private void checkLogin(HttpServletRequest request, FeedQuery query) {
        if (!login.isNeeded()) {
            return;
        }
        User user = currentUser(request);
        if (!user.role().includes(UserRole.READ)) {
            throw new FeedException(
                    FeedException.Reason.FORBIDDEN,
                    user.name() + " no longer has the role read, which is required to read changes.");
        }
        ChangeFeed.checkRole(query, user.mayWrite());
    }

    private User currentUser(HttpServletRequest request) {
        String header = Credentials.authorization(request);
        try {
            User user = header == null ? null : login.byHeader(header, request.getRemoteAddr());
            if (user == null) {
                throw new LoggedOutException();
            }
            return user;
        } catch (TooManyLoginsException e) {
            throw new LoggedOutException();
        }
    }
}
