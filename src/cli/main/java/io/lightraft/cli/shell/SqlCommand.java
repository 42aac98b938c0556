package io.lightraft.cli.shell;

import io.lightraft.app.config.StartupException;
import io.lightraft.cli.command.ExitCode;
import io.lightraft.cli.command.StandardStreams;
import io.lightraft.cli.command.TerminalStream;
import io.lightraft.cli.remote.RemoteCommand;
import io.lightraft.server.dialect.DriverSql;
import io.lightraft.server.format.OutputMode;
import io.lightraft.server.shell.QueryShell;
import io.lightraft.server.shell.ShellOutput;
import io.lightraft.server.shell.ShellSettings;
import io.lightraft.server.shell.StatementReader;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.command.Settings;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code sql [URL] [SQL…]}: a shell at a terminal, and otherwise a runner of scripts. */
@Command(
        name = "sql",
        description = {
            "Run SQL on a running cluster: the arguments, or else standard input. At a terminal, start a shell.",
            "A script stops at its first error, with exit code 1."
        })
public final class SqlCommand extends RemoteCommand {

    /** What a shell reports for a program that a closed pipe has ended. */
    private static final int CLOSED_PIPE = 141;

    private static final int MAX_PASSWORD_PROMPTS = 3;
    private static final String WRONG_LOGIN = "wrong name or password";
    /** Tells a URL from SQL: it has a scheme, or is localhost, an IP address, or a host with a port. */
    private static final Pattern URL = Pattern.compile(
            "(?is)[a-z]+://.*|(\\S*@)?(localhost|\\d+(\\.\\d+){3}|\\w[\\w.-]*:\\d+|\\[[\\p{XDigit}:.]+](:\\d+)?)([/?#]\\S*)?");

