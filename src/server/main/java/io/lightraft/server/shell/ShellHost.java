package io.lightraft.server.shell;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** What differs between the shell on a node and the one on a client. */
public interface ShellHost {

    /** Returns the entries of {@code .help} for the host's own commands. */
    String help();

    /** Runs a command if it is one of the host's own, and says whether it was. */
    boolean run(DotCommand command, ResultPrinter printer) throws IOException;

    /** Whether the shell runs where the user's files are. */
    boolean hasFiles();

    /** Returns why nothing may run until the user has logged in, or null if no login is missing. */
    @Nullable
    String missingLogin();

    /** Receives the prompt for the next line. */
    void prompt(String text) throws IOException;

    /** Whether the remaining input is to be ignored. */
    boolean isStopping();
}
