package io.lightraft.server.access;

import io.lightraft.server.access.Users.StoredToken;
import io.lightraft.server.access.Users.StoredUser;
import io.lightraft.sql.command.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the logins of clients: a name with a password, or a token. Thread-safe. */
public final class Login {

    private static final Logger log = LoggerFactory.getLogger(Login.class);
    private static final int MAX_REMEMBERED = 10_000;

    /**
     * The cached result of a login. It is valid as long as the stored user and token stay the same.
     *
     * @param name the name of the user that was looked up; empty for none
     * @param stored that user at the time of the check; null if there was none
     * @param tokenId the token's id; empty for a login by password
     * @param token that token at the time of the check; null if there was none
     * @param user who logged in; null if the login was wrong. Wrong logins are cached, too: a program that repeats one
     *     isn't guessing, and must not lock out others at its address
     */
    private record Verdict(
            String name,
            @Nullable StoredUser stored,
            String tokenId,
            @Nullable StoredToken token,
            @Nullable User user) {}

    private final Users users;

    private final LoginThrottle guesses = new LoginThrottle();
    /** The results of earlier checks, by a quick hash of the login: bcrypt takes 0.1 s on purpose. */
    private final Map<String, Verdict> remembered = new ConcurrentHashMap<>();

    public Login(Users users) {
        this.users = users;
    }

    /** Returns the value of the {@code Authorization} header with which a user logs in by password. */
    public static String basicHeader(String name, String password) {
        return "Basic " + Base64.getEncoder().encodeToString((name + ":" + password).getBytes(StandardCharsets.UTF_8));
    }

    /** Whether clients have to log in. */
    public boolean isNeeded() {
        return users.exist();
    }

    /**
     * Checks the login in an {@code Authorization} header.
     *
     * @return the user; null if the login is wrong, or is neither Basic nor Bearer
     * @throws TooManyLoginsException if the login was refused because of earlier failures
     * @throws UsersUnknownException if this node doesn't know the users yet
     */
    public @Nullable User byHeader(String authorization, String address) {
        String key = hash(authorization);
        Verdict known = remembered(key);
        int space = authorization.indexOf(' ');
        String credentials = authorization.substring(space + 1).strip();
        if (known != null) {
            return known.user();
        } else if (authorization.regionMatches(true, 0, "Bearer ", 0, space + 1)) {
            return remember(key, byToken(credentials, address));
        } else if (authorization.regionMatches(true, 0, "Basic ", 0, space + 1)) {
            return byBasic(key, credentials, address);
        }
        return null;
    }

    /** Checks a Basic login. When many requests bring the same one at once, one checks it and the others wait. */
    private synchronized @Nullable User byBasic(String key, String credentials, String address) {
        Verdict known = remembered(key);
        if (known != null) {
            return known.user();
        }
        try {
            String both = new String(Base64.getDecoder().decode(credentials), StandardCharsets.UTF_8);
            int colon = both.indexOf(':');
            if (colon < 0) {
                return null;
            }
            String name = both.substring(0, colon);
            StoredUser stored = users.all().get(name);
            User user = byPassword(name, both.substring(colon + 1), address);
            return remember(key, new Verdict(name, stored, "", null, user));
        } catch (IllegalArgumentException e) {
            return null; // not Base64
        }
    }

    private @Nullable Verdict remembered(String key) {
        Verdict before = remembered.get(key);
        return before != null
                        && Objects.equals(before.stored(), users.all().get(before.name()))
                        && Objects.equals(before.token(), users.token(before.tokenId()))
                        && (before.token() == null
                                || before.user() == null
                                || System.currentTimeMillis() < before.token().expiresAtMillis())
                ? before
                : null;
    }

    private @Nullable User remember(String key, Verdict verdict) {
        if (remembered.size() >= MAX_REMEMBERED) {
            remembered.clear();
        }
        remembered.put(key, verdict);
        return verdict.user();
    }

    /**
     * Checks a name and a password. Only one check runs at a time, as each keeps a core busy for a while.
     *
     * @return the user; null if the name or the password is wrong
     * @throws TooManyLoginsException if the login was refused unchecked, because of earlier failures
     */
    @Nullable
    synchronized User byPassword(String name, String password, String address) {
        guesses.check(address, name);
        StoredUser user = users.all().get(name);
        String first = users.firstPassword();
        if (first != null && name.equals(Users.FIRST) && isSame(first, password)) {
            return new User(name, UserRole.ADMIN);
        }
        boolean right = users.matches(password, user == null ? null : user.passwordHash());
        if (!right) {
            failed(name, address);
        }
        return right && user != null ? users.describe(name, user) : null;
    }

    private Verdict byToken(String credentials, String address) {
        int dot = credentials.indexOf('.');
        String id = dot < 0 ? "" : credentials.substring(0, dot);
        StoredToken token = users.token(id);
        StoredUser stored = token == null ? null : users.all().get(token.user());
        if (token != null
                && isSame(token.hash(), users.hash(token.user(), credentials))
                && System.currentTimeMillis() < token.expiresAtMillis()) {
            return new Verdict(token.user(), stored, id, token, users.find(token.user()));
        }
        guesses.check(address, ""); // only now, as a correct token can't be a guess
        failed("", address);
        return new Verdict("", null, id, token, null);
    }

    private void failed(String name, String address) {
        if (users.areUnknown() && !name.equals(Users.FIRST)) {
            throw new UsersUnknownException();
        }
        log.warn(
                "Wrong credentials{} from {}",
                name.isEmpty() ? "" : " for " + name.replaceAll("[^\\w.@-]", "?"),
                address);
        guesses.failed(address, name);
    }

    /** Hashes a token. SHA-256 is enough, as a token is random and long. */
    static String hash(String token) {
        return Sha256.hex(token);
    }

    private static boolean isSame(String one, String other) {
        return MessageDigest.isEqual(one.getBytes(StandardCharsets.UTF_8), other.getBytes(StandardCharsets.UTF_8));
    }
}
