package io.lightraft.cli.shell;

/** What the shell needs to know about its terminal before it loads JLine, which scripts do without. */
final class Terminals {

    private Terminals() {}

    /** Whether standard input is a terminal. Java's own check needs standard output to be one too. */
    static boolean isInput() {
        String input = StandardOutput.descriptor(0);
        return input.isEmpty() ? Interactive.isInputTerminal() : input.matches("/dev/(pts/|tty|console).*");
    }

    static boolean hasColours() {
        return System.getenv("NO_COLOR") == null && !"dumb".equals(System.getenv("TERM"));
    }
}
