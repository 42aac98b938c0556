package io.lightraft.server.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.server.access.Login;
import io.lightraft.server.access.TestUsers;
import io.lightraft.server.access.UserRole;
import io.lightraft.server.access.Users;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SessionLoginTests extends ListenerTestSupport {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Users users = TestUsers.of("correct horse");

    private NcClient dial() throws IOException {
        return NcClient.connect(listen(new Login(users)).port());
    }

    @Test
    void nothingRunsBeforeTheLogin() throws IOException {
        for (String first : new String[] {"SELECT 1;", ".tables", "BEGIN;", ".once k CREATE TABLE t(a);"}) {
            try (NcClient client = dial()) {
                client.send(first + "\nCREATE TABLE t(a);\n");
                assertThat(client.readToEnd())
                        .contains("log in with .login NAME PASSWORD, or .login TOKEN first. Nothing was done")
                        .doesNotContain("CREATE", "| 1");
            }
        }
    }

    @Test
    void aNameWithItsPasswordOrATokenOpensTheSession() throws IOException {
        users.save("app", UserRole.WRITE, null, TIMEOUT);
        String token = users.newToken("app", Duration.ofDays(1), TIMEOUT);
        for (String login : new String[] {".login admin correct horse", ".login " + token}) {
            try (NcClient client = dial()) {
                assertThat(client.ask(".login admin wrong")).isEqualTo(error("wrong name, password or token"));
                assertThat(client.ask(login)).isEmpty();
                assertThat(client.ask("SELECT 7 AS a")).contains("| 7 |");
            }
        }
    }

    @Test
    void aPasswordMayBeginOrEndWithWhatOtherCommandsDrop() throws IOException {
        for (String password : new String[] {"password;", "password ", " password", ";;;;;;;;"}) {
            users.save("ann", UserRole.READ, password, TIMEOUT);
            try (NcClient client = dial()) {
                client.send(".login ann " + password + "\r\nSELECT 7 AS a;\n.quit\n");

                assertThat(client.readToEnd()).as(password).contains("| 7 |").doesNotContain("wrong");
            }
        }
    }

    @Test
    void helpLoginAndQuitNeedNoLoginHoweverTheyAreWritten() throws IOException {
        try (NcClient client = dial()) {
            for (String help : new String[] {".help", ".HELP login", ".hel"}) {
                assertThat(client.ask(help)).contains(".login NAME PASSWORD  ");
            }
            assertThat(client.ask(".LOGIN admin correct horse")).isEmpty();
            assertThat(client.ask("SELECT 7 AS a")).contains("| 7 |");
        }
        try (NcClient client = dial()) {
            client.send(".quit\n");

            assertThat(client.readToEnd()).doesNotContain("log in");
        }
    }

    @Test
    void whatIsNoLongerRightEndsItsSession() throws IOException {
        users.save("ann", UserRole.READ, "battery staple", TIMEOUT);
        String token = users.newToken("ann", Duration.ofDays(1), TIMEOUT);
        Runnable removeToken = () -> users.removeToken("ann", token.substring(0, token.indexOf('.')), TIMEOUT);
        Runnable changePassword = () -> users.save("ann", UserRole.READ, "changed since", TIMEOUT);
        Runnable removeUser = () -> users.remove("ann", TIMEOUT);

        assertEnds(".login " + token, removeToken);
        assertEnds(".login ann battery staple", changePassword);
        assertEnds(".login ann changed since", removeUser);
    }

    @ParameterizedTest
    @ValueSource(strings = {"SELECT text FROM note", "PRAGMA changes='after=oldest'", ".schema"})
    void showsNothingToAUserWhoIsRemovedWhileTheStatementWaits(String statement) throws IOException {
        users.save("ann", UserRole.READ, "battery staple", TIMEOUT);
        try (NcClient client = dial()) {
            assertThat(client.ask(".login ann battery staple")).isEmpty();
            node.commitElsewhere("CREATE TABLE note(text CHECK(text = 'secret'))");
            node.commitElsewhere("PRAGMA watch='note'");
            node.commitElsewhere("INSERT INTO note VALUES('secret')");
            node.onReadIndex = () -> {
                node.onReadIndex = () -> {};
                users.remove("ann", TIMEOUT);
            };

            assertThat(client.ask(statement))
                    .contains("the login is no longer valid")
                    .doesNotContain("secret");
        }
    }

    private void assertEnds(String login, Runnable change) throws IOException {
        try (NcClient client = dial()) {
            assertThat(client.ask(login)).isEmpty();
            assertThat(client.ask("SELECT 7 AS a")).contains("| 7 |");
            change.run();
            client.send("SELECT 8 AS a;\n");
            assertThat(client.readToEnd()).contains("log in with").doesNotContain("| 8 |");
        }
    }
}
