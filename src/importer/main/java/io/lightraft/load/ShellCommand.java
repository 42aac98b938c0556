package io.lightraft.load;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** A dot command of sqlite3 in a script, and what it means here. */
public enum ShellCommand {
    /** The command is ignored: it only changes how sqlite3 prints, or what it protects. */
    IGNORED(".auth .bail .binary .cd .changes .check .connection .crlf .crnl .databases .dbconfig .dbinfo"
            + " .echo .eqp .expert .explain .filectrl .fullschema .header .headers .help .indexes"
            + " .indices .intck .limit .lint .log .mode .nonce .nullvalue .print .progress .prompt"
            + " .scanstats .schema .selftest .separator .sha3sum .show .stats .tables .testcase .testctrl .timeout"
            + " .timer .trace .version .vfsinfo .vfslist .vfsname .width"),

    /** The command would save data outside the database, which a node can't do. No write may follow it. */
    SAVES(".backup .dbtotxt .dump .excel .once .output .recover .save .www"),

    /** The command ends the script: nothing after it is read. */
    ENDS(".exit .quit"),

    /** The command is refused, because later statements may rely on its effect. */
    REFUSED(".archive .clone .import .imposter .load .open .parameter .read .restore .session .shell .system"
            + " .unmodule"),

    /** Not a command of sqlite3. */
    UNKNOWN("");

    private static final Pattern OUTPUT_TO_NO_FILE = Pattern.compile(
            "(?i)\\.o(u|ut|utp|utpu|utput)?(\\s+['\"]?(stdout|stderr|off|nul|/dev/null)['\"]?)?[\\s;]*");

    /** What sqlite3 runs for the prefixes that also begin a harmless command. */
    private static final Map<String, String> ABBREVIATIONS = Map.of(
            ".c", ".clone", ".d", ".dump", ".ex", ".exit", ".i", ".import", ".l", ".load", ".lo", ".load", ".sh",
            ".shell");

    private final Set<String> names;

    ShellCommand(String names) {
        this.names = new TreeSet<>(Arrays.asList(names.split(" ")));
    }

    /** Returns the first word of a command. */
    static String name(String line) {
        return line.split("[\\s;]", 2)[0];
    }

    /**
     * Classifies a dot command.
     *
     * @param line the command with its arguments; like sqlite3, this accepts a prefix of its name
     */
    public static ShellCommand of(String line) {
        if (OUTPUT_TO_NO_FILE.matcher(line).matches()) {
            return IGNORED;
        }
        String lower = name(line).toLowerCase(Locale.ROOT);
        String command = ABBREVIATIONS.getOrDefault(lower, lower);
        for (ShellCommand meaning : values()) {
            if (meaning.names.contains(command)) {
                return meaning;
            }
        }
        for (ShellCommand meaning : values()) {
            if (meaning.names.stream().anyMatch(known -> known.startsWith(lower))) {
                return meaning;
            }
        }
        return UNKNOWN;
    }
}
