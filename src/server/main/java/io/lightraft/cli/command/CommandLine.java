package io.lightraft.cli.command;

import io.lightraft.app.config.StartupException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of a command: options such as {@code --to TIME} or {@code --to=TIME}, flags, and plain words, in any
 * order.
 *
 * @param values the values of the options, by option name
 * @param flags the flags that were given
 */
public record CommandLine(Map<String, String> values, Set<String> flags, List<String> words) {

    private static final String CONFIG = "--lightraft.config";

    /**
     * Parses the arguments. Every command also accepts {@code --lightraft.config}.
     *
     * @param usage the command's usage text, shown after a mistake
     * @param withValue the options that take a value
     */
    public static CommandLine of(List<String> arguments, String usage, Set<String> withValue, Set<String> flags) {
        Map<String, String> values = new HashMap<>();
        List<String> words = new ArrayList<>();
        Set<String> given = new HashSet<>();
        for (int i = 0; i < arguments.size(); i++) {
            String argument = arguments.get(i);
            int equals = argument.indexOf('=');
            String name = equals < 0 ? argument : argument.substring(0, equals);
            if (flags.contains(argument)) {
                given.add(argument);
            } else if (!argument.startsWith("-") || argument.equals("-")) {
                words.add(argument);
            } else if (!withValue.contains(name) && !name.equals(CONFIG)) {
                throw new StartupException("unknown option " + argument + "\n" + usage);
            } else if (equals >= 0) {
                values.put(name, argument.substring(equals + 1));
            } else if (i + 1 < arguments.size()) {
                values.put(name, arguments.get(++i));
            } else {
                throw new StartupException(name + " needs a value\n" + usage);
            }
        }
        return new CommandLine(values, given, words);
    }

    public @Nullable String value(String name) {
        return values.get(name);
    }

    /**
     * Returns the path of {@code lightraft.toml}. The file need not exist.
     *
     * @param properties looks up system properties, as for a node's start
     */
    public Path config(UnaryOperator<@Nullable String> properties) {
        String file = value(CONFIG);
        String[] arguments = file == null ? new String[0] : new String[] {CONFIG + "=" + file};
        return StartOptions.of(arguments, properties).config();
    }

    public static Path path(String text) {
        try {
            return Path.of(text);
        } catch (InvalidPathException e) {
            throw new StartupException("\"" + text + "\" can't be the name of a file: " + e.getReason());
        }
    }
}
