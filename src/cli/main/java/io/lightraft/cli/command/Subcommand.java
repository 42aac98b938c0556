package io.lightraft.cli.command;

import io.lightraft.app.config.FileErrors;
import io.lightraft.app.config.StartupException;
import io.lightraft.app.start.StartOptions;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** A command such as {@code backup}. Picocli sets its annotated fields from the arguments; then it runs once. */
@Command(abbreviateSynopsis = true, usageHelpWidth = 120, descriptionHeading = "%n", optionListHeading = "%nOptions:%n")
public abstract class Subcommand {

    private static final Pattern PASSWORD_IN_URL = Pattern.compile(":(?!/).*@", Pattern.DOTALL);
    private static final Pattern PASSWORD_PROPERTY = Pattern.compile("(?i)(?<=password=)[^&;\\s]+");

    protected PrintStream out = System.out;
    protected PrintStream errors = System.err;
    private UnaryOperator<@Nullable String> properties = name -> null;

    @Option(names = "--lightraft.config", paramLabel = "FILE", description = "Use FILE instead of ./lightraft.toml.")
    private @Nullable String config;

    /** Does the work, and returns the exit code. */
    protected abstract int run() throws IOException, InterruptedException;

    /**
     * Runs the command, prints the reason if it fails, and returns the exit code.
     *
     * @param arguments the command line, whose passwords are left out of messages
     * @param properties looks up a system property; returns null if it is not set
     */
    public final int execute(
            List<String> arguments, PrintStream out, PrintStream errors, UnaryOperator<@Nullable String> properties) {
        this.out = out;
        this.errors = errors;
        this.properties = properties;
        try {
            return run();
        } catch (IOException | RuntimeException e) {
            errors.println(withoutPasswords(describe(e), arguments));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return ExitCode.FAILED;
    }

    /** Returns the error message for a failure of {@link #run}. */
    protected String describe(Exception failure) {
        return failure instanceof StartupException
                ? String.valueOf(failure.getMessage())
                : name() + " failed: " + FileErrors.reason(failure);
    }

    protected final String name() {
        return getClass().getAnnotation(Command.class).name();
    }

    /** Returns an error about wrong arguments, followed by the command's help.  */
    protected final StartupException usageError(String message) {
        String help =
                new CommandLine(this).setCommandName("lightraft " + name()).getUsageMessage();
        return new StartupException(message + "\n" + help.stripTrailing());
    }

    /** Returns the options that a node would start with, given these arguments and {@code --lightraft.config}. */
    protected final StartOptions startOptions(List<String> arguments) {
        List<String> all = new ArrayList<>(arguments);
        if (config != null) {
            all.add("--lightraft.config=" + config);
        }
        return StartOptions.of(all.toArray(String[]::new), properties);
    }

    /** Returns the path of {@code lightraft.toml}. The file need not exist. */
    protected final Path configFile() {
        return startOptions(List.of()).config();
    }

    protected static Path path(String text) {
        try {
            return Path.of(text);
        } catch (InvalidPathException e) {
            throw new StartupException("\"" + text + "\" is not a valid file name: " + e.getReason());
        }
    }

    /** A URL in the wrong position is taken for a file or an option, and a message may then repeat it. */
    public static String withoutPasswords(String message, List<String> arguments) {
        String shown = message;
        for (String argument : arguments) {
            Matcher password = PASSWORD_IN_URL.matcher(argument);
            if (password.find()) {
                String inPath = password.group().replaceAll("/+", "/");
                shown = shown.replace(password.group(), ":***@").replace(inPath, ":***@");
            }
        }
        return PASSWORD_PROPERTY.matcher(shown).replaceAll("***");
    }

    protected static void removeShutdownHook(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // A signal is ending the process, so the hook is running.
        }
    }
}
