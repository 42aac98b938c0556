package io.lightraft.cli.command;

import io.lightraft.server.format.CellText;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;

/** Prints to a terminal, and shows what could control it as escapes, such as {@code \x1b}. Bytes are taken for UTF-8. */
public final class TerminalStream extends PrintStream {

    private final Writer terminal;

    /** @param showsProgress whether a write may begin with a carriage return, to replace the last line */
    TerminalStream(Writer terminal, boolean showsProgress) {
        super(new Escaping(terminal, showsProgress), false, StandardCharsets.UTF_8);
        this.terminal = terminal;
    }

    /** Returns the terminal itself, for a caller that escapes its text and adds colours. */
    public Writer unescaped() {
        return terminal;
    }

    private static final class Escaping extends OutputStream {

        private final Writer terminal;
        private final boolean showsProgress;
        private final CharsetDecoder decoder =
                StandardCharsets.UTF_8.newDecoder().onMalformedInput(CodingErrorAction.REPLACE);

        /** The start of a character or of a CRLF whose end has not been written yet. */
        private ByteBuffer unfinished = ByteBuffer.allocate(0);

        Escaping(Writer terminal, boolean showsProgress) {
            this.terminal = terminal;
            this.showsProgress = showsProgress;
        }

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            ByteBuffer input = ByteBuffer.allocate(unfinished.remaining() + length)
                    .put(unfinished)
                    .put(bytes, offset, length)
                    .flip();
            int end = input.limit();
            if (end > 0 && input.get(end - 1) == '\r') {
                input.limit(end - 1);
            }
            CharBuffer decoded = CharBuffer.allocate(end);
            decoder.decode(input, decoded, false);
            unfinished = input.limit(end);
            String text = decoded.flip().toString();
            int kept = showsProgress && text.startsWith("\r") ? 1 : 0;
            terminal.write(text.substring(0, kept) + CellText.harmless(text.substring(kept)));
            terminal.flush();
        }
    }
}
