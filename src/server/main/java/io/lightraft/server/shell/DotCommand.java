package io.lightraft.server.shell;

import io.lightraft.load.ShellCommand;
import io.lightraft.server.access.Login;
import io.lightraft.sql.text.SqlHead;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A line that begins with a dot.
 *
 * @param name the command with its dot, in lower case and not abbreviated
 * @param argument the rest of the line, without spaces around it and semicolons at its end
 * @param line the whole command, as typed
 */
public record DotCommand(String name, String argument, String line) {

    public static final String LOGIN = ".login";

    private static final Set<String> WITHOUT_LOGIN = Set.of(LOGIN, ".help", ".quit", ".exit");

    /** The commands of sqlite3 that may be abbreviated to their first letters. */
    private static final List<String> ABBREVIATED =
            List.of((".databases .fullschema .headers .help .indexes .mode .nullvalue .parameter .print .quit .schema"
                            + " .separator .show .tables .timeout .timer .width")
                    .split(" "));

    /** From this length, dot included, an ambiguous abbreviation means the first command that it fits. */
    private static final int MIN_AMBIGUOUS_CHARS = 4;

    private static final Pattern ONCE = Pattern.compile("(?is)\\.once\\s+\\S+(?<gap>\\s+)(?<sql>.*)");
    private static final Pattern NAME_AND_PASSWORD = Pattern.compile("\\S+\\s+(\\S+)\\s(.+)", Pattern.DOTALL);

    static DotCommand of(String line) {
        String[] words = withoutSemicolon(line).split("\\s+", 2);
        return new DotCommand(
                expandAbbreviation(words[0].toLowerCase(Locale.ROOT)), words.length > 1 ? words[1] : "", line);
    }

    public List<String> words() {
        return CommandWords.of(argument);
    }

    /** Whether sqlite3 would read or write a file for this command, or run a program. Later writes may rely on that. */
    public boolean usesFiles() {
        if (name.equals(".parameter")) {
            return false;
        }
        Matcher once = ONCE.matcher(line);
        if (once.matches()) {
            // Before a write it is Lightraft's .once KEY, and otherwise sqlite3's .once FILE.
            SqlHead head = SqlHead.of(once.group("sql"));
            return !head.countsRows() && !head.changesSchema();
        }
        ShellCommand meaning = ShellCommand.of(line);
        return meaning == ShellCommand.SAVES || meaning == ShellCommand.REFUSED;
    }

    /** Whether this is sqlite3's {@code .once FILE} with a space at the end, joined with the query on the next line. */
    boolean savesQuery() {
        Matcher parts = ONCE.matcher(line);
        return parts.matches() && parts.group("gap").contains("\n") && usesFiles();
    }

    /** Whether the command may only run after a login, if the cluster has users. */
    boolean needsLogin() {
        return !WITHOUT_LOGIN.contains(name);
    }

    /**
     * Returns the {@code Authorization} headers to try for a {@code .login}. A semicolon or a space around a password is
     * usually typed out of habit, but may belong to it. So the password comes without them first, and then as typed.
     */
    public List<String> credentials() {
        String[] words = argument.split("\\s+", 2);
        String header = words.length == 2 ? Login.basicHeader(words[0], words[1]) : "Bearer " + argument;
        Matcher typed = NAME_AND_PASSWORD.matcher(line);
        String asTyped = typed.matches() ? Login.basicHeader(typed.group(1), typed.group(2)) : header;
        return asTyped.equals(header) ? List.of(header) : List.of(header, asTyped);
    }

    private static String expandAbbreviation(String command) {
        List<String> meant =
                ABBREVIATED.stream().filter(name -> name.startsWith(command)).toList();
        boolean takesFirstMatch = !meant.isEmpty() && command.length() >= MIN_AMBIGUOUS_CHARS;
        boolean known = meant.size() == 1 || takesFirstMatch;
        return known ? meant.get(0) : command;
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
