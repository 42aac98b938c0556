package io.lightraft.server.access;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.server.access.Users.StoredToken;
import io.lightraft.server.access.Users.StoredUser;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Issues tokens that are valid for eight hours to users who log in with a password, so that the console needn't keep
 * the password. Tokens are replicated, as nodes forward requests to each other. Without a majority a token stays on
 * this node, so that an operator can still log in. Thread-safe.
 */
public final class SessionTokens {

    static final Duration LIFETIME = Duration.ofHours(8);
    /** The prefix of the ids of these tokens, which distinguishes them from the tokens of programs. */
    static final String PREFIX = "console-";

    static final int MAX_PER_USER = 50;
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /**
     * A new token and when it expires.
     *
     * @param token to be sent as {@code Authorization: Bearer}
     */
    public record LoginSession(String token, Instant expires) {}

    /**
     * A token that only this node knows.
     *
     * @param user the user when the token was issued; a change of the password or role makes the token invalid
     */
    private record LocalToken(StoredToken token, @Nullable StoredUser user) {}

    private final Users users;
    private final Clock clock;
    private final Map<String, LocalToken> own = new ConcurrentHashMap<>();

    SessionTokens(Users users, Clock clock) {
        this.users = users;
        this.clock = clock;
    }

    /** Issues a token for the user with this name, who has already logged in. */
    public LoginSession begin(String name) {
        Instant expires = clock.instant().plus(LIFETIME);
        String id = PREFIX + users.random(Users.ID_BYTES);
        String token = id + "." + users.random(Users.SECRET_BYTES);
        StoredToken stored = new StoredToken(name, users.hash(name, token), expires.toEpochMilli());
        own.values().removeIf(before -> before.token().expiresAtMillis() <= clock.millis());
        try {
            users.register(id, stored, TIMEOUT);
            surplus(name).forEach(old -> users.register(old, null, TIMEOUT));
        } catch (ReplicaException e) {
            if (own.size() < MAX_PER_USER * MAX_PER_USER) {
                own.put(id, new LocalToken(stored, users.all().get(name)));
            }
        }
        return new LoginSession(token, expires);
    }

    /**
     * Revokes a token that {@link #begin} has issued, and with which its user has just logged in.
     *
     * @throws ReplicaException if the token may still be valid
     */
    public void revoke(String token, Duration timeout) {
        if (!token.startsWith(PREFIX)) {
            throw new ReplicaException.Rejected(
                    "this token is not from /admin/login. Nothing was changed; remove it with"
                            + " DELETE /admin/users/NAME/tokens/ID.");
        }
        String id = token.substring(0, token.indexOf('.'));
        boolean isOnlyHere = own.remove(id) != null && !users.tokens().containsKey(id);
        try {
            users.register(
                    id, null, isOnlyHere ? TIMEOUT : timeout); // storing it may have timed out, and still succeed
        } catch (ReplicaException e) {
            if (!isOnlyHere) {
                throw e;
            }
        }
    }

    /** Removes all tokens of a user whose password has changed. */
    void end(String name, Duration timeout) {
        newestFirst(name).forEach(session -> users.register(session.getKey(), null, timeout));
    }

    /** Returns the ids of the user's tokens that can be removed: expired ones, and the oldest if there are too many. */
    private List<String> surplus(String name) {
        List<Map.Entry<String, StoredToken>> sessions = newestFirst(name);
        return sessions.stream()
                .filter(session -> sessions.indexOf(session) >= MAX_PER_USER
                        || session.getValue().expiresAtMillis() <= clock.millis())
                .map(Map.Entry::getKey)
                .toList();
    }

    private List<Map.Entry<String, StoredToken>> newestFirst(String name) {
        Comparator<Map.Entry<String, StoredToken>> byEnd =
                Comparator.comparingLong(session -> session.getValue().expiresAtMillis());
        return users.tokens().entrySet().stream()
                .filter(token -> token.getKey().startsWith(PREFIX)
                        && token.getValue().user().equals(name))
                .sorted(byEnd.reversed())
                .toList();
    }

    /** Returns the token with this id among those that only this node knows, or null if there is none. */
    @Nullable
    StoredToken own(String id) {
        LocalToken session = own.get(id);
        return session != null
                        && Objects.equals(
                                session.user(), users.all().get(session.token().user()))
                ? session.token()
                : null;
    }
}
