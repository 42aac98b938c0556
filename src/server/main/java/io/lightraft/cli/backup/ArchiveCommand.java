package io.lightraft.cli.backup;

import io.lightraft.app.config.FileErrors;
import io.lightraft.app.config.StartupException;
import io.lightraft.backup.restore.RestoreProgress;
import io.lightraft.cli.command.ExitCode;
import java.io.IOException;
import java.io.PrintStream;
import java.util.concurrent.TimeUnit;

/** Common code of {@code restore} and {@code backups}: prints their progress, and failures in one line. */
final class ArchiveCommand {

    interface Work {

        /** Does the work, and returns the exit code. */
        int run() throws IOException;
    }

    private static final long BETWEEN_LINES_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final String name;
    private final PrintStream errors;
    private long shownNanos = System.nanoTime();
    private boolean isLineOpen;

    ArchiveCommand(String name, PrintStream errors) {
        this.name = name;
        this.errors = errors;
    }

    int run(Work work) {
        try {
            return work.run();
        } catch (StartupException e) {
            endLine();
            errors.println(e.getMessage());
        } catch (IOException | RuntimeException e) {
            endLine();
            errors.println(name + " failed: " + FileErrors.reason(e));
        }
        return ExitCode.FAILED;
    }

    /** Returns a listener that prints the progress once a second, overwriting the same line. */
    RestoreProgress progress() {
        return (what, done, of) -> {
            if (System.nanoTime() - shownNanos > BETWEEN_LINES_NANOS) {
                shownNanos = System.nanoTime();
                errors.print("\r" + text(what, done, of) + "   ");
                isLineOpen = true;
            }
        };
    }

    /** Ends the progress line. Call this before printing anything else. */
    void endLine() {
        if (isLineOpen) {
            errors.println();
            isLineOpen = false;
        }
    }

    private static String text(String what, long done, long of) {
        return switch (what) {
            case RestoreProgress.COPY -> "copy: " + (done >> 20) + " of " + (of >> 20) + " MiB";
            case RestoreProgress.LOG -> "log: " + done + " of " + of + " entries";
            default -> what + ": " + done + " of " + of;
        };
    }
}
