package io.lightraft.server.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.server.access.Users.Limits;
import io.lightraft.sql.api.UserLimits;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LoginTests {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final String HERE = "127.0.0.1";

    private final Users users = TestUsers.of("first password");
    private final Login login = new Login(users);

    private static String basic(String name, String password) {
        byte[] both = (name + ":" + password).getBytes(StandardCharsets.UTF_8);
        return "Basic " + Base64.getEncoder().encodeToString(both);
    }

    @Test
    void nobodyHasToLogInWhereThereIsNoUser() {
        Users none = TestUsers.of(null);
        Login open = new Login(none);
        assertThat(open.isNeeded()).isFalse();
        none.save("root", UserRole.ADMIN, "correct horse", TIMEOUT);
        assertThat(open.isNeeded()).isTrue();
        assertThat(login.isNeeded()).as("with a first user").isTrue();
    }

    @Test
    void aNodeWithoutDataCallsNoLoginWrongButThatOfTheFirstUser() {
        Login blank = new Login(new Users(Map::of, () -> true, (name, value, timeout) -> {}, "first password"));
        for (String header : List.of("Bearer 1234.5678", basic("ann", "correct horse"))) {
            assertThatThrownBy(() -> blank.byHeader(header, HERE))
                    .isInstanceOf(UsersUnknownException.class)
                    .hasMessageContaining("this node has no data yet");
        }
        assertThat(blank.byHeader(basic("admin", "first password"), HERE)).isEqualTo(new User("admin", UserRole.ADMIN));
        assertThat(blank.byHeader(basic("admin", "wrong"), HERE)).isNull();
    }

    @Test
    void aPasswordCountsUntilItIsChangedOrItsUserIsGone() {
        users.save("ann", UserRole.READ, "pässword: with colon", TIMEOUT);
        String old = basic("ann", "pässword: with colon");
        assertThat(login.byHeader(old, HERE)).isEqualTo(new User("ann", UserRole.READ));
        assertThat(login.byHeader(basic("ann", "another one"), HERE)).isNull();

        users.save("ann", UserRole.WRITE, null, TIMEOUT);
        assertThat(login.byHeader(old, HERE)).as("with the new role").isEqualTo(new User("ann", UserRole.WRITE));
        users.save("ann", UserRole.WRITE, "changed since", TIMEOUT);
        assertThat(login.byHeader(old, HERE)).isNull();
        users.remove("ann", TIMEOUT);
        assertThat(login.byHeader(basic("ann", "changed since"), HERE)).isNull();
    }

    @Test
    void aUserHasTheLimitsThatWereSetLast() {
        String header = basic("ann", "correct horse");
        users.save("ann", UserRole.READ, "correct horse", new Limits(100, 2), TIMEOUT);
        User before = login.byHeader(header, HERE);
        assertThat(before).extracting(User::limits).isEqualTo(limits(before, 100, 2));

        users.save("ann", UserRole.READ, null, TIMEOUT);
        assertThat(login.byHeader(header, HERE)).isEqualTo(before);
        users.save("ann", UserRole.READ, null, new Limits(null, 3), TIMEOUT);
        assertThat(login.byHeader(header, HERE))
                .extracting(User::limits)
                .as("running statements still count")
                .isEqualTo(limits(before, 100, 3));
        users.save("ann", UserRole.READ, null, new Limits(0, 0), TIMEOUT);
        assertThat(login.byHeader(header, HERE)).isEqualTo(new User("ann", UserRole.READ));
    }

    private static UserLimits limits(User user, int workMs, int statements) {
        return new UserLimits(user.name(), workMs, statements, user.limits().running());
    }

    @Test
    void aTokenIsItsUserUntilItExpiresOrIsRemoved() {
        users.save("app", UserRole.WRITE, null, TIMEOUT);
        String token = users.newToken("app", Duration.ofDays(1), TIMEOUT);
        String expired = users.newToken("app", Duration.ZERO, TIMEOUT);

        assertThat(login.byHeader("bearer " + token, HERE)).isEqualTo(new User("app", UserRole.WRITE));
        assertThat(login.byHeader("Bearer " + expired, HERE)).isNull();
        assertThat(login.byHeader("Bearer " + token + "x", HERE)).isNull();

        users.removeToken("app", token.substring(0, token.indexOf('.')), TIMEOUT);
        assertThat(login.byHeader("bearer " + token, HERE)).isNull();
    }

    @Test
    void theFirstUserStandsInTheConfiguration() {
        assertThat(login.byHeader(basic("admin", "first password"), HERE)).isEqualTo(new User("admin", UserRole.ADMIN));
        assertThat(login.byHeader(basic("admin", "wrong password"), HERE)).isNull();
    }

    @Test
    void whoWantsToChangeTheFirstUserIsToldOfItsFile() {
        for (ThrowingCallable change : List.<ThrowingCallable>of(
                () -> users.save("admin", UserRole.ADMIN, "another password", TIMEOUT),
                () -> users.newToken("admin", Duration.ofDays(1), TIMEOUT),
                () -> users.remove("admin", TIMEOUT))) {
            assertThatThrownBy(change)
                    .isInstanceOf(ReplicaException.Rejected.class)
                    .hasMessageContaining("adminPasswordFile");
        }
        Users others = TestUsers.of(null);
        others.save("admin", UserRole.ADMIN, "correct horse", TIMEOUT);
        assertThat(others.newToken("admin", Duration.ofDays(1), TIMEOUT))
                .as("where no file has one")
                .isNotEmpty();
    }

    @Test
    void whatIsNoCredentialIsRefused() {
        users.save("ann", UserRole.READ, "correct horse", TIMEOUT);
        for (String header :
                new String[] {"", " ", "Basic", "Basic ?", "Basic YQ==", "Bearer", "Digest x", "Bearer ."}) {
            assertThat(login.byHeader(header, "10.0.0." + header.length()))
                    .as(header)
                    .isNull();
        }
    }

    @Test
    void whoGuessesHasToWaitAndOthersDoNot() {
        users.save("ann", UserRole.READ, "correct horse", TIMEOUT);
        users.save("bob", UserRole.READ, "battery staple", TIMEOUT);
        for (int i = 0; i < 5; i++) {
            assertThat(login.byHeader(basic("ann", "guess " + i), "192.0.2.1")).isNull();
        }
        assertThatThrownBy(() -> login.byHeader(basic("ann", "correct horse!"), "192.0.2.1"))
                .isInstanceOf(TooManyLoginsException.class)
                .hasMessageStartingWith("too many wrong passwords or tokens. Try again in ");
        assertThat(login.byHeader(basic("bob", "battery staple"), "192.0.2.1"))
                .as("another user behind the same proxy")
                .isNotNull();
        assertThat(login.byHeader(basic("ann", "correct horse"), HERE))
                .as("the same user elsewhere")
                .isNotNull();
    }

    @Test
    void aProgramWithAnOldPasswordOrTokenLocksNobodyElseOut() {
        users.save("ann", UserRole.READ, "correct horse", TIMEOUT);
        for (int i = 0; i < 20; i++) {
            assertThat(login.byHeader(basic("ann", "old password"), HERE)).isNull();
            assertThat(login.byHeader("Bearer old.token", HERE)).isNull();
        }
        assertThat(login.byHeader(basic("ann", "correct horse"), HERE)).isNotNull();
        users.save("ann", UserRole.READ, "old password", TIMEOUT);
        assertThat(login.byHeader(basic("ann", "old password"), HERE))
                .as("since it is right")
                .isNotNull();
    }

    @Test
    void aTokenIsTakenFromWhereOthersGuess() {
        users.save("app", UserRole.WRITE, null, TIMEOUT);
        String token = users.newToken("app", Duration.ofDays(1), TIMEOUT);
        for (int i = 0; i < 5; i++) {
            assertThat(login.byHeader("Bearer guess." + i, HERE)).isNull();
        }
        assertThatThrownBy(() -> login.byHeader("Bearer guess.again", HERE)).isInstanceOf(TooManyLoginsException.class);
        assertThat(login.byHeader("Bearer " + token, HERE)).isNotNull();
    }

    @Test
    void thereIsAlwaysAnAdminWhoCanManageTheOthers() {
        Users some = TestUsers.of(null);
        assertThatThrownBy(() -> some.save("ann", UserRole.READ, "battery staple", TIMEOUT))
                .isInstanceOf(ReplicaException.Rejected.class)
                .hasMessageContaining("another admin first");
        some.save("root", UserRole.ADMIN, "correct horse", TIMEOUT);
        some.save("ann", UserRole.READ, "battery staple", TIMEOUT);
        assertThatThrownBy(() -> some.remove("root", TIMEOUT)).isInstanceOf(ReplicaException.Rejected.class);
        assertThatThrownBy(() -> some.save("root", UserRole.WRITE, null, TIMEOUT))
                .isInstanceOf(ReplicaException.Rejected.class);
        some.remove("ann", TIMEOUT);
        some.remove("root", TIMEOUT);
        assertThat(some.exist()).isFalse();
    }

    @Test
    @Tag("thorough")
    void anUnknownNameTakesAsLongAsAWrongPassword() {
        users.save("ann", UserRole.READ, "correct horse", TIMEOUT);
        users.save("app", UserRole.READ, null, TIMEOUT);
        Map<String, Long> cpuNanos = new HashMap<>();
        // Try the names in turn and keep the fastest time of each: the first rounds run before JIT compilation.
        for (int round = 0; round < 4; round++) {
            for (String name : List.of("ann", "nobody", "app", Users.FIRST, "")) {
                cpuNanos.merge(name, cpuNanosOfWrongLogin(name), Math::min);
            }
        }
        long known = cpuNanos.get("ann");
        // A login that skipped the hash would take a thousandth of the time.
        assertThat(cpuNanos.values()).allSatisfy(nanos -> assertThat(nanos).isBetween(known / 3, known * 3));
    }

    private long cpuNanosOfWrongLogin(String name) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long start = threads.getCurrentThreadCpuTime();
        assertThat(login.byPassword(name, "wrong password", "address of " + name))
                .isNull();
        return threads.getCurrentThreadCpuTime() - start;
    }

    @Test
    void aNameHasNothingInItThatCouldMeanSomethingElsewhere() {
        for (String name : new String[] {"", "ann\r\nbob", "ann bob", "ann/tokens", "ann:", "änn", "a".repeat(65)}) {
            assertThatThrownBy(() -> users.save(name, UserRole.READ, "correct horse", TIMEOUT))
                    .as(name)
                    .isInstanceOf(ReplicaException.Rejected.class)
                    .hasMessageStartingWith("invalid user name");
        }
    }

    @Tag("timing")
    @Test
    void manyRequestsWithOnePasswordCostOneHash() {
        Users users = TestUsers.of("first password", Users.BCRYPT_COST);
        Login login = new Login(users);
        users.save("ann", UserRole.READ, "correct horse", TIMEOUT);
        users.save("bob", UserRole.READ, "battery staple", TIMEOUT);
        login.byHeader(basic("bob", "battery staple"), HERE); // also warms up the JIT
        long start = System.nanoTime();
        login.byPassword("bob", "battery staple", HERE);
        long oneHash = System.nanoTime() - start;

        start = System.nanoTime();
        boolean all = IntStream.range(0, 100)
                .mapToObj(i -> CompletableFuture.supplyAsync(
                        () -> login.byHeader(basic("ann", "correct horse"), HERE), task -> new Thread(task).start()))
                .toList()
                .stream()
                .allMatch(done -> done.join() != null);
        assertThat(all).isTrue();
        assertThat(System.nanoTime() - start).isLessThan(50 * oneHash);
    }

    /** Password checks are slow on purpose: each takes at least 0.1 s, and they run one at a time. */
    @Test
    void nobodyIsCheckedAnewWhenSomebodyElseChanges() {
        users.save("ann", UserRole.READ, "correct horse", TIMEOUT);
        User ann = login.byHeader(basic("ann", "correct horse"), HERE);
        String token = "Bearer " + users.newToken("ann", TIMEOUT, TIMEOUT);
        User byToken = login.byHeader(token, HERE);
        users.save("bob", UserRole.ADMIN, "another one", TIMEOUT);
        users.newToken("bob", TIMEOUT, TIMEOUT);
        assertThat(ann).isNotNull();
        assertThat(login.byHeader(basic("ann", "correct horse"), HERE)).isSameAs(ann);
        assertThat(login.byHeader(token, HERE)).isSameAs(byToken);
        users.save("ann", UserRole.WRITE, null, TIMEOUT);
        assertThat(login.byHeader(token, HERE))
                .isNotSameAs(byToken)
                .extracting(User::role)
                .isEqualTo(UserRole.WRITE);
    }

    /** A lagging node learns of earlier changes only when its own change is applied. */
    @Test
    void aPasswordThatWasChangedDoesNotComeBackWithARoleThatAnotherNodeGives() {
        Map<String, String> registry = new TreeMap<>();
        List<AtomicReference<Map<String, String>>> seen =
                List.of(new AtomicReference<>(Map.of()), new AtomicReference<>(Map.of()));
        List<Users> nodes = seen.stream()
                .map(own -> new Users(
                        own::get,
                        () -> false,
                        (name, value, timeout) -> {
                            registry.remove(name);
                            if (value != null) {
                                registry.put(name, value);
                            }
                            own.set(Map.copyOf(registry));
                        },
                        "first password"))
                .toList();
        nodes.get(1).save("ann", UserRole.ADMIN, "it has leaked", TIMEOUT);
        nodes.get(0).save("ann", UserRole.ADMIN, "a better one", TIMEOUT);
        nodes.get(1).save("ann", UserRole.READ, null, TIMEOUT);
        Login there = new Login(nodes.get(1));
        assertThat(there.byHeader(basic("ann", "it has leaked"), HERE)).isNull();
        assertThat(there.byHeader(basic("ann", "a better one"), HERE))
                .extracting(User::role)
                .isEqualTo(UserRole.READ);
    }
}
