package io.lightraft.server.access;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.api.Registrar;
import io.lightraft.sql.api.UserLimits;
import io.lightraft.sql.command.Command;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.security.crypto.bcrypt.BCryptPasswordEncoder;
import tools.jackson.databind.json.JsonMapper;

/**
 * Manages the users and their tokens. The cluster stores them in its registry, as {@code user/NAME} and {@code
 * token/ID}. One more user may be defined in {@code lightraft.toml}: the first user, who creates the others.
 * Thread-safe.
 */
public final class Users {

    /** The name of the user that is defined in lightraft.toml. */
    public static final String FIRST = "admin";

    private static final String USER = Command.Register.USER_PREFIX;
    private static final String TOKEN = Command.Register.TOKEN_PREFIX;
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._@-]{1,64}");
    private static final int MIN_PASSWORD = 8;
    static final int BCRYPT_COST = 10;

    /** The longest password. Bcrypt ignores further bytes. */
    private static final int MAX_PASSWORD_BYTES = 72;

    static final int ID_BYTES = 6;
    static final int SECRET_BYTES = 32;

    /** Changes to a user's limits; see {@link UserLimits}. A null component keeps the current value. */
    public record Limits(@Nullable Integer workMs, @Nullable Integer statements) {

        public static final Limits UNCHANGED = new Limits(null, null);

        private Limits withDefaults(@Nullable Limits before) {
            return before == null
                    ? this
                    : new Limits(
                            workMs == null ? before.workMs : workMs,
                            statements == null ? before.statements : statements);
        }

        private static int value(@Nullable Integer limit) {
            return limit == null ? 0 : limit;
        }
    }

    /**
     * What an admin sees of a user.
     *
     * @param tokens when each of the user's tokens expires, by token id
     */
    public record UserDescription(UserRole role, boolean hasPassword, UserLimits limits, Map<String, Instant> tokens) {}

    /**
     * A user as the registry stores it.
     *
     * @param passwordHash the bcrypt hash; null for a user who has only tokens
     * @param limits null if an older release saved the user, which doesn't know limits
     */
    record StoredUser(
            UserRole role,
            @Nullable String passwordHash,
            @Nullable Limits limits) {}

    /** @param hash of the token's secret part, SHA-256 in hexadecimal */
    record StoredToken(String user, String hash, long expiresAtMillis) {}

    /**
     * @param registry the registry that the users and tokens were parsed from
     */
    private record Accounts(
            Map<String, String> registry, Map<String, StoredUser> users, Map<String, StoredToken> tokens) {}

    private final Supplier<Map<String, String>> registry;
    private final BooleanSupplier isBlank;
    private final Registrar registrar;
    private final @Nullable String firstPassword;
    private final BCryptPasswordEncoder bcrypt;
    /** A dummy hash for unknown names, so that they take as long to check as a wrong password. */
    private final String noHash;

    private final SecureRandom random = new SecureRandom();
    private final SessionTokens sessions = new SessionTokens(this, Clock.systemUTC());
    /** How many statements are running, for each user that has limits. */
    private final Map<String, AtomicInteger> running = new ConcurrentHashMap<>();

    private volatile Accounts accounts = new Accounts(Map.of(), Map.of(), Map.of());

    /**
     * Creates the users of a node.
     *
     * @param registry supplies the registry, as a new map after each change
     * @param isBlank whether this node has no data yet, and so no registry
     * @param firstPassword the password of {@link #FIRST}; null if lightraft.toml has none
     */
    public Users(
            Supplier<Map<String, String>> registry,
            BooleanSupplier isBlank,
            Registrar registrar,
            @Nullable String firstPassword) {
        this(registry, isBlank, registrar, firstPassword, BCRYPT_COST);
    }

    /** @param bcryptCost the logarithm of the rounds for new hashes */
    Users(
            Supplier<Map<String, String>> registry,
            BooleanSupplier isBlank,
            Registrar registrar,
            @Nullable String firstPassword,
            int bcryptCost) {
        this.bcrypt = new BCryptPasswordEncoder(bcryptCost);
        this.noHash = "$2a$" + (bcryptCost < 10 ? "0" : "") + bcryptCost + "$" + ".".repeat(53);
        this.registry = registry;
        this.isBlank = isBlank;
        this.registrar = registrar;
        this.firstPassword = firstPassword;
    }

    /** Checks a password against a stored hash. Without a hash it fails, and takes as long. */
    boolean matches(String password, @Nullable String hash) {
        return bcrypt.matches(password, hash == null ? noHash : hash) && hash != null;
    }

    private Accounts accounts() {
        Map<String, String> now = registry.get();
        Accounts last = accounts;
        if (last.registry() != now) {
            Map<String, StoredUser> users = new TreeMap<>();
            Map<String, StoredToken> tokens = new LinkedHashMap<>();
            now.forEach((name, value) -> {
                if (name.startsWith(USER)) {
                    users.put(name.substring(USER.length()), JsonMapper.shared().readValue(value, StoredUser.class));
                } else if (name.startsWith(TOKEN)) {
                    tokens.put(
                            name.substring(TOKEN.length()), JsonMapper.shared().readValue(value, StoredToken.class));
                }
            });
            last = new Accounts(now, users, tokens);
            accounts = last;
        }
        return last;
    }

    /** Whether there is any user, so that clients have to log in. */
    public boolean exist() {
        return firstPassword != null || !accounts().users().isEmpty();
    }

    /** Whether this node has no data yet, and so knows only the first user, even if the cluster has more. */
    boolean areUnknown() {
        return isBlank.getAsBoolean();
    }

    @Nullable
    String firstPassword() {
        return firstPassword;
    }

    /** Describes all users by name, without their secrets. */
    public Map<String, UserDescription> describe() {
        Map<String, UserDescription> users = new TreeMap<>();
        all().forEach((name, user) -> {
            Map<String, Instant> own = new TreeMap<>();
            tokens().forEach((id, token) -> {
                if (token.user().equals(name)) {
                    own.put(id, Instant.ofEpochMilli(token.expiresAtMillis()));
                }
            });
            users.put(
                    name,
                    new UserDescription(
                            user.role(),
                            user.passwordHash() != null,
                            describe(name, user).limits(),
                            own));
        });
        return users;
    }

    User describe(String name, StoredUser stored) {
        Limits limits = Limits.UNCHANGED.withDefaults(stored.limits());
        int workMs = Limits.value(limits.workMs());
        int statements = Limits.value(limits.statements());
        return workMs == 0 && statements == 0
                ? new User(name, stored.role())
                : new User(
                        name,
                        stored.role(),
                        new UserLimits(
                                name,
                                workMs,
                                statements,
                                running.computeIfAbsent(name, newName -> new AtomicInteger())));
    }

    /** All users by name. */
    Map<String, StoredUser> all() {
        return accounts().users();
    }

    /** All tokens by id. */
    Map<String, StoredToken> tokens() {
        return accounts().tokens();
    }

    /** Returns the token with this id, or null if there is none. */
    @Nullable
    StoredToken token(String id) {
        StoredToken token = tokens().get(id);
        return token == null ? sessions.own(id) : token;
    }

    /** The tokens of users who have logged in with a password. */
    public SessionTokens sessionTokens() {
        return sessions;
    }

    /** Returns the user with this name, or null if there is none. */
    @Nullable
    User find(String name) {
        StoredUser user = all().get(name);
        return firstPassword != null && name.equals(FIRST)
                ? new User(FIRST, UserRole.ADMIN)
                : user == null ? null : describe(name, user);
    }

    /**
     * Returns the hash under which a token is stored. For the first user it includes the password, so that a new
     * password invalidates the tokens.
     */
    String hash(String name, String token) {
        return Login.hash(firstPassword != null && name.equals(FIRST) ? token + firstPassword : token);
    }

    public void save(String name, UserRole role, @Nullable String password, Duration timeout) {
        save(name, role, password, Limits.UNCHANGED, timeout);
    }

    /**
     * Creates a user, or changes an existing one.
     *
     * @param password null keeps the current password
     * @throws ReplicaException.Rejected if the change is not valid; nothing was changed
     */
    public void save(String name, UserRole role, @Nullable String password, Limits limits, Duration timeout) {
        if (!NAME.matcher(name).matches()) {
            throw new ReplicaException.Rejected(
                    "invalid user name: use 1 to 64 letters, digits, dots, @, - and _. Nothing was changed.");
        }
        int bytes = password == null ? MIN_PASSWORD : password.getBytes(StandardCharsets.UTF_8).length;
        if (bytes < MIN_PASSWORD || bytes > MAX_PASSWORD_BYTES) {
            throw new ReplicaException.Rejected("a password must have " + MIN_PASSWORD + " to " + MAX_PASSWORD_BYTES
                    + " bytes, but this one has " + bytes + ". Nothing was changed.");
        }
        checkNotFirst(name);
        catchUp(timeout);
        StoredUser before = all().get(name);
        if (role != UserRole.ADMIN) {
            checkAdminStays(name);
        }
        String hash = password != null ? bcrypt.encode(password) : before == null ? null : before.passwordHash();
        registrar.register(
                USER + name,
                JsonMapper.shared()
                        .writeValueAsString(new StoredUser(
                                role, hash, limits.withDefaults(before == null ? null : before.limits()))),
                timeout);
        if (password != null) {
            sessions.end(name, timeout);
        }
    }

    /**
     * Creates a token with which a program logs in as this user.
     *
     * @return the token, to be sent as {@code Authorization: Bearer}; it can't be retrieved later
     */
    public String newToken(String name, Duration life, Duration timeout) {
        checkExists(name);
        String id = random(ID_BYTES);
        String token = id + "." + random(SECRET_BYTES);
        register(
                id,
                new StoredToken(
                        name, hash(name, token), Instant.now().plus(life).toEpochMilli()),
                timeout);
        return token;
    }

    /** Stores a token under this id. A null token removes the stored one. */
    void register(String id, @Nullable StoredToken token, Duration timeout) {
        registrar.register(
                TOKEN + id, token == null ? null : JsonMapper.shared().writeValueAsString(token), timeout);
    }

    String random(int bytes) {
        byte[] chosen = new byte[bytes];
        random.nextBytes(chosen);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(chosen);
    }

    public void removeToken(String name, String id, Duration timeout) {
        StoredToken token = tokens().get(id);
        if (token == null || !token.user().equals(name)) {
            throw new ReplicaException.Rejected(name + " has no token " + id + ". Nothing was changed.");
        }
        register(id, null, timeout);
    }

    /**
     * Waits until this node has applied all earlier changes. Otherwise saving a stale copy of a user would undo them,
     * and could bring back a leaked password.
     */
    private void catchUp(Duration timeout) {
        registrar.register(USER, null, timeout); // changes nothing, but is applied after the earlier changes
    }

    /** Removes a user and all of the user's tokens. */
    public void remove(String name, Duration timeout) {
        catchUp(timeout);
        checkExists(name);
        if (all().size() > 1) {
            checkAdminStays(name);
        }
        for (Map.Entry<String, StoredToken> token : tokens().entrySet()) {
            if (token.getValue().user().equals(name)) {
                register(token.getKey(), null, timeout);
            }
        }
        registrar.register(USER + name, null, timeout);
    }

    private void checkExists(String name) {
        if (!all().containsKey(name)) {
            checkNotFirst(name);
            throw new ReplicaException.Rejected("there is no user " + name + ". Nothing was changed.");
        }
    }

    private void checkNotFirst(String name) {
        if (firstPassword != null && name.equals(FIRST)) {
            throw new ReplicaException.Rejected(
                    FIRST + " is the built-in user, whose password is read from [cluster] adminPasswordFile"
                            + " when a node starts. Nothing was changed; edit that file on every node, or create"
                            + " another user for tokens and limits.");
        }
    }

    /** Refuses a change that would leave no admin. */
    private void checkAdminStays(String without) {
        boolean stays = firstPassword != null
                || all().entrySet().stream()
                        .anyMatch(user -> !user.getKey().equals(without)
                                && user.getValue().role() == UserRole.ADMIN);
        if (!stays) {
            throw new ReplicaException.Rejected(
                    "this change would leave no admin to manage the users. Nothing was changed; create"
                            + " another admin first.");
        }
    }
}
