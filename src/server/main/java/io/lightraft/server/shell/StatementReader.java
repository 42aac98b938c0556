package io.lightraft.server.shell;

import io.lightraft.load.MySqlEscapes;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.server.RequestMemory;
import io.lightraft.server.dialect.PostgresScanner;
import io.lightraft.sql.memory.HeapCost;
import io.lightraft.sql.schema.SqlDialect;
import io.lightraft.sql.text.StatementEnd;
import io.lightraft.sql.text.StatementScanner;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * Splits the input of a shell session into statements and dot commands, and passes each on as soon as its last byte
 * arrives. Buffers at most one of them. Confined to its session.
 */
public final class StatementReader implements AutoCloseable {

    /** Receives the statements and commands, in order. Lines are counted from 1. */
    public interface Receiver {

        /** Receives a statement, without its semicolon. It may be empty. */
        void statement(String sql, int line) throws IOException;

        /** Receives a line that begins with a dot. A {@code .once} comes together with its statement. */
        void command(String command, int line) throws IOException;

        /** Receives a statement or command that can't be run, and the reason. */
        void unreadable(String problem, String text, int line) throws IOException;

        /**
         * Called at the end of each line.
         *
         * @param withinStatement whether a statement or a comment continues on the next line
         */
        void lineEnded(boolean withinStatement) throws IOException;

        /** Returns the dialect of the statement that begins now. */
        default SqlDialect dialect() throws IOException {
            return SqlDialect.SQLITE;
        }

        /** Whether a line ends a statement as a semicolon does. */
        boolean isLineByLine();

        /** Whether {@code .once} names a file, and so ends with its line like any other command. */
        default boolean hasFiles() {
            return false;
        }

        /** Whether the session is over, so that further input is ignored. */
        boolean isOver();
    }

    /** The client sent input after which the session can't go on. The message is for the client. */
    public static final class UnusableInputException extends IOException {
        UnusableInputException(String message) {
            super(message);
        }
    }

    private static final int USUAL_BYTES = 1024;
    /**
     * A statement that is still being read claims memory only beyond this size. Claiming earlier would get sessions
     * refused: those that hold some memory and wait for more could deadlock.
     */
    private static final int MAX_UNCLAIMED_BYTES = 6 << 20;

    private static final int FIRST_WORDS_BYTES = 60;
    private static final int OPENING_BYTES = 200;
    private static final Pattern ONCE_WITH_KEY = Pattern.compile("(?i)\\.once\\s+\\S*[^\\s;]");

    /**
     * The beginning of an HTTP request, which any web page can make a browser send here, with SQL in its path, headers and
     * body.
     */
    private static final Pattern HTTP_REQUEST = Pattern.compile("(GET|HEAD|POST|PUT|PATCH|OPTIONS) /");

    private static final Pattern COMMAND_WORD = Pattern.compile("(?i)exit|quit|help");

    private final int maxBytes;
    private final RequestMemory memory;
    private final Duration timeout;
    private final Receiver receiver;
    private StatementEnd scanner = new StatementScanner();

    /** Whether only whitespace has come since the last statement, so that the next one's dialect is still open. */
    private boolean isBetweenStatements = true;

    private byte[] text = new byte[USUAL_BYTES];
    private int length;

    /** The length of the leading {@code .once KEY} in the text; 0 if there is none. */
    private int prefix;

    private RequestMemory.Share share;
    private boolean inCommand;
    private int line = 1;
    private int firstLine = 1;
    private int first = -1;
    private boolean encodingKnown;

    /** The first bytes of the input outside quotes, with the comments that {@link #text} leaves out. */
    private final StringBuilder opening = new StringBuilder();

    /** How the lines end, going by the first. Later ones in an LF script may have a CR that ends nothing. */
    private enum LineEnding {
        UNKNOWN,
        /** A CR was the last byte that has arrived, and waits for the next. */
        CR_OR_CRLF,
        /** With or without a CR before it. */
        LF,
        CR
    }

    private LineEnding lineEnding = LineEnding.UNKNOWN;
    private boolean followsCr;

    /**
     * Creates the reader of a session.
     *
     * @param maxBytes the longest statement allowed
     * @param timeout how long a long statement may wait for memory
     */
    public StatementReader(int maxBytes, RequestMemory memory, Duration timeout, Receiver receiver) {
        this.maxBytes = maxBytes;
        this.memory = memory;
        this.timeout = timeout;
        this.share = memory.share(timeout);
        this.receiver = receiver;
    }

