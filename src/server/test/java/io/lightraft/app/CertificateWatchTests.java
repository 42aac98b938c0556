package io.lightraft.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.TestOutput;
import io.lightraft.app.meter.CertificateMeters;
import io.lightraft.common.HowTo;
import io.lightraft.common.NodeId;
import io.lightraft.common.tls.Authority;
import io.lightraft.common.tls.Tls;
import io.lightraft.common.tls.TlsFiles;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import okhttp3.tls.HeldCertificate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;

@ExtendWith(TestOutput.class)
class CertificateWatchTests {

    @TempDir
    Path directory;

    private Tls issuedFor(int days) throws Exception {
        return Tls.of(new Authority()
                .issue(directory.resolve(days + " days"), builder -> builder.duration(days, TimeUnit.DAYS)));
    }

    @Test
    void warnsFromThirtyDaysBeforeTheEndOn(CapturedOutput output) throws Exception {
        try (CertificateWatch watch = new CertificateWatch(NodeId.of(0), issuedFor(365), null)) {
            Instant end = watch.validities().get("client").get(0).until();
            watch.warn(end.minus(Duration.ofDays(31)));
            assertThat(output).doesNotContain("expires");
            watch.warn(end.minus(Duration.ofDays(29)));
            assertThat(output).contains("node.crt expires on " + end);
            watch.warn(end.plusSeconds(1));
            assertThat(output).contains("node.crt expired on " + end);
        }
    }

    @Test
    void warnsOnceADayAndAtTheEnd(CapturedOutput output) throws Exception {
        try (CertificateWatch watch = new CertificateWatch(NodeId.of(0), issuedFor(365), null)) {
            Instant end = watch.validities().get("client").get(0).until();
            for (int hour = 1; hour <= 48; hour++) {
                watch.warn(end.plus(Duration.ofHours(hour - 24)).minusSeconds(1));
            }
            assertThat(output.getOut().lines().filter(line -> line.contains("expires")))
                    .hasSize(1);
            assertThat(output.getOut().lines().filter(line -> line.contains("expired")))
                    .hasSize(1);
        }
    }

    @Test
    void warnsOfTheAuthorityToo(CapturedOutput output) throws Exception {
        try (CertificateWatch watch = new CertificateWatch(NodeId.of(0), null, issuedFor(2 * Authority.DAYS))) {
            watch.warn(Instant.now().plus(Duration.ofDays(Authority.DAYS - 1)));
            assertThat(output).contains("ca.crt expires on ");
        }
    }

    @Test
    void namesTheCertificateOfAFileThatRunsOutFirst(CapturedOutput output) throws Exception {
        HeldCertificate root = new HeldCertificate.Builder()
                .certificateAuthority(1)
                .duration(3650, TimeUnit.DAYS)
                .build();
        HeldCertificate intermediate = new HeldCertificate.Builder()
                .signedBy(root)
                .certificateAuthority(0)
                .commonName("Intermediate")
                .duration(10, TimeUnit.DAYS)
                .build();
        HeldCertificate node = new HeldCertificate.Builder()
                .signedBy(intermediate)
                .duration(365, TimeUnit.DAYS)
                .build();
        TlsFiles files = new TlsFiles(
                Files.writeString(directory.resolve("chain.crt"), node.certificatePem() + intermediate.certificatePem())
                        .toString(),
                Files.writeString(directory.resolve("node.key"), node.privateKeyPkcs8Pem())
                        .toString(),
                null);
        try (CertificateWatch watch = new CertificateWatch(NodeId.of(0), Tls.of(files), null)) {
            watch.warn(Instant.now());
            assertThat(output).containsOnlyOnce("the certificate of CN=Intermediate in " + files.certificate());
        }
    }

    @Test
    void showsTheDaysThatAreLeftOfEachCertificate() throws Exception {
        try (CertificateWatch watch = new CertificateWatch(NodeId.of(0), issuedFor(100), issuedFor(10))) {
            SimpleMeterRegistry registry = new SimpleMeterRegistry();
            new CertificateMeters(watch::validities).bindTo(registry);
            assertThat(registry.get("lightraft.certificate.left")
                            .tag("port", "client")
                            .tag("file", directory.resolve("100 days/node.crt").toString())
                            .gauge()
                            .value())
                    .isBetween(99.0, 100.0);
            assertThat(registry.get("lightraft.certificate.left")
                            .tag("port", "peer")
                            .tag("file", directory.resolve("10 days/node.crt").toString())
                            .gauge()
                            .value())
                    .isBetween(9.0, 10.0);
        }
    }

    @Test
    void aSharedSecretNeverRunsOut() throws Exception {
        try (CertificateWatch watch =
                new CertificateWatch(NodeId.of(0), null, Tls.of("0123456789abcdef0123456789abcdef", HowTo.SERVER))) {
            assertThat(watch.validities()).isEmpty();
        }
    }
}
