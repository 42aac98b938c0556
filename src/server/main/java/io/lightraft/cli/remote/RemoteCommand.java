package io.lightraft.cli.remote;

import io.lightraft.app.config.FileErrors;
import io.lightraft.cli.command.Subcommand;
import io.lightraft.common.HttpClients;
import io.lightraft.common.tls.CertificateFailure;
import io.lightraft.common.tls.HttpsSockets;
import io.lightraft.server.access.Login;
import io.lightraft.server.access.Users;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLHandshakeException;
import okhttp3.Call;
import okhttp3.ConnectionSpec;
import okhttp3.Headers;
import okhttp3.HttpUrl;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tools.jackson.databind.json.JsonMapper;

/** A command that calls a running cluster: finds a node, logs in, and explains failures. */
public abstract class RemoteCommand extends Subcommand {

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "Read the password of the user in URL, or of admin, from FILE.")
    private @Nullable String passwordFile;

    @Option(names = "--ca", paramLabel = "CERTIFICATE", description = "Trust this certificate authority (a PEM file).")
    private @Nullable String ca;

    private String addresses = "";

    /** The node to call, with its client. */
    public record Node(HttpUrl url, Headers login, OkHttpClient client) {

        /** Prepares a POST with this body, or a GET if it is null. The path includes its query string. */
        public Call call(String path, @Nullable RequestBody body) {
            Request.Builder request = new Request.Builder()
                    .url(Objects.requireNonNull(url.resolve(path)))
                    .headers(login);
            return client.newCall((body == null ? request : request.post(body)).build());
        }

        public Response send(String path, @Nullable RequestBody body) throws IOException {
            return call(path, body).execute();
        }
    }

    /**
     * Chooses a node that is ready. Call it again to find another after a failure.
     *
     * @param address the URL that the user gave, or null for the nodes of {@code lightraft.toml}
     */
    protected final Node connect(@Nullable String address) throws IOException {
        ClusterNodes nodes = address == null ? ClusterNodes.of(configFile()) : ClusterNodes.of(address);
        addresses = nodes.toString();
        ca = ca == null ? nodes.ca() : ca;
        OkHttpClient client;
        try {
            OkHttpClient.Builder builder = HttpClients.builder(Duration.ofSeconds(10));
            // Setting up TLS takes a quarter of a command's startup.
            client = ca == null && !nodes.hasHttps()
                    ? builder.connectionSpecs(List.of(ConnectionSpec.CLEARTEXT)).build()
                    : HttpsSockets.install(builder, ca).build();
        } catch (GeneralSecurityException e) {
            throw new IOException(FileErrors.reason(e), e);
        }

        HttpUrl url = nodes.choose(client, ca != null);
        return new Node(url, login(url), client);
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

    /** Returns the body of a successful response. Otherwise throws the node's error message. */
    public static InputStream body(Response response) throws IOException {
        if (response.code() != 200) {
            String body = response.body().string().strip();
            throw new IOException(
                    body.startsWith("{")
                            ? JsonMapper.shared().readTree(body).path("error").asString(body)
                            : body);
        }
        return response.body().byteStream();
    }

    /**
     * Returns the header for the login, if any. The password comes from the file if there is one, or else from the URL.
     * A file is safer: other users of the machine can see the URL while the command runs.
     */
    private Headers login(HttpUrl url) throws IOException {
        if (url.username().isEmpty() && url.password().isEmpty() && passwordFile == null) {
            return Headers.of();
        }
        String user = url.username().isEmpty() && url.password().isEmpty() ? Users.FIRST : url.username();
        String password = passwordFile == null
                ? url.password()
                : Files.readString(path(passwordFile)).strip();
        return Headers.of("Authorization", Login.basicHeader(user, password));
    }
}
