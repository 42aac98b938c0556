package io.lightraft.server.shell;

/** Where a shell's input comes from, which decides how an error names its place. */
public sealed interface InputSource {

    /** Returns the message, followed by the place of the line if that helps to find it. */
    String withPlace(String message, int line);

    /** The session's own input, such as a pipe or the connection of nc. */
    record Main() implements InputSource {
        @Override
        public String withPlace(String message, int line) {
            return message + " (line " + line + ")";
        }
    }

    /** The file of a {@code .read}. */
    record Script(String name) implements InputSource {
        @Override
        public String withPlace(String message, int line) {
            return message + " (line " + line + " of " + name + ")";
        }
    }

    /** A person at a terminal, who has just typed the line. */
    record Terminal() implements InputSource {
        @Override
        public String withPlace(String message, int line) {
            return message;
        }
    }
}
