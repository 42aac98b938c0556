package io.lightraft.cli.shell;

import io.lightraft.app.config.FileErrors;
import io.lightraft.cli.command.ExitCode;
import io.lightraft.cli.remote.OutcomeUnknownException;
import io.lightraft.server.RequestMemory;
import io.lightraft.server.dialect.DriverSql;
import io.lightraft.server.dialect.SessionDialect;
import io.lightraft.server.shell.DialectBackend;
import io.lightraft.server.shell.DotCommand;
import io.lightraft.server.shell.InputSource;
import io.lightraft.server.shell.QueryShell;
import io.lightraft.server.shell.ResultPrinter;
import io.lightraft.server.shell.ShellHost;
import io.lightraft.server.shell.ShellOutput;
import io.lightraft.server.shell.ShellSettings;
import io.lightraft.server.shell.StatementReader;
import io.lightraft.sql.schema.SqlDialect;
import io.lightraft.sql.text.SqlHead;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The shell on a client: feeds it input, and runs the commands that depend on where it runs. */
final class ClientShell implements ShellHost {

    private static final int CHUNK_BYTES = 64 << 10;
    private static final int MAX_STATEMENT_BYTES = 1 << 30;
    private static final int MAX_DEPTH = 25;

    /** The shortest abbreviation of a command, with its dot. */
    private static final int MIN_NAME_CHARS = 4;

    private static final String HELP = """
            .backup FILE          save the database to a SQLite file
            .dump [PATTERN...]    print the database, or the matching tables, as SQL
            .import FILE TABLE    create or fill a table from CSV, TSV or JSON, all or nothing
                                  options: --csv, --skip N, and those of lightraft import
            .once [--bom] FILE    write the next result to a file
            .output [FILE]        write all results to a file; without FILE, to the screen again
            .read FILE            run the SQL and commands in a file, up to the first error
            """;

    private static final List<String> OWN_COMMANDS =
            List.of(".backup", ".dump", ".import", ".output", ".read", ".save");

    private final ClusterConnection connection;
    private final DialectBackend backend;
    private final ShellOutput out;
    private final QueryShell shell;
    private final FileCommands files;
    private String prompt = "";
    private int depth;
    private int exitCode = ExitCode.DONE;

    ClientShell(
            ClusterConnection connection,
            RemoteSession session,
            DriverSql driver,
            ShellSettings settings,
            ShellOutput out,
            PrintStream progress) {
        this.connection = connection;
        this.out = out;
        RemoteBackend sqlite = new RemoteBackend(connection, session, out);
        files = new FileCommands(connection, sqlite, out, progress);
        backend = new DialectBackend(sqlite, driver, new SessionDialect(new RemoteDatabase(connection, sqlite)));
        backend.dialect().look();
        shell = new QueryShell(backend, this, settings, out);
    }

    QueryShell shell() {
        return shell;
    }

    /** The code that {@code .exit} has asked for. */
    int exitCode() {
        return exitCode;
    }

    SqlDialect dialect() {
        return backend.dialect().current();
    }

    boolean isInTransaction() {
        return backend.isInTransaction();
    }

    static StatementReader reader(StatementReader.Receiver receiver) {
        return new StatementReader(MAX_STATEMENT_BYTES, new RequestMemory(Long.MAX_VALUE), Duration.ZERO, receiver);
    }

    /** Runs text that is complete, such as an argument. */
    void runText(StatementReader reader, String text) throws IOException {
        byte[] bytes = (text + "\n").getBytes(StandardCharsets.UTF_8);
        try {
            reader.take(bytes, bytes.length);
            reader.endComplete();
        } catch (StatementReader.UnusableInputException e) {
            reportUnreadable(e);
        }
        shell.runPending();
        shell.lineEnded(false);
    }

    /** Runs a script. What has arrived is run and printed before the shell waits for more. */
    void runScript(InputStream in) throws IOException {
        byte[] bytes = new byte[CHUNK_BYTES];
        try (StatementReader reader = reader(shell)) {
            for (int count = in.read(bytes); count >= 0; count = in.read(bytes)) {
                reader.take(bytes, count);
                if (count < bytes.length) {
                    shell.runPending();
                    out.flush();
                }
                if (shell.isOver()) {
                    break;
                }
            }
            endScript(reader);
        } catch (StatementReader.UnusableInputException e) {
            reportUnreadable(e);
        }
        shell.runPending();
    }

