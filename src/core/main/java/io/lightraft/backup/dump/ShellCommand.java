package io.lightraft.backup.dump;

import java.util.Arrays;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/** A dot command of sqlite3 in a script, and what it means here. */
enum ShellCommand {

    /** The command is ignored: it only changes how sqlite3 prints, or writes somewhere else. */
    IGNORED(".auth .backup .bail .binary .cd .changes .check .connection .crlf .crnl .databases .dbconfig .dbinfo"
            + " .dbtotxt .dump .echo .eqp .excel .expert .explain .filectrl .fullschema .header .headers .help .indexes"
            + " .indices .intck .limit .lint .log .mode .nonce .nullvalue .once .output .print .progress .prompt .recover"
            + " .save .scanstats .schema .selftest .separator .sha3sum .show .stats .tables .testcase .testctrl .timeout"
            + " .timer .trace .version .vfsinfo .vfslist .vfsname .width .www"),

    /** The command ends the script: nothing after it is read. */
    ENDS(".exit .quit"),

    /** The command is refused, because later statements may rely on its effect. */
    REFUSED(".archive .clone .import .imposter .load .open .parameter .read .restore .session .shell .system"
            + " .unmodule");

    private final Set<String> names;

    ShellCommand(String names) {
        this.names = new TreeSet<>(Arrays.asList(names.split(" ")));
    }

    /**
     * Classifies a dot command.
     *
     * @param name the command as it was typed; like sqlite3, this accepts a prefix
     */
    static ShellCommand of(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        for (ShellCommand meaning : values()) {
            if (meaning.names.contains(lower)) {
                return meaning;
            }
        }
        for (ShellCommand meaning : values()) {
            if (meaning.names.stream().anyMatch(known -> known.startsWith(lower))) {
                return meaning;
            }
        }
        return REFUSED; // unknown, so assume the worst
    }
}
