package io.lightraft.cli.shell;

import io.lightraft.cli.command.StandardStreams;

/** What the shell needs to know about its terminal before it loads JLine, which scripts do without. */
final class Terminals {

    private static final int INPUT_DESCRIPTOR = 0;

    private Terminals() {}

    static boolean isInput() {
        return StandardStreams.isTerminal(INPUT_DESCRIPTOR);
    }

    static boolean hasColours() {
        return System.getenv("NO_COLOR") == null && !"dumb".equals(System.getenv("TERM"));
    }
}
