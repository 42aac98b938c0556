package io.lightraft.cli.remote;

import io.lightraft.app.config.FileErrors;
import io.lightraft.app.config.StartupException;
import io.lightraft.cli.command.CommandLine;
import io.lightraft.cli.command.ExitCode;
import io.lightraft.common.tls.CertificateFailure;
import io.lightraft.common.tls.Tls;
import io.lightraft.server.access.Login;
import io.lightraft.server.access.Users;
import java.io.IOException;
import java.io.PrintStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/**
 * Common code of {@code backup} and {@code load}: finds the node and the file, and prints failures in one line.
 *
 * @param usage the command's usage text, shown after a mistake
 * @param flags the flags that the command accepts
 */
record RemoteCommand(String name, String usage, Set<String> flags, PrintStream errors) {

    /** The usage text for the arguments that both commands accept. */
    static final String OPTIONS = """
            URL is a node, such as https://ann@10.77.0.1:4001; without it, the first of lightraft.toml that answers
            --password-file FILE    the password of the user in URL, or of admin
            --ca CERTIFICATE        of the authority that issued the nodes' certificates""";

    private static final String CA = "--ca";
    private static final String PASSWORD_FILE = "--password-file";
    private static final Pattern PASSWORD_IN_URL = Pattern.compile(":(?!/).*@", Pattern.DOTALL);

    interface Work {
        void on(RemoteNode node, Path file, Set<String> flags) throws IOException, InterruptedException;
    }

    /**
     * Parses the arguments, picks a node and runs the work.
     *
     * @param properties looks up system properties, to find {@code lightraft.toml}
     * @return the exit code: 0 on success, or 1 with the reason printed
     */
    int run(List<String> arguments, UnaryOperator<@Nullable String> properties, Work work) {
        String shown = "";
        @Nullable String ca = null;
        String failure;
        try {
            CommandLine line = CommandLine.of(arguments, usage, Set.of(CA, PASSWORD_FILE), flags);
            List<String> words = line.words();
            if (words.isEmpty() || words.size() > 2) {
                throw new StartupException(usage);
            }
            ClusterNodes nodes =
                    words.size() == 2 ? ClusterNodes.of(words.get(0)) : ClusterNodes.of(line.config(properties));
            shown = nodes.toString();
            ca = line.value(CA) == null ? nodes.ca() : line.value(CA);
            HttpClient.Builder client =
                    HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(Duration.ofSeconds(10));
            if (ca != null) {
                client.sslContext(Tls.trusting(ca));
            }
            Path file = CommandLine.path(words.get(words.size() - 1));
            HttpClient http = client.build();
            URI node = nodes.choose(http, ca != null);
            work.on(new RemoteNode(node, authorization(node, line.value(PASSWORD_FILE)), http), file, line.flags());
            return ExitCode.DONE;
        } catch (StartupException e) {
            failure = String.valueOf(e.getMessage());
        } catch (URISyntaxException e) {
            failure = name + " failed: the address of " + shown + " can't be understood. If there is a password in it,"
                    + " put that into a file: " + PASSWORD_FILE + " FILE";
        } catch (ConnectException e) {
            failure = "no node answers at " + shown + ". Start it, or name another one.";
        } catch (SSLHandshakeException e) {
            String authority = ca == null
                    ? "Name the certificate of its authority: " + CA + " CERTIFICATE"
                    : "Name another file than " + ca;
            failure = name + " failed: " + shown + " is not trusted: " + CertificateFailure.reason(e, authority);
        } catch (IOException | GeneralSecurityException | IllegalArgumentException | IllegalStateException e) {
            failure = name + " failed: " + FileErrors.reason(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitCode.FAILED;
        }
        errors.println(withoutPasswords(failure, arguments));
        return ExitCode.FAILED;
    }

    /** A URL in the wrong position is taken for a file or an option, and a message may then repeat it. */
    private static String withoutPasswords(String message, List<String> arguments) {
        String shown = message;
        for (String argument : arguments) {
            Matcher password = PASSWORD_IN_URL.matcher(argument);
            if (password.find()) {
                String inPath = password.group().replaceAll("/+", "/");
                shown = shown.replace(password.group(), ":***@").replace(inPath, ":***@");
            }
        }
        return shown;
    }

    /**
     * Returns the header for the login, or null for none. The password comes from the file if there is one, or else
     * from the URL. A file is safer: other users of the machine can see the URL while the command runs.
     */
    private static @Nullable String authorization(URI node, @Nullable String passwordFile) throws IOException {
        String userInfo = node.getUserInfo();
        if (userInfo == null && passwordFile == null) {
            return null;
        }
        String[] login = (userInfo == null ? Users.FIRST : userInfo).split(":", 2);
        String inUrl = login.length == 2 ? login[1] : "";
        return Login.basicHeader(
                login[0],
                passwordFile == null
                        ? inUrl
                        : Files.readString(Path.of(passwordFile)).strip());
    }
}
