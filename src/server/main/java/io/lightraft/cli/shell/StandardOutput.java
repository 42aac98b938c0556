package io.lightraft.cli.shell;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** The shell's standard output. It reports failures, which a PrintStream hides, in a way that no other failure has. */
final class StandardOutput extends OutputStream {

    /** Nothing more can be printed, so the shell has to end. */
    static final class Failure extends IOException {

        Failure(IOException cause) {
            super("cannot write to standard output: " + cause.getMessage(), cause);
        }

        /** Whether the reader has gone, as {@code head} does. The system's message may be translated. */
        boolean isClosedPipe() {
            return descriptor(1).startsWith("pipe:")
                    || String.valueOf(getMessage()).contains("pipe");
        }
    }

    private final OutputStream out;

    StandardOutput(PrintStream given) {
        out = given == System.out ? new FileOutputStream(FileDescriptor.out) : given;
    }

    /** Returns what a file descriptor of this process refers to, such as {@code /dev/pts/0}; empty except on Linux. */
    static String descriptor(int number) {
        try {
            return Files.readSymbolicLink(Path.of("/proc/self/fd/" + number)).toString();
        } catch (IOException e) {
            return "";
        }
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        try {
            out.write(bytes, offset, length);
        } catch (IOException e) {
            throw new Failure(e);
        }
    }
}
