package io.lightraft.cli.shell;

import io.lightraft.server.shell.StatementReader;
import io.lightraft.sql.schema.SqlDialect;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jline.reader.CompletingParsedLine;
import org.jline.reader.EOFError;
import org.jline.reader.ParsedLine;
import org.jline.reader.Parser;

/** Tells JLine whether Enter ends the input or only a line of it, and which word to complete. */
record InputParser(BooleanSupplier lineByLine, Supplier<SqlDialect> dialect) implements Parser {

    private static final Pattern PLAIN_NAME = Pattern.compile("[\\p{L}_][\\p{L}\\p{N}_$]*");

    /**
     * The word before the cursor.
     *
     * @param rawWordLength its length including an opening quote
     */
    record Word(String line, int cursor, String word, int rawWordLength) implements CompletingParsedLine {

        boolean isInCommand() {
            return line.stripLeading().startsWith(".");
        }

        String before() {
            return line.substring(0, cursor - rawWordLength);
        }

        @Override
        public CharSequence escape(CharSequence candidate, boolean complete) {
            String name = candidate.toString();
            boolean plain = isInCommand()
                    ? !name.contains(" ")
                    : PLAIN_NAME.matcher(name).matches();
            if (name.isEmpty() || plain && rawWordLength == word.length()) {
                return name;
            }
            return '"' + name.replace("\"", "\"\"") + (complete ? "\"" : "");
        }

        @Override
        public int rawWordCursor() {
            return rawWordLength;
        }

        @Override
        public int wordCursor() {
            return word.length();
        }

        @Override
        public int wordIndex() {
            return 0;
        }

        @Override
        public List<String> words() {
            return List.of(word);
        }
    }

    @Override
    public ParsedLine parse(String line, int cursor, ParseContext context) {
        if (context == ParseContext.ACCEPT_LINE && !lineByLine.getAsBoolean() && continues(line)) {
            throw new EOFError(-1, cursor, "the statement has no semicolon yet");
        }
        String typed = line.substring(0, cursor);
        if (typed.chars().filter(c -> c == '"').count() % 2 == 1) {
            String word = typed.substring(typed.lastIndexOf('"') + 1);
            return new Word(line, cursor, word, word.length() + 1);
        }
        boolean command = line.stripLeading().startsWith(".");
        int start = cursor;
        while (start > 0 && isPartOfWord(line.charAt(start - 1), command)) {
            start--;
        }
        return new Word(line, cursor, typed.substring(start), cursor - start);
    }

    private static boolean isPartOfWord(char c, boolean command) {
        return command ? !Character.isWhitespace(c) : Character.isLetterOrDigit(c) || c == '_' || c == '$';
    }

    @Override
    public boolean isEscapeChar(char c) {
        return false;
    }

    /** Asks the reader that will run the text, so that the two can't disagree. */
    private boolean continues(String text) {
        LastLine last = new LastLine(dialect.get());
        byte[] bytes = (text + "\n").getBytes(StandardCharsets.UTF_8);
        try (StatementReader reader = ClientShell.reader(last)) {
            reader.take(bytes, bytes.length);
            return last.continues;
        } catch (IOException e) {
            return false; // running it reports the problem
        }
    }

    private static final class LastLine implements StatementReader.Receiver {

        private final SqlDialect dialect;
        private boolean continues;

        LastLine(SqlDialect dialect) {
            this.dialect = dialect;
        }

        @Override
        public SqlDialect dialect() {
            return dialect;
        }

        @Override
        public void statement(String sql, int line) {}

        @Override
        public void command(String command, int line) {}

        @Override
        public void unreadable(String problem, String text, int line) {}

        @Override
        public void lineEnded(boolean withinStatement) {
            continues = withinStatement;
        }

        @Override
        public boolean isLineByLine() {
            return false;
        }

        @Override
        public boolean hasFiles() {
            return true;
        }

        @Override
        public boolean isOver() {
            return false;
        }
    }
}
