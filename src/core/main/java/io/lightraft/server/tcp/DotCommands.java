package io.lightraft.server.tcp;

import io.lightraft.backup.dump.ShellCommand;
import io.lightraft.common.DurationText;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.server.tcp.table.TableWriter;
import io.lightraft.sql.Session;
import io.lightraft.sql.SqlEngine;
import io.lightraft.sql.api.KeyReusedException;
import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.WriteOptions;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.StatementScanner;
import java.io.IOException;
import java.io.Writer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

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
            .exit                 end the session
            .help                 this text
            .login NAME PASSWORD  log in as this user; or use .login TOKEN
            .multiline [on|off]   off: a line ends a statement, too
            .nodes                the members of the cluster
            .once KEY STATEMENT;  a write with an idempotency key: a retry returns the first result
            .parameter set :NAME VALUE, unset :NAME, list, clear: values for the statements that follow
            .quit                 end the session
            .schema [PATTERN]     the CREATE statements of all tables, or of the matching ones
            .status               this node's state
            .tables [PATTERN]     the names of tables and views
            .timer [on|off]       on: print how long each statement took
            .indexes, .databases and .show are as in sqlite3. .headers, .mode and other output options
            are accepted, and change nothing.
            Anything else is SQL: a statement ends at its ; and may span lines. Errors name the line where it began.
            """;

    private static final Set<String> WITHOUT_ARGUMENT = Set.of(".continue", ".nodes", ".status");
    private static final Set<String> WITHOUT_LOGIN = Set.of(SessionLogin.COMMAND, ".help", ".quit", ".exit");

    /** Commands of sqlite3 that are accepted and do nothing: they change how it prints, or what it protects. */
    private static final Set<String> WITHOUT_EFFECT =
            Set.of((".binary .changes .connection .crlf .crnl .dbconfig .echo .eqp .explain .header .headers .log .mode"
                            + " .nullvalue .progress .prompt .scanstats .separator .stats .timeout .trace .width")
                    .split(" "));

    /** The commands of sqlite3 that may be abbreviated to their first letters. */
    private static final List<String> ABBREVIATED =
            List.of((".databases .fullschema .headers .help .indexes .mode .nullvalue .parameter .print .quit .schema"
                            + " .separator .show .tables .timeout .timer .width")
                    .split(" "));

    private static final Pattern ONCE = Pattern.compile("(?is)\\.once\\s+\\S+(?<gap>\\s+)(?<sql>.*)");

    private final SqlEngine engine;
    private final Session session;
    private final SessionLogin login;
    private final Supplier<ReplicaStatus> status;
    private final ShellSettings settings;
    private final Failures failures;
    private final SchemaCommands schema;
    private final ParameterCommands parameters;
    private final Writer out;

    DotCommands(
            SqlEngine engine,
            Session session,
            SessionLogin login,
            Supplier<ReplicaStatus> status,
            ShellSettings settings,
            Failures failures,
            ParameterCommands parameters,
            Writer out) {
        this.parameters = parameters;
        this.engine = engine;
        this.session = session;
        this.login = login;
        this.status = status;
        this.settings = settings;
        this.failures = failures;
        this.schema = new SchemaCommands(engine, session, settings, out);
        this.out = out;
    }

    /** Whether sqlite3 would read or write a file for this command, or run a program. Later writes may rely on that. */
    static boolean usesFiles(String line) {
        if (!line.startsWith(".") || commandOf(line).equals(".parameter")) {
            return false;
        }
        Matcher once = ONCE.matcher(line);
        if (once.matches()) {
            SqlHead head = SqlHead.of(once.group("sql"));
            return !head.countsRows() && !head.changesSchema();
        }
        ShellCommand meaning = ShellCommand.of(line);
        return meaning == ShellCommand.SAVES || meaning == ShellCommand.REFUSED;
    }

    /** Whether the command may only run after a login, if the cluster has users. */
    static boolean needsLogin(String line) {
        return !WITHOUT_LOGIN.contains(commandOf(line));
    }

    /** Returns the full name of a line's command, in lower case. */
    private static String commandOf(String line) {
        return expandAbbreviation(withoutSemicolon(line).split("\\s+", 2)[0].toLowerCase(Locale.ROOT));
    }

    void dispatch(String line, TableWriter table) throws IOException {
        String[] words = withoutSemicolon(line).split("\\s+", 2);
        String command = commandOf(line);
        String argument = words.length > 1 ? words[1] : "";
        if (WITHOUT_ARGUMENT.contains(command) && !argument.isEmpty()) {
            table.error(command + " takes no argument, but got \"" + argument + "\". Usage: " + command);
            return;
        }
        switch (command) {
            case ".bail" -> bail(argument, table);
            case ".consistency" -> consistency(argument, table);
            case ".databases" -> schema.listDatabases(table);
            case ".continue" -> out.write(failures.resume());
            case ".fullschema" -> schema.print("", table);
            case ".help" -> help(argument, table);
            case ".indexes", ".indices" -> schema.listIndexes(argument, table);
            case SessionLogin.COMMAND -> login.run(argument, line, table);
            case ".multiline" -> settings.multiline = onOrOff(command, argument, settings.multiline, table);
            case ".nodes" -> StatusTables.nodes(status.get(), table);
            case ".once" -> once(line, argument, table);
            case ".parameter" -> parameters.run(argument, table);
            case ".print" -> out.write(String.join(" ", CommandWords.of(argument)) + "\n");
            case ".quit", ".exit" -> settings.quit = true;
            case ".schema" -> schema.print(argument, table);
            case ".show" -> show();
            case ".status" -> StatusTables.status(status.get(), table);
            case ".tables" -> schema.listTables(argument, table);
            case ".timer" -> settings.timer = onOrOff(command, argument, settings.timer, table);
            case ".import", ".open", ".read", ".restore" ->
                table.failed(
                        SqlErrors.REFUSED,
                        command
                                + " is not supported: a node can't read your files. Send the SQL itself, for example with"
                                + " nc HOST PORT < FILE");
            case ".backup", ".dump", ".excel", ".output", ".save" -> {
                if (usesFiles(line)) {
                    table.error(command
                            + " is not supported: a node can't write your files. Use java -jar lightraft.jar backup"
                            + " app.sql (docs/backups.md)");
                }
            }
            case ".cd", ".shell", ".system" ->
                table.error(command + " is not supported: a node can't run programs. Run it in your own shell.");
            default -> {
                if (!WITHOUT_EFFECT.contains(command)) {
                    table.error("unknown command " + command + ". Type .help for a list.");
                }
            }
        }
    }

    private static String expandAbbreviation(String command) {
        List<String> meant =
                ABBREVIATED.stream().filter(name -> name.startsWith(command)).toList();
        boolean known = meant.size() == 1 || !meant.isEmpty() && command.length() > 3;
        return known ? meant.get(0) : command;
    }

    /** Prints the whole help, or only the entries of the commands that begin with the argument. */
    private void help(String argument, TableWriter table) throws IOException {
        String beginning = argument.startsWith(".") ? argument : "." + argument;
        StringBuilder found = new StringBuilder();
        boolean asked = false;
        for (String line : HELP.formatted(levels()).split("(?<=\n)")) {
            asked = line.startsWith(" ") ? asked : line.startsWith(beginning);
            found.append(asked || argument.isEmpty() ? line : "");
        }
        if (found.isEmpty()) {
            table.error("no help for " + beginning + ". Type .help for a list of commands.");
        } else {
            out.write(found.toString());
        }
    }

    private void show() throws IOException {
        out.write("        bail: " + failures.bail().name().toLowerCase(Locale.ROOT) + "\n"
                + " consistency: " + name(settings.readLevel) + "\n"
                + "   multiline: " + (settings.multiline ? "on" : "off") + "\n"
                + "       timer: " + (settings.timer ? "on" : "off") + "\n");
    }

    private void bail(String argument, TableWriter table) throws IOException {
        if (argument.isEmpty()) {
            out.write(failures.bail().name().toLowerCase(Locale.ROOT) + "\n");
            return;
        }
        for (Failures.Bail known : Failures.Bail.values()) {
            if (known.name().equalsIgnoreCase(argument)) {
                failures.bail(known);
                return;
            }
        }
        table.error("invalid argument \"" + argument + "\". Usage: .bail on|off|auto");
    }

    private void consistency(String argument, TableWriter table) throws IOException {
        if (argument.isEmpty()) {
            out.write(name(settings.readLevel)
                    + (settings.freshness == null ? "" : " " + settings.freshness.toMillis() + "ms") + "\n");
            return;
        }
        String[] words = argument.split("\\s+", 2);
        ReadLevel level = null;
        for (ReadLevel known : ReadLevel.values()) {
            if (name(known).equalsIgnoreCase(words[0])) {
                level = known;
            }
        }
        if (level == null) {
            table.error("unknown level \"" + words[0] + "\". Usage: .consistency LEVEL, one of " + levels() + ".");
            return;
        }
        if (words.length > 1 && level != ReadLevel.NONE) {
            table.error("a freshness applies only to the level none. Usage: .consistency none 2s");
            return;
        }
        Duration freshness = words.length > 1 ? DurationText.parseOrSeconds(words[1]) : null;
        if (words.length > 1 && freshness == null) {
            table.error("\"" + words[1]
                    + "\" is not a duration. Usage: .consistency none TIME, where TIME is the maximum time"
                    + " since the last contact with the leader, such as 500ms, 2s or 1m.");
            return;
        }
        settings.freshness = freshness;
        settings.readLevel = level;
    }

    private void once(String line, String argument, TableWriter table) throws IOException {
        String[] words = argument.split("\\s+", 2);
        Matcher parts = ONCE.matcher(line);
        // sqlite3's .once FILE, with a space at the end of its line, has been joined with the query after it.
        boolean savesQuery = parts.matches() && parts.group("gap").contains("\n") && usesFiles(line);
        if (words.length < 2 || savesQuery) {
            table.error("the key or the statement is missing. Usage: .once KEY STATEMENT");
            return;
        }
        if (session.isInTransaction()) {
            table.error(".once can't be used while a transaction is open. COMMIT or ROLLBACK it first.");
            return;
        }
        if (failures.holdsWrites()) {
            table.error("not run: it may depend on an earlier write that failed. Type .continue to let writes"
                    + " run again.");
            return;
        }
        List<Statement> statements = StatementScanner.split(words[1]).stream()
                .map(sql -> parameters.bind(Statement.of(sql)))
                .toList();
        try {
            engine.execute(
                    session, statements, new WriteOptions(statements.size() > 1, settings.timeout, words[0]), table);
            if (statements.size() > 1 && table.hasFailed()) {
                table.error("no statement on this line was applied");
            }
        } catch (KeyReusedException e) {
            table.error(String.valueOf(e.getMessage()));
        }
    }

    private static String levels() {
        return Arrays.stream(ReadLevel.values()).map(DotCommands::name).collect(Collectors.joining(", "));
    }

    private static String name(ReadLevel level) {
        return level.name().toLowerCase(Locale.ROOT);
    }

    private boolean onOrOff(String command, String argument, boolean now, TableWriter table) throws IOException {
        switch (argument.toLowerCase(Locale.ROOT)) {
            case "on":
                return true;
            case "off":
                return false;
            case "":
                out.write(now ? "on\n" : "off\n");
                return now;
            default:
                table.error("invalid argument \"" + argument + "\". Usage: " + command + " on|off");
                return now;
        }
    }

    /** Removes trailing semicolons, as people end commands the way they end SQL. */
    private static String withoutSemicolon(String line) {
        int end = line.length();
        while (end > 0 && (line.charAt(end - 1) == ';' || Character.isWhitespace(line.charAt(end - 1)))) {
            end--;
        }
        return line.substring(0, end).strip();
    }
}
