package io.lightraft.server.shell;

import io.lightraft.common.DurationText;
import io.lightraft.server.format.OutputMode;
import io.lightraft.sql.api.KeyReusedException;
import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.text.StatementScanner;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs commands that begin with a dot, such as {@code .help}, {@code .status} and {@code .tables}. Confined to the session.
 */
final class DotCommands {

    private static final String HELP = """
            .bail [on|off|auto]   what happens after an error. on: the session ends
                                  auto: COMMIT rolls back a transaction in which a statement failed
                                  off: COMMIT commits what succeeded, as in sqlite3
            .consistency [LEVEL]  show or set the read consistency: %s;
                                  none 2s: fail if the last contact with the leader is older
            .continue             let writes run again. After the cluster refuses or fails a write,
                                  later writes are skipped, because they may depend on it
            .dialect [NAME]       show or set the SQL of this session: sqlite or postgresql-15;
                                  postgresql-15 zone=Europe/Berlin: if the application's URL has that
            .errorcodes [on|off]  on: a statement's error begins with its code, as in [SQLITE_BUSY]
            .exit                 end the session
            .help                 this text
            .headers [on|off]     whether results begin with the column names
            .login NAME PASSWORD  log in as this user; or use .login TOKEN
            .mode [MODE]          the output format: %s
                                  csv --exact: quotes around text that looks like a number
            .multiline [on|off]   off: a line ends a statement, too
            .nodes                the members of the cluster
            .nullvalue TEXT       what to print for NULL
            .once KEY STATEMENT;  a write with an idempotency key: a retry returns the first result
            .parameter set :NAME VALUE, unset :NAME, list, clear: values for the statements that follow
            .quit                 end the session
            .schema [PATTERN]     the CREATE statements of all tables, or of the matching ones
            .separator COL [ROW]  what to print between columns, and after rows
            .status               this node's state
            .tables [PATTERN]     the names of tables and views
            .timer [on|off]       on: print how long each statement took
            """;

    private static final String HELP_END = """
            .indexes, .databases and .show are as in sqlite3. .width and other options are accepted, and change nothing.
            Anything else is SQL: a statement ends at its ; and may span lines. Errors name the line where it began.
            """;

    private static final Set<String> WITHOUT_ARGUMENT = Set.of(".continue", ".nodes", ".status");

    /** Commands of sqlite3 and psql that are accepted and do nothing: they change how those print, or what they protect. */
    private static final Set<String> WITHOUT_EFFECT =
            Set.of((".binary .changes .connection .crlf .crnl .dbconfig .echo .eqp .explain .log"
                            + " .progress .prompt .scanstats .stats .timeout .trace .width \\restrict \\unrestrict")
                    .split(" "));

    private final ShellBackend backend;
    private final ShellHost host;
    private final ShellSettings settings;
    private final Failures failures;
    private final SchemaCommands schema;
    private final ParameterCommands parameters;
    private final DialectCommands dialects;
    private final FormatCommands formats;
    private final ShellOutput out;

    DotCommands(
            ShellBackend backend,
            ShellHost host,
            ShellSettings settings,
            Failures failures,
            ParameterCommands parameters,
            DialectCommands dialects,
            ShellOutput out) {
        this.dialects = dialects;
        this.parameters = parameters;
        this.backend = backend;
        this.host = host;
        this.settings = settings;
        this.failures = failures;
        this.schema = new SchemaCommands(backend, out);
        this.formats = new FormatCommands(out);
        this.out = out;
    }

    /** Returns the entries of the help, each of which begins with its command. */
    List<String> helpEntries() {
        String text = HELP.formatted(levels(), OutputMode.names()) + host.help();
        return Stream.of(text.split("(?m)^(?=\\.)")).sorted().toList();
    }

    void dispatch(DotCommand typed, ResultPrinter printer) throws IOException {
        if (host.run(typed, printer)) {
            return;
        }
        String command = typed.name();
        String argument = typed.argument();
        if (WITHOUT_ARGUMENT.contains(command) && !argument.isEmpty()) {
            printer.error(command + " takes no argument, but got \"" + argument + "\". Usage: " + command);
            return;
        }
        switch (command) {
            case ".bail" -> bail(argument, printer);
            case ".consistency" -> consistency(argument, printer);
            case ".databases" -> schema.listDatabases(printer);
            case ".continue" -> out.notice(failures.resume());
            case ".dialect" ->
                dialects.run(typed.words(), backend.isInTransaction() || failures.lostTransaction(), printer);
            case ".errorcodes" -> out.showErrorCodes(readSwitch(command, argument, out.showsErrorCodes(), printer));
            case ".fullschema" -> schema.print("", printer);
            case ".help" -> help(argument, printer);
            case ".indexes", ".indices" -> schema.listIndexes(argument, printer);
            case ".headers" -> formats.headers(argument, printer);
            case ".mode" -> formats.mode(typed.words(), printer);
            case ".nullvalue" -> formats.nullValue(typed.words(), printer);
            case ".separator" -> formats.separator(typed, printer);
            case ".multiline" -> settings.multiline = readSwitch(command, argument, settings.multiline, printer);
            case ".nodes" -> StatusTables.nodes(backend.status(), printer);
            case ".once" -> once(typed, printer);
            case ".parameter" -> parameters.run(argument, printer);
            case ".print" -> out.write(String.join(" ", typed.words()) + "\n");
            case ".quit", ".exit" -> settings.quit = true;
            case ".schema" -> schema.print(argument, printer);
            case ".show" -> show();
            case ".status" -> StatusTables.status(backend.status(), printer);
            case ".tables" -> schema.listTables(argument, printer);
            case ".timer" -> settings.timer = readSwitch(command, argument, settings.timer, printer);
            default -> {
                if (!WITHOUT_EFFECT.contains(command)) {
                    printer.error("unknown command " + command + ". Type .help for a list.");
                }
            }
        }
    }

