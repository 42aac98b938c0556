package io.lightraft.cli.remote;

import io.lightraft.server.format.CellText;
import java.io.PrintStream;

/** A line of progress, which each new text overwrites. */
final class ProgressLine implements AutoCloseable {

    private final PrintStream out;
    private int shownChars;

    ProgressLine(PrintStream out) {
        this.out = out;
    }

    void show(String progress) {
        String text = CellText.onOneLine(progress);
        out.print("\r" + text + " ".repeat(Math.max(0, shownChars - text.length())));
        out.flush();
        shownChars = text.length();
    }

    @Override
    public void close() {
        if (shownChars > 0) {
            out.println();
        }
    }
}
