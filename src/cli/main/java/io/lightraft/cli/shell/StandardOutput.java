package io.lightraft.cli.shell;

import io.lightraft.cli.command.StandardStreams;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;

/** The shell's standard output. It reports failures, which a PrintStream hides, in a way that no other failure has. */
final class StandardOutput extends OutputStream {

    private static final int DESCRIPTOR = 1;

    /** Nothing more can be printed, so the shell has to end. */
    static final class Failure extends IOException {

        Failure(IOException cause) {
            super("cannot write to standard output: " + cause.getMessage(), cause);
        }

        /**
         * Whether the reader has gone, as {@code head} does. Java gives no error number, and the system's message may
         * be translated, so the message is only a fallback: for a socket, and where the descriptor is unknown.
         */
        boolean isClosedPipe() {
            return StandardStreams.descriptor(DESCRIPTOR).startsWith("pipe:")
                    || String.valueOf(getMessage()).contains("pipe");
        }
    }

    private final OutputStream out;

    StandardOutput(PrintStream given) {
        out = given == System.out ? new FileOutputStream(FileDescriptor.out) : given;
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

    @Override
    public void flush() throws IOException {
        out.flush();
    }
}
