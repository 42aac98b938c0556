package io.lightraft.server.shell;

import io.lightraft.server.format.Ansi;
import io.lightraft.server.format.CellText;
import io.lightraft.server.format.OutputFormat;
import io.lightraft.server.format.OutputMode;
import java.io.IOException;
import java.io.Writer;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Where a shell writes. As a Writer it takes results, which go to the console unless they are redirected to a file.
 * Errors and notices have a stream of their own, which for nc is the console too. Confined to the session.
 */
public final class ShellOutput extends Writer {

    /** How long results go to a file. */
    public enum Lifetime {
        NEXT_RESULT,
        UNTIL_CLOSED
    }

    private final Writer console;
    private final Writer errors;
    private final boolean errorsOnConsole;
    private final boolean coloured;
    private final OutputFormat format = new OutputFormat();
    private boolean consoleUsed;
    private @Nullable Redirect redirect;
    private Consumer<String> onFileFailure = name -> {};
    private InputSource source = new InputSource.Main();
    private int errorCount;
    private boolean errorCodes;

    private static final class Redirect {
        final String name;
        final Lifetime lifetime;
        Writer file;
        boolean hasByteOrderMark;
        boolean hasResults;

        Redirect(Writer file, String name, Lifetime lifetime) {
            this.file = file;
            this.name = name;
            this.lifetime = lifetime;
        }

        boolean isEmpty() {
            return !hasByteOrderMark && !hasResults;
        }
    }

    private interface FileAction {
        void apply(Writer file) throws IOException;
    }

    public ShellOutput(Writer console, Writer errors, boolean coloured) {
        this.console = console;
        this.errors = errors;
        this.errorsOnConsole = errors == console;
        this.coloured = coloured;
    }

    public OutputFormat format() {
        return format;
    }

    /** Sends results to a file, after closing the one before. */
    public void redirect(Writer file, String name, Lifetime lifetime) throws IOException {
        close();
        redirect = new Redirect(file, name, lifetime);
    }

    /** Begins the file of the {@link #redirect} that was just made with a byte order mark. */
    public void writeByteOrderMark() throws IOException {
        Redirect target = Objects.requireNonNull(redirect);
        target.hasByteOrderMark = true;
        withFile(target, file -> file.write(OutputFormat.BYTE_ORDER_MARK));
    }

    /** Sets what to call, with the file's name, when results could not be saved. */
    void onFileFailure(Consumer<String> action) {
        onFileFailure = action;
    }

    /** Whether nothing has been written yet to where results go. */
    public boolean isEmpty() {
        return redirect == null ? !consoleUsed : redirect.isEmpty();
    }

    /** Ends a {@code .once}. */
    void statementAnswered() throws IOException {
        if (redirect != null && redirect.lifetime == Lifetime.NEXT_RESULT) {
            close();
        }
    }

    /** Ends a {@code .once}, unless the command has printed nothing, as {@code .mode} does. */
    void commandAnswered() throws IOException {
        if (redirect != null && redirect.hasResults) {
            statementAnswered();
        }
    }

    @Override
    public void write(char[] text, int offset, int length) throws IOException {
        write(new String(text, offset, length));
    }

    @Override
    public void write(int c) throws IOException {
        write(String.valueOf((char) c));
    }

    @Override
    public void write(String text, int offset, int length) throws IOException {
        if (redirect == null) {
            consoleUsed |= length > 0;
            console.write(text, offset, length);
        } else {
            redirect.hasResults |= length > 0;
            withFile(redirect, file -> file.write(text, offset, length));
        }
    }

    @Override
    public void flush() throws IOException {
        if (redirect != null) {
            withFile(redirect, Writer::flush);
        }
        console.flush();
    }

    /** Closes the file, if any. Results go to the console again. */
    @Override
    public void close() throws IOException {
        if (redirect != null) {
            withFile(redirect, Writer::close);
            redirect = null;
        }
    }

    /** A file that fails, as on a full disk, is reported once and discards the rest. The session can continue. */
    private void withFile(Redirect target, FileAction action) throws IOException {
        try {
            action.apply(target.file);
        } catch (IOException e) {
            Writer failed = target.file;
            target.file = Writer.nullWriter();
            try {
                failed.close();
            } catch (IOException again) {
                e.addSuppressed(again);
            }
            error("cannot write " + target.name + ": " + e.getMessage() + ". The file is incomplete.");
            onFileFailure.accept(target.name);
        }
    }

    /** Confirms a statement that has no rows. Formats for programs get nothing but rows. */
    public void confirm(String text) throws IOException {
        if (format.mode() == OutputMode.TABLE) {
            consoleUsed = true;
            console.write(text);
        }
    }

    /** Writes text that is no result, such as the time that a statement took. */
    public void notice(String text) throws IOException {
        writeMessage(CellText.harmless(text));
    }

    private void writeMessage(String text) throws IOException {
        if (errorsOnConsole) {
            console.write(text);
        } else if (!text.isEmpty()) {
            console.flush(); // keeps the order on a terminal
            errors.write(text);
            errors.flush();
        }
    }

    public void error(String message) throws IOException {
        errorCount++;
        writeMessage(Ansi.error(message, coloured));
    }

    void error(String message, int line) throws IOException {
        error(source.withPlace(message, line));
    }

    boolean showsErrorCodes() {
        return errorCodes;
    }

    void showErrorCodes(boolean show) {
        errorCodes = show;
    }

    public int errorCount() {
        return errorCount;
    }

    public InputSource source() {
        return source;
    }

    public void setSource(InputSource source) {
        this.source = source;
    }
}
