package io.lightraft.cli.command;

/** The exit codes of all commands. */
public final class ExitCode {

    public static final int DONE = 0;

    /** The command has printed the reason. */
    public static final int FAILED = 1;

    private ExitCode() {}
}
