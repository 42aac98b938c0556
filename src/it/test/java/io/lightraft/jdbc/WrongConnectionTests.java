package io.lightraft.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.lightraft.common.tls.Authority;
import io.lightraft.common.tls.TlsFiles;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLInvalidAuthorizationSpecException;
import java.util.Properties;
import java.util.function.UnaryOperator;
import okhttp3.tls.HandshakeCertificates;
import okhttp3.tls.HeldCertificate;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** If the login, the certificate or the port is wrong, the error says what to change in the URL. */
class WrongConnectionTests {

    @TempDir
    static Path directory;

    private static OneNode node;
    private static TlsFiles files;

    @BeforeAll
    static void start() throws Exception {
        files = new Authority().issue(directory.resolve("tls"), UnaryOperator.identity());
        Path password = Files.writeString(directory.resolve("admin.password"), "secret-of-admin");
        node = new OneNode(directory, "adminPasswordFile = \"" + password + "\"", """
                [clientTls]
                certificate = "%s"
                privateKey = "%s"
                ca = "%s"
                """.formatted(
                        files.certificate(), files.privateKey(), files.ca()));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static AbstractThrowableAssert<?, ?> refused(String url) {
        return assertThatThrownBy(() -> new Driver().connect(url, new Properties()));
    }

    @Test
    void aLoginOverAnEncryptedConnectionGetsIn() throws Exception {
        try (Connection connection = node.connect("?user=admin&password=secret-of-admin&ca=" + files.ca())) {
            assertThat(connection.isValid(5)).isTrue();
            PreparedStatement echo = connection.prepareStatement("SELECT ?");
            String manyRecords = "x".repeat(100_000);
            echo.setString(1, manyRecords);
            ResultSet row = echo.executeQuery();
            assertThat(row.next()).isTrue();
            assertThat(row.getString(1)).isEqualTo(manyRecords);
        }
    }

    @Test
    void aMissingLoginIsToldByTheNamesOfItsProperties() {
        refused(node.url + "?ca=" + files.ca())
                .isInstanceOf(SQLInvalidAuthorizationSpecException.class)
                .hasMessageContaining("user=NAME&password=PASSWORD")
                .hasMessageNotContaining("curl");
        refused(node.url + "?user=admin&password=wrong&ca=" + files.ca())
                .isInstanceOf(SQLInvalidAuthorizationSpecException.class)
                .hasMessageContaining("wrong name, password");
    }

    @Test
    void aCertificateThatIsNotTrustedIsToldByThePropertyThatIsMissing() throws Exception {
        refused(node.url + "?tls=true").hasMessageContaining("Add ca=FILE").hasMessageNotContaining("remove tls");
        TlsFiles others = new Authority().issue(directory.resolve("others"), UnaryOperator.identity());
        refused(node.url + "?ca=" + others.ca()).hasMessageContaining("with the issuer's certificate");
    }

    @Test
    void aHostThatIsNotInTheCertificateIsTold() throws Exception {
        HeldCertificate certificate = new HeldCertificate.Builder()
                .addSubjectAlternativeName("db1.example")
                .build();
        Path ca = Files.writeString(directory.resolve("db1.crt"), certificate.certificatePem());
        HttpsServer other = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        other.setHttpsConfigurator(new HttpsConfigurator(new HandshakeCertificates.Builder()
                .heldCertificate(certificate)
                .build()
                .sslContext()));
        other.start();
        try {
            refused("jdbc:lightraft://127.0.0.1:" + other.getAddress().getPort() + "/?ca=" + ca)
                    .hasMessageContaining("must match the host name");
        } finally {
            other.stop(0);
        }
    }

    @Test
    void aPlainUrlAndAnEncryptedPortAreTold() {
        refused(node.url).hasMessageContaining("Add tls=true or ca=FILE");
    }

    @Test
    void aPortOfSomethingElseIsTold() throws Exception {
        HttpServer other = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        other.start();
        try {
            String url = "jdbc:lightraft://127.0.0.1:" + other.getAddress().getPort() + "/";
            refused(url).hasMessageContaining("httpBindPort");
            refused(url + "?tls=true&connectTimeout=500").hasMessageContaining("remove tls and ca");
        } finally {
            other.stop(0);
        }
    }
}
