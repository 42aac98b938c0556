package io.lightraft.cli.command;

import io.lightraft.server.format.CellText;
import java.io.PrintStream;
import java.util.concurrent.TimeUnit;

/** A line of progress. On a terminal each new text overwrites it. A file or a pipe gets whole lines, and fewer. */
public final class ProgressLine implements AutoCloseable {

    private static final long BETWEEN_LINES_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final PrintStream out;
    private int shownChars;
    private long nextLineNanos = System.nanoTime();

    /** The latest text that a file has not got yet. */
    private String skipped = "";

    public ProgressLine(PrintStream out) {
        this.out = out;
    }

    public void show(String progress) {
        String text = CellText.onOneLine(progress);
        if (out instanceof TerminalStream) {
            out.print("\r" + text + " ".repeat(Math.max(0, shownChars - text.length())));
            shownChars = text.length();
        } else if (System.nanoTime() - nextLineNanos >= 0) {
            out.println(text);
            nextLineNanos = System.nanoTime() + BETWEEN_LINES_NANOS;
            skipped = "";
        } else {
            skipped = text;
        }
        out.flush();
    }

    /** Ends the line, so that something else can be printed. More progress may follow. */
    @Override
    public void close() {
        if (shownChars > 0 || !skipped.isEmpty()) {
            out.println(skipped);
        }
        shownChars = 0;
        skipped = "";
    }
}
