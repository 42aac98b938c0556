package io.lightraft;

import io.lightraft.backup.save.CopyProcess;
import io.lightraft.cli.Launcher;
import io.lightraft.cli.StopSignals;
import io.lightraft.cli.TrainingRun;
import io.lightraft.cli.backup.BackupsCommand;
import io.lightraft.cli.backup.RestoreCommand;
import io.lightraft.cli.backup.UploadCopyCommand;
import io.lightraft.cli.command.StartOptions;
import io.lightraft.cli.offline.RecoverCommand;
import io.lightraft.cli.offline.SkipCommand;
import io.lightraft.cli.remote.BackupCommand;
import io.lightraft.cli.remote.LoadCommand;
import io.lightraft.common.DaemonThreads;
import java.security.Security;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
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
        // Must be set before the first DNS lookup.
        Security.setProperty("networkaddress.cache.ttl", ADDRESS_SECONDS);
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
        List<String> words = List.of(args);
        if (words.contains("--help") || words.contains("-h")) {
            System.out.println(Usage.of(words.get(0)));
            return;
        }
        switch (words.isEmpty() ? "" : words.get(0)) {
            case SkipCommand.NAME ->
                System.exit(run(() -> new SkipCommand(System.out, System.err).run(args, SETTINGS)));
            case RecoverCommand.NAME ->
                System.exit(run(() -> new RecoverCommand(System.out, System.err).run(args, SETTINGS)));
            case BackupCommand.NAME ->
                System.exit(run(() -> new BackupCommand(System.err).run(words.subList(1, words.size()), SETTINGS)));
            case LoadCommand.NAME ->
                System.exit(run(() -> new LoadCommand(System.err).run(words.subList(1, words.size()), SETTINGS)));
            case RestoreCommand.NAME ->
                System.exit(run(() ->
                        new RestoreCommand(System.out, System.err).run(words.subList(1, words.size()), SETTINGS)));
            case BackupsCommand.NAME ->
                System.exit(run(() ->
                        new BackupsCommand(System.out, System.err).run(words.subList(1, words.size()), SETTINGS)));
            case CopyProcess.COMMAND ->
                System.exit(run(() -> new UploadCopyCommand(System.out).run(words.subList(1, words.size()))));
            case TrainingRun.NAME -> System.exit(new TrainingRun(System.err, words.subList(1, words.size())).run());
            default -> start(args);
        }
    }

    /** Runs a command on a thread with a large stack: the main thread's is too small for SQLite's recursion. */
    private static int run(Callable<Integer> command) throws Exception {
        // Commands print their own progress. The log output of a node's components would get mixed into it.
        LoggingSystem.get(Lightraft.class.getClassLoader()).setLogLevel(LoggingSystem.ROOT_LOGGER_NAME, LogLevel.WARN);
        FutureTask<Integer> task = new FutureTask<>(command);
        Thread thread = new Thread(null, task, "command", DaemonThreads.STACK_BYTES);
        thread.setDaemon(true);
        thread.start();
        return task.get();
    }

    private static void start(String[] args) {
        Launcher launcher = new Launcher(System.err);
        StopSignals.exitCleanly();
        Runtime.getRuntime().addShutdownHook(new Thread(launcher::stop, "shutdown"));
        if (!launcher.start(args, SETTINGS)) {
            System.exit(1);
        }
    }
}
