package io.lightraft.cli.shell;

import io.lightraft.cli.command.StandardStreams;

/** What the shell needs to know about its terminal before it loads JLine, which scripts do without. */
final class Terminals {

    private Terminals() {}

    static boolean isInput() {
        return StandardStreams.isTerminal(0);
    }

    static boolean hasColours() {
        return System.getenv("NO_COLOR") == null && !"dumb".equals(System.getenv("TERM"));
    }
}
