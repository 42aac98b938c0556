package io.lightraft.cli.shell;

import io.lightraft.app.config.FileErrors;
import io.lightraft.cli.command.ExitCode;
import io.lightraft.server.access.Login;
import io.lightraft.server.access.Users;
import io.lightraft.server.shell.InputSource;
import io.lightraft.server.shell.QueryShell;
import io.lightraft.server.shell.ShellOutput;
import io.lightraft.server.shell.StatementReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Set;
import java.util.regex.Pattern;
import org.jline.keymap.KeyMap;
import org.jline.reader.Binding;
import org.jline.reader.Completer;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.Parser;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.history.DefaultHistory;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jspecify.annotations.Nullable;

/** The shell at a terminal: line editing, history and Ctrl-C. */
final class Interactive {

    private static final int HISTORY_ENTRIES = 5_000;
    private static final Size DEFAULT_SIZE = Size.of(80, 24);

    private static final Set<PosixFilePermission> OWNER_ONLY =
            Set.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);

    private static final Pattern LOGIN = Pattern.compile("(?im)^\\s*\\.?login\\b|;\\s*\\.login\\b");
    private static final Pattern URL_WITH_PASSWORD = Pattern.compile("://[^\\s/]*:[^\\s/]*@");
    private static final Pattern SECRET_WORD = Pattern.compile("(?i)passw|secret|token");

    /** A string literal, or a command that sets a parameter. */
    private static final Pattern CONSTANT = Pattern.compile("(?i)'|\\.param");

    private Interactive() {}

    /** Prompts go to standard error if standard output is redirected. */
    private static TerminalBuilder terminalBuilder() {
        return TerminalBuilder.builder()
                .system(true)
                .systemOutput(TerminalBuilder.SystemOutput.SysOutOrSysErr)
                .encoding(StandardCharsets.UTF_8)
                .stdinEncoding(StandardCharsets.UTF_8)
                .stdoutEncoding(StandardCharsets.UTF_8)
                .stderrEncoding(StandardCharsets.UTF_8)
                .graphemeCluster(false); // asking the terminal about them would swallow what is typed ahead
    }

    private static Terminal terminal() throws IOException {
        Terminal terminal = terminalBuilder().dumb(true).build();
        if (terminal.getSize().getColumns() == 0) {
            terminal.setSize(DEFAULT_SIZE);
        }
        return terminal;
    }

    /** Asks for a password, and for the user if it is null. Returns the {@code Authorization} header. */
    static String askLogin(@Nullable String user) throws IOException {
        try (Terminal terminal = terminal()) {
            LineReader reader = LineReaderBuilder.builder()
                    .terminal(terminal)
                    .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
                    .build();
            repairKeyMaps(reader);
            String typed = user != null
                    ? user
                    : reader.readLine("User [" + Users.FIRST + "]: ").strip();
            String name = typed.isEmpty() ? Users.FIRST : typed;
            return Login.basicHeader(name, reader.readLine("Password: ", '\0'));
        } catch (UserInterruptException | EndOfFileException e) {
            throw new IOException("login cancelled", e);
        }
    }

    static int run(ClientShell client, ClusterConnection connection, ShellOutput out) throws IOException {
        QueryShell shell = client.shell();
        out.setSource(new InputSource.Terminal());
        try (Terminal terminal = terminal();
                StatementReader statements = ClientShell.reader(shell)) {
            terminal.handle(Terminal.Signal.INT, signal -> {
                terminal.writer().println(); // after the ^C that the terminal has echoed
                terminal.flush();
                connection.cancel();
            });
            Completion completion = new Completion(connection, shell.commands());
            LineReader editor =
                    editor(terminal, new InputParser(shell::isLineByLine, client::dialect), completion, out);
            repairKeyMaps(editor);
            out.notice("Connected to " + connection.address() + ". End each statement with a semicolon."
                    + " Type .help for help, and Ctrl-D to leave.\n" + shell.describeDialect());
            shell.lineEnded(false);
            while (!shell.isOver()) {
                out.flush();
                try {
                    client.runText(statements, editor.readLine(client.prompt()));
                } catch (UserInterruptException e) {
                    // Ctrl-C at the prompt discards what was typed.
                } catch (EndOfFileException e) {
                    break;
                }
                connection.resume();
                shell.lineEnded(false); // a cancelled line has not set the prompt
                completion.forgetSchema();
            }
        }
        shell.end();
        out.close();
        out.flush();
        return shell.hasBailed() ? ExitCode.FAILED : client.exitCode();
    }

    /**
     * JLine 4.6 binds a mouse sequence that begins with a backslash instead of ESC, and so drops a backslash that is typed
     * before a letter like ü. Unbinding would leave that prefix in the key map, so the map is rebuilt.
     */
    private static void repairKeyMaps(LineReader reader) {
        reader.getKeyMaps().replaceAll((name, keys) -> {
            KeyMap<Binding> repaired = new KeyMap<>();
            repaired.setUnicode(keys.getUnicode());
            repaired.setNomatch(keys.getNomatch());
            repaired.setAmbiguousTimeout(keys.getAmbiguousTimeout());
            keys.getBoundKeys().forEach((sequence, binding) -> {
                if (!sequence.startsWith("\\E")) {
                    repaired.bind(binding, sequence);
                }
                // An arrow key that is pressed while a statement runs arrives in the terminal's normal mode.
                if (sequence.matches("\\eO[A-DFH]")) {
                    repaired.bind(binding, sequence.replace('O', '['));
                }
            });
            return repaired;
        });
    }

    private static LineReader editor(Terminal terminal, Parser parser, Completer completer, ShellOutput out)
            throws IOException {
        return LineReaderBuilder.builder()
                .terminal(terminal)
                .parser(parser)
                .completer(completer)
                .history(new DefaultHistory() {
                    @Override
                    public void add(Instant time, String line) {
                        if (!mayHoldSecret(line)) {
                            super.add(time, line);
                        }
                    }
                })
                .variable(LineReader.HISTORY_FILE, historyFile(out))
                .variable(LineReader.HISTORY_SIZE, HISTORY_ENTRIES)
                .variable(LineReader.HISTORY_FILE_SIZE, HISTORY_ENTRIES)
                .variable(LineReader.SECONDARY_PROMPT_PATTERN, "lightraft-# ")
                .variable(LineReader.BLINK_MATCHING_PAREN, 0)
                .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true) // SQL has its own uses for ! and \
                .option(LineReader.Option.HISTORY_REDUCE_BLANKS, false)
                .option(LineReader.Option.CASE_INSENSITIVE, true)
                .option(LineReader.Option.COMPLETE_MATCHER_TYPO, false)
                .option(LineReader.Option.INSERT_TAB, true)
                .build();
    }

    private static boolean mayHoldSecret(String line) {
        if (LOGIN.matcher(line).find() || URL_WITH_PASSWORD.matcher(line).find()) {
            return true;
        }
        return SECRET_WORD.matcher(line).find() && CONSTANT.matcher(line).find();
    }

    /** Returns the history file, which only its owner may read; null if there is to be none, or can't be. */
    private static @Nullable Path historyFile(ShellOutput out) throws IOException {
        String name = System.getenv("LIGHTRAFT_HISTORY");
        if ("".equals(name)) {
            return null;
        }
        Path file = name == null ? FileCommands.home().resolve(".lightraft_history") : Path.of(name);
        try {
            createPrivately(file);
            return Files.isRegularFile(file) ? file : null;
        } catch (IOException e) {
            out.notice("The history is not saved: " + FileErrors.reason(e) + "\n");
            return null;
        }
    }

    /** A new file is private from the start: whoever opened it before a chmod could go on reading it. */
    private static void createPrivately(Path file) throws IOException {
        Set<StandardOpenOption> options = Set.of(StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        if (!file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.newByteChannel(file, options).close();
            return;
        }
        Files.newByteChannel(file, options, PosixFilePermissions.asFileAttribute(OWNER_ONLY))
                .close();
        if (Files.isRegularFile(file)) { // not /dev/null
            Files.setPosixFilePermissions(file, OWNER_ONLY);
        }
    }
}
