package io.lightraft.server.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.server.access.Users.UserDescription;
import io.lightraft.sql.api.Registrar;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SessionTokensTests {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final String HERE = "127.0.0.1";

    private final Users users = TestUsers.of("first password");
    private final Login login = new Login(users);

    private String begin(String name) {
        return "Bearer " + users.sessionTokens().begin(name).token();
    }

    @Test
    void aSessionIsItsUserForEightHours() {
        users.save("ann", UserRole.READ, "correct horse", TIMEOUT);
        SessionTokens.LoginSession session = users.sessionTokens().begin("ann");
        assertThat(session.expires())
                .isBetween(
                        Instant.now().plusSeconds(8 * 3600 - 60), Instant.now().plusSeconds(8 * 3600));
        assertThat(login.byHeader("Bearer " + session.token(), HERE)).isEqualTo(new User("ann", UserRole.READ));

        new SessionTokens(users, Clock.fixed(Instant.EPOCH, ZoneOffset.UTC)).begin("ann");
        assertThat(tokensOf("ann")).hasSize(2);
        begin("ann");
        assertThat(tokensOf("ann")).as("without the one that has expired").hasSize(2);
    }

    @Test
    void loggingOutEndsOnlyThatSession() {
        users.save("ann", UserRole.READ, "correct horse", TIMEOUT);
        String other = begin("ann");
        String token = users.sessionTokens().begin("ann").token();
        String ofProgram = users.newToken("ann", Duration.ofDays(1), TIMEOUT);
        assertThat(login.byHeader("Bearer " + token, HERE)).isNotNull();

        users.sessionTokens().revoke(token, TIMEOUT);

        assertThat(login.byHeader("Bearer " + token, HERE)).isNull();
        assertThat(login.byHeader(other, HERE)).isNotNull();
        assertThatThrownBy(() -> users.sessionTokens().revoke(ofProgram, TIMEOUT))
                .hasMessageContaining("not from /admin/login");
    }

    private Map<String, Instant> tokensOf(String name) {
        UserDescription user = users.describe().get(name);
        assertThat(user).isNotNull();
        return user.tokens();
    }

    @Test
    void theFirstUserHasSessionsToo() {
        assertThat(login.byHeader(begin("admin"), HERE)).isEqualTo(new User("admin", UserRole.ADMIN));
    }

    @Test
    void aNewPasswordEndsThem() {
        users.save("ann", UserRole.READ, "correct horse", TIMEOUT);
        String session = begin("ann");
        users.save("ann", UserRole.WRITE, null, TIMEOUT);
        assertThat(login.byHeader(session, HERE)).as("with a new role").isEqualTo(new User("ann", UserRole.WRITE));
        users.save("ann", UserRole.WRITE, "battery staple", TIMEOUT);
        assertThat(login.byHeader(session, HERE)).isNull();
    }

    @Test
    void thatOfTheFirstUserEndsWithThePasswordInItsFile() {
        Map<String, String> registry = new HashMap<>();
        Registrar registrar = (name, value, timeout) -> registry.put(name, String.valueOf(value));
        String session = "Bearer "
                + new Users(() -> Map.copyOf(registry), () -> false, registrar, "first password")
                        .sessionTokens()
                        .begin("admin")
                        .token();
        Users restarted = new Users(() -> Map.copyOf(registry), () -> false, registrar, "first password");
        assertThat(new Login(restarted).byHeader(session, HERE)).isNotNull();
        Users changed = new Users(() -> Map.copyOf(registry), () -> false, registrar, "second password");
        assertThat(new Login(changed).byHeader(session, HERE)).isNull();
    }

    @Test
    void whoLogsInAgainAndAgainFillsNothing() {
        users.save("ann", UserRole.READ, "correct horse", TIMEOUT);
        String program = users.newToken("ann", Duration.ofDays(1), TIMEOUT);
        for (int i = 0; i < SessionTokens.MAX_PER_USER + 20; i++) {
            begin("ann");
        }
        assertThat(tokensOf("ann")).hasSize(SessionTokens.MAX_PER_USER + 1);
        assertThat(login.byHeader("Bearer " + program, HERE))
                .as("a program's token")
                .isNotNull();
    }

    @Test
    void withoutAMajorityThisNodeAloneKnowsASession() {
        Map<String, String> registry = Map.of("user/ann", "{\"role\":\"admin\",\"passwordHash\":null}");
        Users alone = new Users(
                () -> registry,
                () -> false,
                (name, value, timeout) -> {
                    throw new ReplicaException.NoLeader("no quorum");
                },
                null);
        String session = "Bearer " + alone.sessionTokens().begin("ann").token();
        assertThat(new Login(alone).byHeader(session, HERE)).isEqualTo(new User("ann", UserRole.ADMIN));
        assertThat(new Login(alone).byHeader(session + "x", HERE)).isNull();
    }
}