    public void take(byte[] bytes, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            int b = bytes[i] & 0xFF;
            if (!encodingKnown) {
                checkEncoding(b);
            }
            if (lineEnding == LineEnding.CR_OR_CRLF) {
                lineEnding = b == '\n' ? LineEnding.LF : LineEnding.CR;
                checkFirstCr(bytes, i, count);
                takeWithLineEnding('\r');
            } else if (lineEnding == LineEnding.UNKNOWN && (b == '\n' || isCrOutsideQuotes(b))) {
                lineEnding = b == '\n' ? LineEnding.LF : LineEnding.CR_OR_CRLF;
            }
            if (lineEnding != LineEnding.CR_OR_CRLF) {
                takeWithLineEnding(b);
            }
            if (length == 0 && receiver.isOver()) {
                return;
            }
        }
    }

    /** Refuses a comment with one CR before its LF. SQLite ignores the text between them, but an editor shows it as SQL. */
    private void checkFirstCr(byte[] bytes, int from, int to) throws UnusableInputException {
        int end = from;
        while (end < to && bytes[end] != '\r' && bytes[end] != '\n') {
            end++;
        }
        boolean isComment = inCommand ? text[0] == '#' : scanner.isWithinLineComment();
        if (isComment && end > from && end < to && bytes[end] == '\n') {
            throw new UnusableInputException("line " + line + " ends in CR and the next in LF, so line " + (line + 1)
                    + " may be part of the comment. It was not run. Give all lines the same ending.");
        }
    }

    private boolean isCrOutsideQuotes(int b) {
        return b == '\r' && !scanner.isWithinQuotes();
    }

    private void takeWithLineEnding(int b) throws IOException {
        boolean endsSameLine = followsCr && b == '\n';
        followsCr = lineEnding == LineEnding.CR && isCrOutsideQuotes(b);
        if (!endsSameLine) {
            take(followsCr ? '\n' : b);
        }
    }

    private void take(int b) throws IOException {
        if (opening.length() < OPENING_BYTES && !scanner.isWithinQuotes()) {
            opening.append((char) b);
        }
        if (isBetweenStatements && !Character.isWhitespace(b)) {
            isBetweenStatements = false;
            if (b != '.' && receiver.dialect() == SqlDialect.POSTGRESQL) {
                scanner = new PostgresScanner();
            }
        }
        boolean newline = b == '\n';
        if (newline && length > prefix && text[length - 1] == '\r') {
            length--; // drops the CR even within string literals, as sqlite3's shell does
        }
        if (inCommand) {
            if ((b == ' ' || b == '\t') && !receiver.isLineByLine() && !receiver.hasFiles() && isOnceWithKey()) {
                inCommand = false;
                add(b);
                prefix = length;
                scanner = new StatementScanner();
            } else if (newline) {
                finish();
                if (lineEnding == LineEnding.LF) {
                    lineEnding =
                            LineEnding.UNKNOWN; // a command such as .login may come before a script of another kind
                }
            } else {
                add(b);
            }
        } else if (scanner.endsAt(b) || newline && (receiver.isLineByLine() || isCommandWord())) {
            finish();
        } else if (scanner.hasBegun()) {
            add(b);
            inCommand = length == 1 && (b == '.' || b == '#' || (b == '\\' && scanner instanceof PostgresScanner));
            if (b == 0xBF && isByteOrderMark()) {
                length = prefix;
                expectStatement();
            }
        } else {
            length = prefix;
            if (newline && prefix > 0) {
                text[prefix - 1] = '\n'; // tells sqlite3's .once FILE from .once KEY STATEMENT
            }
        }
        if (newline) {
            line++;
            receiver.lineEnded(length > 0 || scanner.isWithinComment());
        }
    }

    private void expectStatement() {
        scanner = new StatementScanner();
        isBetweenStatements = true;
    }

    private void add(int b) throws UnusableInputException {
        if (length == 0) {
            firstLine = line;
        }
        if (length == text.length) {
            if (length >= maxBytes) {
                throw new UnusableInputException("the statement in line " + firstLine + " is longer than " + maxBytes
                        + " bytes. It was not run; to allow longer ones, raise lineBytes in the [limits] of"
                        + " lightraft.toml.");
            }
            if (length > MAX_UNCLAIMED_BYTES) {
                claim(() -> share.growTo(length));
            }
            int capacity = (int) Math.min(maxBytes, 2L * length);
            claim(() -> share.bufferUpTo(capacity));
            text = Arrays.copyOf(text, capacity);
        }
        text[length++] = (byte) b;
    }

    /** Claims memory for the statement read so far. While it waits, nothing is read from the client. */
    private void claim(Runnable claiming) throws UnusableInputException {
        try {
            claiming.run();
        } catch (ReplicaException e) {
            throw new UnusableInputException("the statement in line " + firstLine + " was not run: " + e.getMessage());
        }
    }

    private boolean isOnceWithKey() {
        return length > 5
                && (text[1] | 0x20) == 'o'
                && ONCE_WITH_KEY
                        .matcher(new String(text, 0, length, StandardCharsets.UTF_8))
                        .matches();
    }

    /** Whether the line is a word such as {@code quit}, which works without a dot, as in psql and mysql. */
    private boolean isCommandWord() {
        return length == 4
                && COMMAND_WORD
                        .matcher(new String(text, 0, length, StandardCharsets.UTF_8))
                        .matches();
    }

    /** Whether the statement so far is a byte order mark. Concatenated files have such marks in the middle. */
    private boolean isByteOrderMark() {
        return length == prefix + 3 && text[prefix] == (byte) 0xEF && text[prefix + 1] == (byte) 0xBB;
    }

    private void finish() throws IOException {
        claim(() -> share.growTo(length));
        boolean command = inCommand || prefix > 0 || isCommandWord();
        String sent = (isCommandWord() ? "." : "") + new String(text, 0, length, StandardCharsets.UTF_8);
        if (firstLine == 1 && HTTP_REQUEST.matcher(sent).lookingAt()) {
            throw new UnusableInputException(
                    "this port accepts plain SQL text (with nc), not HTTP. For SQL over HTTP, use" + " httpBindPort.");
        }
        claim(() -> share.heap().add(HeapCost.ofSql(sent), timeout));
        String problem = sent.indexOf('\0') >= 0
                ? "a NUL character"
                : sent.indexOf('\uFFFD') >= 0 ? problemOfEncoding(ByteBuffer.wrap(text, 0, length)) : "";
        if (problem.isEmpty() && sent.indexOf('\\') >= 0 && MySqlEscapes.areIn(sent, MySqlEscapes.isHeader(opening))) {
            problem = MySqlEscapes.PROBLEM;
        }
        if (length > USUAL_BYTES) {
            text = new byte[USUAL_BYTES]; // a long statement must not be in memory twice while it runs
        }
        length = 0;
        prefix = 0;
        inCommand = false;
        expectStatement();
        try {
            if (!problem.isEmpty()) {
                receiver.unreadable(problem + ". The statement was not run.", sent, firstLine);
            } else if (command) {
                if (!sent.startsWith("#")) { // "#" begins a comment in sqlite3's shell, and in MySQL
                    receiver.command(sent, firstLine);
                }
            } else {
                receiver.statement(sent, firstLine);
            }
        } finally {
            share.close();
            share = memory.share(timeout);
        }
    }

    /** Describes the first invalid byte. Empty if the bytes are valid UTF-8, so the client really sent U+FFFD. */
    private static String problemOfEncoding(ByteBuffer bytes) {
        try {
            StandardCharsets.UTF_8.newDecoder().decode(bytes);
            return "";
        } catch (CharacterCodingException e) {
            return "not UTF-8: invalid byte 0x%02X".formatted(bytes.get(bytes.position()) & 0xFF);
        }
    }

    /** Refuses UTF-16, judging by the first two bytes. PowerShell writes it when a dump is redirected to a file. */
    private void checkEncoding(int b) throws UnusableInputException {
        if (first < 0) {
            first = b;
            return;
        }
        encodingKnown = true;
        if (first == 0 || b == 0 || first == 0xFF && b == 0xFE || first == 0xFE && b == 0xFF) {
            throw new UnusableInputException(
                    "the input is UTF-16, but has to be UTF-8. Convert it, for example with"
                            + " iconv -f UTF-16 -t UTF-8, or let sqlite3 write the file itself, with .output dump.sql and .dump.");
        }
    }

    @Override
    public void close() {
        share.close();
    }

    /** Returns the statement that has begun and lacks its semicolon; empty if there is none. */
    public String unfinished() {
        return inCommand ? "" : new String(text, 0, length, StandardCharsets.UTF_8);
    }

    /** Ends input that is known to be complete, so that its last statement needs no semicolon. */
    public void endComplete() throws IOException {
        if (length > 0) {
            finish();
        }
        expectStatement();
    }

    /** Handles the end of the input. A last command runs without a line break, but a statement needs its semicolon. */
    public void end() throws IOException {
        if (inCommand) {
            finish();
        } else if (length > 0) {
            String words = new String(text, 0, Math.min(length, FIRST_WORDS_BYTES), StandardCharsets.UTF_8);
            receiver.unreadable(
                    "not run because the input ended before its semicolon: " + words
                            + (words.length() < length ? "…" : ""),
                    words,
                    firstLine);
        } else if (scanner.isWithinComment()) {
            receiver.unreadable("the input ended within a comment", "", line);
        }
    }
}
