package io.lightraft;

import io.lightraft.app.Launcher;
import io.lightraft.app.start.StartOptions;
import io.lightraft.cli.Commands;
import io.lightraft.cli.StopSignals;
import io.lightraft.cli.command.StandardStreams;
import io.lightraft.common.DaemonThreads;
import io.lightraft.server.console.BuildCommit;
import java.security.Security;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.helpers.NOP_FallbackServiceProvider;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;

/**
 * The entry point. Runs the command that the first argument names. Without a command, starts one node or all nodes of
 * {@code lightraft.toml}.
 */
public final class Lightraft {

    private static final UnaryOperator<@Nullable String> SETTINGS =
            StartOptions.settings(System::getProperty, System::getenv);

    /** How long DNS answers are cached. With Java's default, a node that has moved can't be found for 30 s. */
    private static final String ADDRESS_SECONDS = "3";

    private Lightraft() {}

    public static void main(String[] args) throws Exception {
        List<String> words = List.of(args);
        if (words.contains("--help") || words.contains("-h")) {
            System.out.print(Commands.help(args[0]));
        } else if (words.equals(List.of("--version"))) {
            String version = Lightraft.class.getPackage().getImplementationVersion();
            System.out.println("Lightraft " + Objects.requireNonNullElse(version, "(development build)"));
            System.out.println("commit " + BuildCommit.ID);
        } else if (words.isEmpty() || args[0].startsWith("-")) {
            start(args); // without picocli, which takes long to load
        } else if (args[0].matches("\\d.*")) {
            args[0] = "--node.index=" + args[0];
            start(args);
        } else {
            System.exit(runCommand(args));
        }
    }

    /** Runs a command on a thread with a large stack: the main thread's is too small for SQLite's recursion. */
    private static int runCommand(String[] args) throws Exception {
        // Must be set before the first DNS lookup. Unlike the security property, this loads no loggers.
        System.setProperty("sun.net.inetaddr.ttl", ADDRESS_SECONDS);
        quietLogging(args[0]);
        FutureTask<Integer> task = new FutureTask<>(
                () -> Commands.run(StandardStreams.output(), StandardStreams.errors(), SETTINGS, args));
        DaemonThreads.create("command", task).start();
        return task.get();
    }

    /** Commands print their own progress. The log output of a node's components would get mixed into it. */
    private static void quietLogging(String command) {
        if (command.equals("sql")) {
            // Scripts run the shell once per statement, and it has nothing to log, so it doesn't start Logback.
            System.setProperty("slf4j.provider", NOP_FallbackServiceProvider.class.getName());
            System.setProperty("slf4j.internal.verbosity", "warn");
        } else {
            LoggingSystem.get(Lightraft.class.getClassLoader())
                    .setLogLevel(LoggingSystem.ROOT_LOGGER_NAME, LogLevel.WARN);
        }
    }

    private static void start(String[] args) {
        // Must be set before the first DNS lookup.
        Security.setProperty("networkaddress.cache.ttl", ADDRESS_SECONDS);
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
        Launcher launcher = new Launcher(System.err);
        StopSignals.exitCleanly();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(launcher), "shutdown"));
        if (!launcher.start(args, SETTINGS)) {
            System.exit(1);
        }
    }

    private static void stop(Launcher launcher) {
        launcher.stop();
        if (launcher.hasLeftWritesUnsaved()) {
            System.err.println("stopped, but the backup lacks acknowledged writes: keep this node's data");
            Runtime.getRuntime().halt(1); // the only way for a shutdown hook to change the exit code
        }
    }
}
