package io.lightraft.backup.store.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.lightraft.backup.store.api.PlaceSettings;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLParameters;
import okhttp3.tls.HandshakeCertificates;
import okhttp3.tls.HeldCertificate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A store is reached with Java's usual TLS settings, which are system properties. */
@Isolated
class S3TlsTests {

    private static final String PASSWORD = "secret";

    @TempDir
    Path directory;

    private final HeldCertificate client = new HeldCertificate.Builder().build();
    private final Map<String, String> replaced = new HashMap<>();

    @AfterEach
    void restoreProperties() {
        replaced.forEach((name, value) -> {
            if (value == null) {
                System.clearProperty(name);
            } else {
                System.setProperty(name, value);
            }
        });
    }

    @Test
    void aCertificateMayNameItsHostAsItsCommonName() throws Exception {
        assertThat(list(certificate("localhost", null), false)).isEmpty();
    }

    @Test
    void theCertificateOfAnotherHostIsRefused() {
        assertThatThrownBy(() -> list(certificate("other", null), false)).hasMessageContaining("doesn't trust");
    }

    @ParameterizedTest
    @CsvSource({
        "store.example, STORE.example, , true",
        "a.store.example, *.store.example, , true",
        "a.b.store.example, *.store.example, , false",
        "store.example, *.store.example, , false",
        "store.example, *.example, , false",
        "10.0.0.1, 10.0.0.1, , true",
        "10.0.0.1, *.0.0.1, , false",
        "store.example, store.example, other.example, false",
        "store.example, store.example, 10.0.0.1, true"
    })
    void theCommonNameCountsOnlyWithoutOtherHostNames(String host, String name, String alternative, boolean matches) {
        assertThat(StoreTls.hasCommonName(certificate(name, alternative).certificate(), host))
                .isEqualTo(matches);
    }

    @Test
    void aStoreThatAsksGetsTheCertificateOfJavasKeyStore() throws Exception {
        KeyStore keys = emptyStore();
        Certificate[] chain = {client.certificate()};
        keys.setKeyEntry("client", client.keyPair().getPrivate(), PASSWORD.toCharArray(), chain);
        use("keyStore", keys);

        assertThat(list(certificate("store", "localhost"), true)).isEmpty();
    }

    @Test
    void anUnreadableKeyStoreDoesNotMatterToAStoreThatDoesNotAsk() throws Exception {
        use("keyStore", emptyStore());
        Files.writeString(directory.resolve("keyStore"), "no key store");

        assertThat(list(certificate("store", "localhost"), false)).isEmpty();
    }

    private static HeldCertificate certificate(String commonName, String alternativeName) {
        HeldCertificate.Builder builder = new HeldCertificate.Builder().commonName(commonName);
        return (alternativeName == null ? builder : builder.addSubjectAlternativeName(alternativeName)).build();
    }

    /** Lists an empty store on localhost, whose certificate is in Java's trust store. */
    private List<?> list(HeldCertificate own, boolean asksForCertificate) throws Exception {
        KeyStore trusted = emptyStore();
        trusted.setCertificateEntry("store", own.certificate());
        use("trustStore", trusted);
        HandshakeCertificates tls = new HandshakeCertificates.Builder()
                .heldCertificate(own)
                .addTrustedCertificate(client.certificate())
                .build();
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls.sslContext()) {
            @Override
            public void configure(HttpsParameters connection) {
                SSLParameters parameters = getSSLContext().getDefaultSSLParameters();
                parameters.setNeedClientAuth(asksForCertificate);
                connection.setSSLParameters(parameters);
            }
        });
        server.createContext("/", exchange -> {
            try (exchange) {
                FaultyStore.FINE.give(exchange);
            }
        });
        server.start();
        String endpoint = "https://localhost:" + server.getAddress().getPort();
        try (S3BackupStore store =
                FaultyStore.open(new PlaceSettings("s3://shop", endpoint, "eu-north-1", null), FaultyStore.KEYS)) {
            return store.list("");
        } finally {
            server.stop(0);
        }
    }

    private static KeyStore emptyStore() throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }

    private void use(String kind, KeyStore store) throws Exception {
        Path file = directory.resolve(kind);
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, PASSWORD.toCharArray());
        }
        for (Map.Entry<String, String> property :
                Map.of(kind, file.toString(), kind + "Password", PASSWORD).entrySet()) {
            String name = "javax.net.ssl." + property.getKey();
            replaced.put(name, System.setProperty(name, property.getValue()));
        }
    }
}
