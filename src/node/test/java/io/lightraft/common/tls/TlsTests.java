package io.lightraft.common.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.TestOutput;
import io.lightraft.common.HowTo;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import okhttp3.tls.HeldCertificate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;

@ExtendWith(TestOutput.class)
class TlsTests {

    private static final String SECRET = "0123456789abcdef0123456789abcdef";

    @TempDir
    Path directory;

    private final Authority authority = new Authority();

    /** Connects a client to a server. Both present their certificate and send each other a byte. */
    private static void meet(Tls server, Tls client) throws Exception {
        try (SSLServerSocket listener = (SSLServerSocket)
                server.context().getServerSocketFactory().createServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            listener.setNeedClientAuth(true);
            CompletableFuture<Void> served = CompletableFuture.runAsync(
                    () -> {
                        try (SSLSocket socket = (SSLSocket) listener.accept()) {
                            socket.getOutputStream()
                                    .write(socket.getInputStream().read());
                        } catch (IOException e) {
                            throw new IllegalStateException(e);
                        }
                    },
                    Thread.ofPlatform()::start); // TestOutput captures only threads that the test starts
            try (SSLSocket socket = (SSLSocket)
                    client.context().getSocketFactory().createSocket("127.0.0.1", listener.getLocalPort())) {
                socket.getOutputStream().write(7);
                assertThat(socket.getInputStream().read()).isEqualTo(7);
            } finally {
                served.exceptionally(failure -> null).get(10, TimeUnit.SECONDS);
            }
        }
    }

    private Tls issued(String name, UnaryOperator<HeldCertificate.Builder> changes) throws Exception {
        return Tls.of(authority.issue(directory.resolve(name), changes));
    }

    @Test
    void nodesWithOneSecretTrustEachOther() throws Exception {
        meet(Tls.of(SECRET, HowTo.SERVER), Tls.of(SECRET, HowTo.SERVER));
    }

    @Test
    void aSecretIsTooGoodToBeGuessed() {
        assertThatThrownBy(() -> Tls.of("password", HowTo.SERVER))
                .isInstanceOf(GeneralSecurityException.class)
                .hasMessageContaining("at least 32");
    }

    @Test
    void otherSecretsAndCertificatesAreOfNoUse() throws Exception {
        Tls node = Tls.of(SECRET, HowTo.SERVER);
        Tls certified = issued("node", UnaryOperator.identity());
        for (Tls stranger : new Tls[] {Tls.of(SECRET + "0", HowTo.SERVER), certified}) {
            assertThatThrownBy(() -> meet(node, stranger)).isInstanceOf(IOException.class);
            assertThatThrownBy(() -> meet(stranger, node)).isInstanceOf(IOException.class);
        }
    }

    @Tag("thorough")
    @Test
    void whoHasACertificateOfTheAuthorityIsTrusted() throws Exception {
        meet(issued("one", UnaryOperator.identity()), issued("two", HeldCertificate.Builder::rsa2048));
    }

    @Tag("thorough")
    @Test
    void aKeyOfAnyUsualKindBelongsToItsCertificate() throws Exception {
        Tls node = Tls.of(Authority.selfSigned(directory, "Ed25519"));

        meet(node, node);
    }

    @Test
    void aKeyThatCantBeReadIsNamed() throws Exception {
        TlsFiles files = authority.issue(directory, UnaryOperator.identity());
        for (String encrypted : List.of(
                "-----BEGIN RSA PRIVATE KEY-----\nProc-Type: 4,ENCRYPTED\nDEK-Info: AES-128-CBC,00\n\nAAAA\n"
                        + "-----END RSA PRIVATE KEY-----\n",
                "-----BEGIN ENCRYPTED PRIVATE KEY-----\nAAAA\n-----END ENCRYPTED PRIVATE KEY-----\n")) {
            Files.writeString(Path.of(files.privateKey()), encrypted);

            assertThatThrownBy(() -> Tls.of(files))
                    .isInstanceOf(GeneralSecurityException.class)
                    .hasMessageStartingWith(files.privateKey() + " ")
                    .hasMessageContaining("unencrypted");
        }
    }

    @Test
    void aCertificateOfTomorrowIsToldOfWheneverItIsRead(CapturedOutput log) throws Exception {
        long tomorrow = Instant.now().plus(Duration.ofDays(1)).toEpochMilli();
        String words = "changing/node.crt is not valid before ";
        Path changing = directory.resolve("changing");
        Tls node = issued("changing", builder -> builder.validityInterval(tomorrow, 2 * tomorrow));
        assertThat(log).containsOnlyOnce(words);

        authority.issue(changing, builder -> builder.validityInterval(tomorrow + 1000, 2 * tomorrow));
        touch(changing);
        assertThatThrownBy(() -> meet(node, node)).isInstanceOf(IOException.class);

        assertThat(log.getOut().lines().filter(line -> line.contains(words))).hasSize(2);
    }

    @Test
    void anExpiredCertificateOrOneOfAnotherAuthorityIsNot() throws Exception {
        Tls node = issued("node", UnaryOperator.identity());
        Tls expired = issued("expired", builder -> builder.validityInterval(0, 1000));
        Tls foreign = Tls.of(new Authority().issue(directory.resolve("foreign"), UnaryOperator.identity()));
        for (Tls stranger : new Tls[] {expired, foreign}) {
            assertThatThrownBy(() -> meet(node, stranger)).isInstanceOf(IOException.class);
            assertThatThrownBy(() -> meet(stranger, node)).isInstanceOf(IOException.class);
        }
    }

    @Test
    void aReplacedCertificateCountsFromTheNextConnectionOn() throws Exception {
        Tls node = issued("node", UnaryOperator.identity());
        Path changing = directory.resolve("changing");
        Tls other = issued("changing", builder -> builder.validityInterval(0, 1000));
        assertThatThrownBy(() -> meet(node, other)).isInstanceOf(IOException.class);

        authority.issue(changing, UnaryOperator.identity());
        touch(changing);

        meet(node, other);
    }

    @Test
    void theOldOneStaysWhileOnlyHalfOfTheNewOneIsThere() throws Exception {
        Tls node = issued("node", UnaryOperator.identity());
        Tls other = issued("changing", UnaryOperator.identity());
        TlsFiles next = authority.issue(directory.resolve("next"), UnaryOperator.identity());
        Files.writeString(directory.resolve("changing/node.crt"), Files.readString(Path.of(next.certificate())));
        touch(directory.resolve("changing"));

        assertThatCode(() -> meet(node, other)).doesNotThrowAnyException();
    }

    /** Changes the modification time, since the file system's clock may be too coarse to show a quick change. */
    private static void touch(Path directory) throws IOException {
        Files.setLastModifiedTime(directory.resolve("node.crt"), FileTime.fromMillis(1));
    }
}