    @Parameters(
            paramLabel = "[URL] [SQL...]",
            hideParamSyntax = true,
            description = {
                "URL is a node, such as https://ann@10.77.0.1:4001. Default: a node from lightraft.toml.",
                "Each SQL argument is one or more statements, or a dot command."
            })
    private List<String> words = new ArrayList<>();

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "table (the default), csv, tsv, json, ndjson, markdown, or excel: CSV for a spreadsheet.")
    private String format = "table";

    @Option(names = "--exact", description = "In csv and tsv, quote text that looks like a number, for import --exact.")
    private boolean exact;

    @Option(names = "--no-headers", description = "Leave out the column names.")
    private boolean noHeaders;

    @Option(
            names = "--separator",
            paramLabel = "TEXT",
            description = "Separate columns with TEXT, such as a semicolon.")
    private @Nullable String separator;

    /** For picocli, which sets the fields. */
    public SqlCommand() {}

    /** Creates the command for a URL and SQL, without options. */
    public SqlCommand(List<String> words) {
        this.words = words;
    }

    @Override
    protected int run() throws IOException {
        OutputMode mode = OutputMode.of(format);
        if (mode == null) {
            throw usageError("Unknown format \"" + format + "\". Use one of " + OutputMode.names() + ".");
        }
        String url = !words.isEmpty() && URL.matcher(words.get(0)).matches() ? words.get(0) : null;
        List<String> texts = words.stream()
                .skip(url == null ? 0 : 1)
                .map(SqlCommand::decoded)
                .toList();
        boolean interactive = texts.isEmpty() && Terminals.isInput();
        ShellOutput output = newOutput(mode, interactive);
        ClusterConnection connection = new ClusterConnection(connect(url));
        ShellSettings settings = new ShellSettings(ReadOptions.DEFAULT.timeout());
        RemoteSession session = new RemoteSession(connection, settings::readOptions, logIn(connection));
        connection.learnMembers();
        DriverSql driver = new DriverSql(new ShellStream.Cluster(connection, settings::readOptions, output), Map.of());
        Thread hook = rollBackOnShutdown(connection, session, driver);
        try {
            ClientShell client = new ClientShell(connection, session, driver, settings, output, errors);
            return interactive ? Interactive.run(client, connection, output) : runScript(client, texts, output);
        } catch (StandardOutput.Failure e) {
            if (e.isClosedPipe()) {
                return CLOSED_PIPE;
            }
            throw e;
        } finally {
            driver.close();
            session.disconnect();
            session.end();
            removeShutdownHook(hook);
        }
    }

    private ShellOutput newOutput(OutputMode mode, boolean interactive) {
        Writer messages = errors instanceof TerminalStream terminal ? terminal.unescaped() : writer(errors);
        ShellOutput output =
                new ShellOutput(writer(new StandardOutput(out)), messages, interactive && Terminals.hasColours());
        output.format().mode(mode, exact);
        if (noHeaders || mode != OutputMode.TABLE) {
            output.format().headers(!noHeaders);
        }
        if (separator != null) {
            output.format().separator(separator.replace("\\t", "\t"));
        }
        return output;
    }

    /** Adds a hook. Otherwise the transaction of a shell that is killed would block other writers until its timeout. */
    private static Thread rollBackOnShutdown(ClusterConnection connection, RemoteSession session, DriverSql driver) {
        Thread hook = new Thread(
                () -> {
                    connection.cancel(); // first, so that no statement runs after the rollback
                    driver.close();
                    session.end();
                },
                "shell-shutdown");
        Runtime.getRuntime().addShutdownHook(hook);
        return hook;
    }

    private static int runScript(ClientShell client, List<String> texts, ShellOutput output) throws IOException {
        QueryShell shell = client.shell();
        shell.stopAtFirstError();
        if (texts.isEmpty()) {
            client.runScript(StandardStreams.input());
        }
        try (StatementReader reader = ClientShell.reader(shell)) {
            for (String text : texts) {
                client.runText(reader, text);
            }
        }
        shell.end();
        output.close();
        output.flush();
        boolean failed = output.errorCount() > 0 || client.isInTransaction();
        return failed && client.exitCode() == ExitCode.DONE ? ExitCode.FAILED : client.exitCode();
    }

    /** Logs in if the cluster has users, and returns the settings that its sessions begin with. */
    private Settings logIn(ClusterConnection connection) throws IOException {
        String user = userWithoutPassword();
        boolean hasPassword = connection.node().authorization() != null && user == null;
        if (hasPassword) {
            return connection.defaultSettings().orElseThrow(() -> new IOException(WRONG_LOGIN));
        }
        if (!Terminals.isInput()) {
            return connection.defaultSettings().orElseThrow(() -> loginNeeded(connection));
        }
        if (user != null) {
            return askForLogin(connection, user); // at once: an empty password would count as a wrong guess
        }
        Optional<Settings> withoutLogin = connection.defaultSettings();
        return withoutLogin.isPresent() ? withoutLogin.get() : askForLogin(connection, null);
    }

    /** @param user null to ask for the name too */
    private Settings askForLogin(ClusterConnection connection, @Nullable String user) throws IOException {
        for (int prompts = 0; prompts < MAX_PASSWORD_PROMPTS; prompts++) {
            if (prompts > 0) {
                errors.println("Wrong name or password.");
            }
            boolean accepted = connection.logIn(Interactive.askLogin(user));
            Optional<Settings> settings = accepted ? connection.defaultSettings() : Optional.empty();
            if (settings.isPresent()) {
                return settings.get();
            }
        }
        throw new IOException(WRONG_LOGIN);
    }

    private static IOException loginNeeded(ClusterConnection connection) {
        return new IOException("the cluster needs a login. Put the user in the URL, as in http://ann@"
                + connection.address() + connection.node().path() + ", and pass --password-file FILE");
    }

    private static Writer writer(OutputStream stream) {
        return new BufferedWriter(new OutputStreamWriter(stream, StandardCharsets.UTF_8));
    }

    /**
     * Restores an argument that Java could not decode. Without a locale, as in containers and cron, Java replaces every byte
     * beyond ASCII, and a write would store the replacements.
     */
    private static String decoded(String argument) {
        if (argument.indexOf('\uFFFD') < 0) {
            return argument;
        }
        try {
            Set<String> originals = new HashSet<>();
            for (String raw : Files.readString(Path.of("/proc/self/cmdline")).split("\0")) {
                String asAscii = new String(raw.getBytes(StandardCharsets.UTF_8), StandardCharsets.US_ASCII);
                if (raw.equals(argument) || asAscii.equals(argument)) {
                    originals.add(raw);
                }
            }
            if (originals.size() == 1) {
                return originals.iterator().next();
            }
        } catch (IOException e) {
            // Not Linux, or not UTF-8.
        }
        throw new StartupException(
                "An argument has characters that the locale can't decode. Set LC_ALL=C.UTF-8, or send"
                        + " the SQL as UTF-8 on standard input.");
    }
}
