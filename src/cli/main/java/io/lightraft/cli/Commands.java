package io.lightraft.cli;

import io.lightraft.cli.backup.BackupsCommand;
import io.lightraft.cli.backup.RestoreCommand;
import io.lightraft.cli.backup.UndoCommand;
import io.lightraft.cli.changes.ChangesCommand;
import io.lightraft.cli.command.ExitCode;
import io.lightraft.cli.command.Subcommand;
import io.lightraft.cli.offline.RecoverCommand;
import io.lightraft.cli.offline.SkipCommand;
import io.lightraft.cli.remote.BackupCommand;
import io.lightraft.cli.remote.ImportCommand;
import io.lightraft.cli.remote.LoadCommand;
import io.lightraft.cli.shell.SqlCommand;
import java.io.PrintStream;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** All commands. To add one, write a {@link Subcommand} and list it here. */
@Command(
        name = "lightraft",
        customSynopsis = {"lightraft [OPTIONS]", "       lightraft COMMAND [ARGUMENTS]"},
        description = """

                Without a command, starts this machine's node of lightraft.toml, or all nodes if they are all on this machine.

                Options:
                  --node.index=N           Start node N. As the first argument, N alone does the same.
                  --lightraft.config=FILE  Use FILE instead of ./lightraft.toml.
                  --KEY=VALUE              Set a Spring Boot property, such as --logging.level.io.lightraft=debug.
                  --version                Print the version and the commit.
                  -h, --help               Print this help. After a command, print the help for that command.
                """,
        usageHelpWidth = 120)
public final class Commands {

    private static final List<Class<? extends Subcommand>> ALL = List.of(
            SqlCommand.class,
            BackupCommand.class,
            LoadCommand.class,
            ImportCommand.class,
            ChangesCommand.class,
            BackupsCommand.class,
            RestoreCommand.class,
            UndoCommand.class,
            RecoverCommand.class,
            SkipCommand.class,
            TrainingRun.class);

    private Commands() {}

    /** Returns the help for a command, or the general help if there is no command with this name. */
    public static String help(String name) {
        CommandLine all = parser(name);
        return all.getSubcommands().getOrDefault(name, all).getUsageMessage(Ansi.OFF);
    }

    /**
     * Runs the command that the first argument names, and returns its exit code.
     *
     * @param properties looks up a system property; returns null if it is not set
     */
    public static int run(
            PrintStream out, PrintStream errors, UnaryOperator<@Nullable String> properties, String... arguments) {
        List<String> words = List.of(arguments);
        Subcommand command = parse(words, errors);
        return command == null ? ExitCode.FAILED : command.execute(words, out, errors, properties);
    }

    /** Returns the command with its options set, or prints the mistake and returns null. */
    static @Nullable Subcommand parse(List<String> words, PrintStream errors) {
        return isSqlWithoutOptions(words)
                ? new SqlCommand(words.subList(1, words.size()))
                : Parser.parse(words, errors);
    }

    /** Then there is nothing to parse, and loading picocli would double the time that a statement takes. */
    private static boolean isSqlWithoutOptions(List<String> words) {
        return words.get(0).equals("sql") && words.stream().noneMatch(word -> word.startsWith("-"));
    }

    /** A class of its own, because the JVM loads the exceptions that a class catches. */
    static final class Parser {

        private Parser() {}

        static @Nullable Subcommand parse(List<String> words, PrintStream errors) {
            try {
                return parser(words.get(0))
                        .parseArgs(words.toArray(String[]::new))
                        .subcommand()
                        .commandSpec()
                        .commandLine()
                        .getCommand();
            } catch (ParameterException e) {
                String message = e instanceof UnmatchedArgumentException unknown
                        ? "unknown argument " + unknown.getUnmatched().get(0)
                        : String.valueOf(e.getMessage());
                errors.println(Subcommand.withoutPasswords(message, words));
                errors.print(help(words.get(0)));
                return null;
            }
        }
    }

    /** Picocli takes long to inspect a class, so it gets only the named command, if there is one. */
    private static CommandLine parser(String name) {
        List<Class<? extends Subcommand>> named = ALL.stream()
                .filter(type -> type.getAnnotation(Command.class).name().equals(name))
                .toList();
        CommandLine parser = new CommandLine(new Commands());
        (named.isEmpty() ? ALL : named).forEach(parser::addSubcommand);
        return parser.setExpandAtFiles(false) // a file name may start with @
                .setOverwrittenOptionsAllowed(true)
                .setAllowOptionsAsOptionParameters(true);
    }
}