    /** Prints the whole help, or only the entries of the commands that begin with the argument. */
    private void help(String argument, ResultPrinter printer) throws IOException {
        String beginning = argument.startsWith(".") ? argument : "." + argument;
        StringBuilder found = new StringBuilder();
        helpEntries().stream().filter(entry -> entry.startsWith(beginning)).forEach(found::append);
        HELP_END.lines()
                .filter(line -> argument.isEmpty() || line.startsWith(beginning))
                .forEach(line -> found.append(line).append('\n'));
        if (found.isEmpty()) {
            printer.error("no help for " + beginning + ". Type .help for a list of commands.");
        } else {
            out.write(found.toString());
        }
    }

    private void show() throws IOException {
        out.write("        bail: " + name(failures.bail()) + "\n"
                + " consistency: " + name(settings.readLevel) + "\n"
                + "   multiline: " + onOrOff(settings.multiline) + "\n"
                + "       timer: " + onOrOff(settings.timer) + "\n");
    }

    private void bail(String argument, ResultPrinter printer) throws IOException {
        if (argument.isEmpty()) {
            out.write(name(failures.bail()) + "\n");
            return;
        }
        Failures.Bail mode = named(Failures.Bail.values(), argument);
        if (mode == null) {
            printer.error("invalid argument \"" + argument + "\". Usage: .bail on|off|auto");
        } else {
            failures.bail(mode);
        }
    }

    private void consistency(String argument, ResultPrinter printer) throws IOException {
        if (argument.isEmpty()) {
            out.write(name(settings.readLevel)
                    + (settings.freshness == null ? "" : " " + settings.freshness.toMillis() + "ms") + "\n");
            return;
        }
        String[] words = argument.split("\\s+", 2);
        ReadLevel level = named(ReadLevel.values(), words[0]);
        if (level == null) {
            printer.error("unknown level \"" + words[0] + "\". Usage: .consistency LEVEL, one of " + levels() + ".");
            return;
        }
        if (words.length > 1 && level != ReadLevel.NONE) {
            printer.error("a maximum staleness can be set only for the level none. Usage: .consistency none 2s");
            return;
        }
        Duration freshness = words.length > 1 ? DurationText.parseOrSeconds(words[1]) : null;
        if (words.length > 1 && freshness == null) {
            printer.error("\"" + words[1]
                    + "\" is not a duration. Usage: .consistency none TIME, where TIME is the maximum time"
                    + " since the last contact with the leader, such as 500ms, 2s or 1m.");
            return;
        }
        settings.freshness = freshness;
        settings.readLevel = level;
    }

    private void once(DotCommand typed, ResultPrinter printer) throws IOException {
        String[] words = typed.argument().split("\\s+", 2);
        if (words.length < 2 || typed.savesQuery()) {
            printer.error("the key or the statement is missing. Usage: .once KEY STATEMENT");
            return;
        }
        if (backend.isInTransaction() || failures.lostTransaction()) {
            printer.error(".once can't be used while a transaction is open. COMMIT or ROLLBACK it first.");
            return;
        }
        if (failures.holdsWrites()) {
            printer.error("not run: it may depend on an earlier write that failed. Type .continue to let writes"
                    + " run again.");
            return;
        }
        List<Statement> statements = StatementScanner.split(words[1]).stream()
                .map(sql -> parameters.bind(Statement.of(sql)))
                .toList();
        try {
            backend.writeOnce(words[0], statements, printer);
            if (statements.size() > 1 && printer.hasFailed()) {
                printer.error("no statement on this line was applied");
            }
        } catch (KeyReusedException e) {
            printer.failed(SqlErrors.KEY_REUSED, String.valueOf(e.getMessage()));
        }
    }

    private static String levels() {
        return Arrays.stream(ReadLevel.values()).map(DotCommands::name).collect(Collectors.joining(", "));
    }

    private static String name(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private static <E extends Enum<E>> @Nullable E named(E[] constants, String name) {
        for (E constant : constants) {
            if (constant.name().equalsIgnoreCase(name)) {
                return constant;
            }
        }
        return null;
    }

    private static String onOrOff(boolean isOn) {
        return isOn ? "on" : "off";
    }

    /** Returns a switch's new value. Without an argument it prints the current one, and after a wrong one keeps it. */
    private boolean readSwitch(String command, String argument, boolean now, ResultPrinter printer) throws IOException {
        String word = argument.toLowerCase(Locale.ROOT);
        if (word.equals("on") || word.equals("off")) {
            return word.equals("on");
        }
        if (word.isEmpty()) {
            out.write(onOrOff(now) + "\n");
        } else {
            printer.error("invalid argument \"" + argument + "\". Usage: " + command + " on|off");
        }
        return now;
    }
}
