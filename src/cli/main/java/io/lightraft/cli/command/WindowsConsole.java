package io.lightraft.cli.command;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.Writer;
import java.util.Arrays;
import org.jline.nativ.Kernel32;

/** Writes to a console of Windows in Unicode. Bytes would be read in its code page, which is rarely UTF-8. */
final class WindowsConsole extends Writer {

    private final long handle;

    private WindowsConsole(long handle) {
        this.handle = handle;
    }

    static Writer writer(boolean errors) {
        int stream = errors ? Kernel32.STD_ERROR_HANDLE : Kernel32.STD_OUTPUT_HANDLE;
        return new BufferedWriter(new WindowsConsole(Kernel32.GetStdHandle(stream)));
    }

    @Override
    public void write(char[] text, int offset, int length) throws IOException {
        char[] part = Arrays.copyOfRange(text, offset, offset + length);
        if (Kernel32.WriteConsoleW(handle, part, length, new int[1], 0) == 0) {
            throw new IOException("can't write to the console: " + Kernel32.getLastErrorMessage());
        }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