    /** The last semicolon is optional, except where input that was cut short could change the wrong rows. */
    private static void endScript(StatementReader reader) throws IOException {
        String verb = SqlHead.of(reader.unfinished()).verb();
        if (verb.isEmpty() || verb.equals("UPDATE") || verb.equals("DELETE")) {
            reader.end();
        } else {
            reader.endComplete();
        }
    }

    private void reportUnreadable(StatementReader.UnusableInputException e) throws IOException {
        shell.unreadable(String.valueOf(e.getMessage()), "", 1);
    }

    @Override
    public boolean run(DotCommand command, ResultPrinter printer) throws IOException {
        String name = OWN_COMMANDS.stream()
                .filter(known -> command.name().length() >= MIN_NAME_CHARS && known.startsWith(command.name()))
                .findFirst()
                .orElse(command.name());
        try {
            return runOwnCommand(name, command, printer);
        } catch (StandardOutput.Failure e) {
            throw e;
        } catch (IOException | InvalidPathException e) {
            printer.error(name + " failed: " + reason(e, command));
            return true;
        }
    }

    private String reason(Exception failure, DotCommand command) {
        if (connection.isCancelled() && !(failure instanceof OutcomeUnknownException)) {
            return "cancelled";
        }
        return FileErrors.reason(failure)
                + (failure instanceof InvalidPathException ? FileErrors.remedy(command.line()) : "");
    }

    /** Returns false to leave the command to the {@link QueryShell}. */
    private boolean runOwnCommand(String name, DotCommand command, ResultPrinter printer) throws IOException {
        List<String> words = command.words();
        switch (name) {
            case ".backup", ".save" -> files.backup(words);
            case ".dump" -> files.dump(words);
            case ".import" -> importFile(words);
            case DotCommand.LOGIN -> logIn(command);
            case ".once" -> {
                if (!command.usesFiles()) {
                    return false; // .once KEY STATEMENT
                }
                files.redirect(words, true);
            }
            case ".output" -> files.redirect(words, false);
            case ".read" -> read(words);
            case ".exit", ".quit" -> {
                if (command.argument().matches("\\d{1,3}")) {
                    exitCode = Integer.parseInt(command.argument());
                }
                return false;
            }
            case ".excel" -> printer.error(".excel is not supported. Use .mode excel and .once FILE.csv");
            case ".open", ".restore" -> printer.error(name + " is not supported. Use lightraft load FILE");
            case ".cd", ".shell", ".system" -> printer.error(name + " is not supported. Run it in your own shell.");
            default -> {
                return false;
            }
        }
        return true;
    }

    private void importFile(List<String> words) throws IOException {
        String refusal = shell.whyNoSeparateWrite();
        if (refusal != null) {
            throw new IOException(refusal);
        }
        files.importFile(words);
    }

    private void logIn(DotCommand command) throws IOException {
        if (backend.isInTransaction()) {
            throw new IOException("a transaction is open. COMMIT or ROLLBACK it first.");
        }
        for (String credentials : command.credentials()) {
            if (connection.logIn(credentials)) {
                return;
            }
        }
        throw new IOException("wrong name, password or token");
    }

    private void read(List<String> words) throws IOException {
        if (words.size() != 1) {
            throw new IOException("expected one file. Usage: .read FILE");
        }
        if (depth == MAX_DEPTH) {
            throw new IOException(
                    "scripts are nested more than " + MAX_DEPTH + " deep. Check whether one reads itself.");
        }
        InputSource outer = out.source();
        out.setSource(new InputSource.Script(words.get(0)));
        depth++;
        try (InputStream in = Files.newInputStream(FileCommands.path(words.get(0)))) {
            shell.runScript(() -> runScript(in));
        } finally {
            depth--;
            out.setSource(outer);
        }
    }

    @Override
    public String help() {
        return HELP;
    }

    @Override
    public boolean hasFiles() {
        return true;
    }

    @Override
    public @Nullable String missingLogin() {
        return null;
    }

    @Override
    public void prompt(String text) {
        prompt = text;
    }

    /** The prompt for the next statement. */
    String prompt() {
        return prompt;
    }

    @Override
    public boolean isStopping() {
        return connection.isCancelled();
    }
}
