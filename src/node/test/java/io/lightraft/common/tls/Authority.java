package io.lightraft.common.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Key;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import okhttp3.tls.HeldCertificate;

/** Issues certificates, like an operator's own certificate authority. */
public final class Authority {

    /** How many days the authority's own certificate is valid. */
    public static final int DAYS = 3650;

    private final HeldCertificate root = new HeldCertificate.Builder()
            .certificateAuthority(0)
            .duration(DAYS, TimeUnit.DAYS)
            .build();

    /**
     * Issues a certificate and writes its files to a directory.
     *
     * @param changes modifies the default, a certificate for 127.0.0.1 and localhost that is valid for a day
     */
    public TlsFiles issue(Path directory, UnaryOperator<HeldCertificate.Builder> changes) throws IOException {
        HeldCertificate certificate = changes.apply(new HeldCertificate.Builder()
                        .signedBy(root)
                        .addSubjectAlternativeName("127.0.0.1")
                        .addSubjectAlternativeName("localhost")
                        .duration(1, TimeUnit.DAYS))
                .build();
        Files.createDirectories(directory);
        return new TlsFiles(
                write(directory.resolve("node.crt"), certificate.certificatePem()),
                write(directory.resolve("node.key"), certificate.privateKeyPkcs8Pem()),
                write(directory.resolve("ca.crt"), root.certificatePem()));
    }

    /** Makes a self-signed certificate with keytool, for key types that {@link HeldCertificate} doesn't support. */
    static TlsFiles selfSigned(Path directory, String keyAlgorithm) throws Exception {
        Path store = directory.resolve("store.p12");
        String password = "changeit";
        String keytool =
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
        String options = "-genkeypair -alias node -dname CN=node -ext san=ip:127.0.0.1 -keyalg " + keyAlgorithm
                + " -storepass " + password + " -keystore";
        List<String> command = new ArrayList<>(List.of(keytool));
        command.addAll(List.of(options.split(" ")));
        command.add(store.toString());
        new ProcessBuilder(command).start().waitFor();
        KeyStore made = KeyStore.getInstance(store.toFile(), password.toCharArray());
        String certificate = write(
                directory.resolve("node.crt"),
                pem("CERTIFICATE", made.getCertificate("node").getEncoded()));
        Key key = made.getKey("node", password.toCharArray());
        return new TlsFiles(
                certificate, write(directory.resolve("node.key"), pem("PRIVATE KEY", key.getEncoded())), certificate);
    }

    private static String pem(String kind, byte[] content) {
        return "-----BEGIN " + kind + "-----\n" + Base64.getMimeEncoder().encodeToString(content) + "\n-----END " + kind
                + "-----\n";
    }

    private static String write(Path file, String pem) throws IOException {
        return Files.writeString(file, pem).toString();
    }
}
