package io.lightraft.server.shell;

import io.lightraft.server.format.OutputMode;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Runs the commands that set the output format. They take the same arguments as in sqlite3. */
record FormatCommands(ShellOutput out) {

    private static final Set<String> ON = Set.of("on", "yes", "true", "1");
    private static final Set<String> OFF = Set.of("off", "no", "false", "0");

    /** Of the options, only {@code --exact} counts. Those of sqlite3, such as {@code --wrap}, are ignored. */
    void mode(List<String> words, ResultPrinter printer) throws IOException {
        if (words.isEmpty()) {
            out.write("current output mode: " + out.format().mode() + "\n");
            return;
        }
        List<String> names =
                words.stream().filter(word -> !word.startsWith("-")).toList();
        OutputMode mode = names.isEmpty() ? out.format().mode() : OutputMode.of(names.get(0));
        if (mode == null) {
            printer.error("unknown mode \"" + names.get(0) + "\". Usage: .mode MODE, one of " + OutputMode.names());
            return;
        }
        out.format().mode(mode, words.contains("--exact"));
        out.format().table(names.size() > 1 ? names.get(1) : "table");
    }

    void headers(String argument, ResultPrinter printer) throws IOException {
        String word = argument.toLowerCase(Locale.ROOT);
        if (word.isEmpty()) {
            out.write(out.format().headers() ? "on\n" : "off\n");
        } else if (ON.contains(word) || OFF.contains(word)) {
            out.format().headers(ON.contains(word));
        } else {
            printer.error("invalid argument \"" + argument + "\". Usage: .headers on|off");
        }
    }

    void separator(DotCommand command, ResultPrinter printer) throws IOException {
        // A semicolon alone is the separator, not the end of the command.
        List<String> words =
                command.argument().isEmpty() && command.line().contains(";") ? List.of(";") : command.words();
        if (words.isEmpty() || words.size() > 2) {
            printer.error("expected one or two separators. Usage: .separator COLUMN [ROW]");
            return;
        }
        out.format().separator(words.get(0).replace("\\t", "\t"));
        if (words.size() == 2) {
            out.format().lineEnd(words.get(1).replace("\\r", "\r").replace("\\n", "\n"));
        }
    }

    void nullValue(List<String> words, ResultPrinter printer) throws IOException {
        if (words.size() == 1) {
            out.format().nullValue(words.get(0));
        } else {
            printer.error("expected one text. Usage: .nullvalue TEXT");
        }
    }
}
