package io.lightraft.cli.remote;

import io.lightraft.app.config.ClusterConfig;
import io.lightraft.app.config.ConfigFile;
import io.lightraft.app.config.NodeConfig;
import io.lightraft.cli.command.Subcommand;
import io.lightraft.common.HostPort;
import io.lightraft.common.tls.CertificateFailure;
import io.lightraft.common.tls.TlsFiles;
import io.lightraft.server.access.Login;
import io.lightraft.server.access.Users;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A command that calls a running cluster: finds a node, logs in, and explains failures. */
public abstract class RemoteCommand extends Subcommand {

    private static final String USUAL_NODE = "localhost:4001";

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "Read the password of the user in URL, or of admin, from FILE.")
    private @Nullable String passwordFile;

    @Option(names = "--ca", paramLabel = "CERTIFICATE", description = "Trust this certificate authority (a PEM file).")
    private @Nullable String ca;

    /** The addresses for messages, without user and password. */
    private String addresses = "";

    private @Nullable String userWithoutPassword;

    /**
     * Chooses a node.
     *
     * @param url the URL that the user gave, or null for the nodes of {@code lightraft.toml}
     */
    protected final NodeFinder connect(@Nullable String url) throws IOException {
        if (url != null) {
            return connectToUrl(url);
        }
        Path file = configFile();
        return Files.exists(file) ? connectToCluster(ConfigFile.load(file)) : connectToUrl(USUAL_NODE);
    }

    private NodeFinder connectToUrl(String text) throws IOException {
        addresses = text.replaceFirst("(?s)^(https?://)?.*@", "$1");
        NodeUrl url = NodeUrl.parse(text, ca != null);
        if (url == null) {
            throw new IOException(
                    "invalid URL for " + addresses
                            + ". It may have a path, but no ? or #. If it contains a password, use --password-file FILE instead");
        }
        String authorization = url.hasLogin() ? logIn(url.user(), url.password()) : logInAsAdmin();
        return NodeFinder.start(List.of(url.address()), new Transport(url.https(), ca, url.path()), authorization);
    }

    private NodeFinder connectToCluster(ClusterConfig cluster) throws IOException {
        TlsFiles tls = cluster.security().clientTls();
        if (ca == null && tls != null) {
            ca = tls.ca();
        }
        Transport transport = new Transport(tls != null, ca);
        List<HostPort> seeds = new ArrayList<>();
        StringJoiner urls = new StringJoiner(", ");
        for (NodeConfig node : cluster.nodes()) {
            HostPort advertised = node.advertisedHttp();
            HostPort address = advertised.isWildcard() ? new HostPort("localhost", advertised.port()) : advertised;
            seeds.add(address);
            urls.add(transport.scheme() + "://" + address);
        }
        addresses = urls.toString();
        return NodeFinder.start(seeds, transport, logInAsAdmin());
    }

    private @Nullable String logInAsAdmin() throws IOException {
        return passwordFile == null ? null : logIn(Users.FIRST, "");
    }

    /**
     * Returns the header for a login. The password comes from the file if there is one, or else from the URL. A file is
     * safer: other users of the machine can see the URL while the command runs.
     */
    private String logIn(String user, String passwordInUrl) throws IOException {
        String password = passwordFile == null
                ? passwordInUrl
                : Files.readString(path(passwordFile)).strip();
        userWithoutPassword = password.isEmpty() ? user : null;
        return Login.basicHeader(user, password);
    }

    /** Returns the user if the URL names one and no password was given; otherwise null. */
    protected final @Nullable String userWithoutPassword() {
        return userWithoutPassword;
    }

    @Override
    protected String describe(Exception failure) {
        if (failure instanceof ConnectException) {
            return "Cannot connect to " + addresses + ". Start the node, or give the URL of another one.";
        }
        if (failure instanceof SSLHandshakeException refused) {
            String advice =
                    ca == null ? "Pass the CA certificate with --ca CERTIFICATE" : "Check the CA certificate " + ca;
            return name() + " failed: " + addresses + " is not trusted: " + CertificateFailure.reason(refused, advice);
        }
        return super.describe(failure);
    }
}
