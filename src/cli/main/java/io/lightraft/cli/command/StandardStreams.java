package io.lightraft.cli.command;

import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jline.terminal.spi.SystemStream;
import org.jline.terminal.spi.TerminalProvider;

/** The streams of commands. A terminal gets no control characters from data; a file or pipe gets each byte. */
public final class StandardStreams {

    private static final boolean IS_WINDOWS = System.getProperty("os.name").startsWith("Windows");

    private static final int OUTPUT = 1;
    private static final int ERRORS = 2;

    private StandardStreams() {}

    /** After each read, {@code System.in} asks how much more is available. A pipe into Wine answers with an error. */
    public static InputStream input() {
        return IS_WINDOWS ? new FileInputStream(FileDescriptor.in) : System.in;
    }

    public static PrintStream output() {
        return isTerminal(OUTPUT) ? new TerminalStream(terminal(OUTPUT, System.out), false) : System.out;
    }

    public static PrintStream errors() {
        return isTerminal(ERRORS) ? new TerminalStream(terminal(ERRORS, System.err), true) : System.err;
    }

    private static Writer terminal(int number, PrintStream stream) {
        return IS_WINDOWS
                ? WindowsConsole.writer(number == ERRORS)
                : new OutputStreamWriter(stream, StandardCharsets.UTF_8);
    }

    /** Whether file descriptor 0, 1 or 2 is a terminal. Java's own check can't tell them apart. */
    public static boolean isTerminal(int number) {
        String target = descriptor(number);
        return target.isEmpty() ? Native.isTerminal(number) : target.matches("/dev/(pts/|tty|console).*");
    }

    /** Returns what a file descriptor of this process refers to, such as {@code /dev/pts/0}; empty except on Linux. */
    public static String descriptor(int number) {
        try {
            return Files.readSymbolicLink(Path.of("/proc/self/fd/" + number)).toString();
        } catch (IOException e) {
            return "";
        }
    }

    /** A class of its own, so that JLine is not loaded on Linux, where scripts do without it. */
    private static final class Native {

        private static final List<SystemStream> BY_NUMBER =
                List.of(SystemStream.Input, SystemStream.Output, SystemStream.Error);

        static boolean isTerminal(int number) {
            for (String provider : List.of("jni", "exec")) {
                try {
                    return TerminalProvider.load(provider).isSystemStream(BY_NUMBER.get(number));
                } catch (IOException | LinkageError e) {
                    // JLine has no native library for this system.
                }
            }
            return false;
        }
    }
}
