package io.lightraft.load;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.lightraft.backup.dump.NonUtf8Text;
import io.lightraft.common.StrictUtf8;
import io.lightraft.sql.api.SqlFailure;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.guard.ShadowTables;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.SqlTexts;
import io.lightraft.sql.text.StatementScanner;
import io.lightraft.sql.text.Token;
import io.lightraft.sql.text.TransactionControl;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.util.FastByteArrayOutputStream;

/** Reads the statements of a text of any length, one after the other. */
final class Script {

    private static final String CREATE_TABLE = "CREATE TABLE ";

    /** How much of the line of a dot command is kept. The line itself may not fit in memory. */
    private static final int MAX_COMMAND_BYTES = 64 << 10;

    /** Where scanning has stopped. */
    private enum Stop {
        /** After the semicolon that ends a statement. */
        SEMICOLON,
        /** Before a dot command, or a comment that starts with {@code #}. */
        COMMAND,
        END_OF_CHUNK
    }

    private final ScriptInput text;
    private final int maxStatementBytes;
    private final StatementScanner scanner = new StatementScanner();
    /** The names of the virtual tables that the script has created so far. */
    private final Set<String> virtualTables = new HashSet<>();

    private byte[] chunk = new byte[0];
    /** The last byte of the previous chunk. */
    private byte lastOfChunk = '\n';

    /** The index of the next byte in the chunk. */
    private int position;

    /** The number of newlines before {@link #position}. */
    private int newlines;

    /** The number of newlines before the last statement and its leading comments. */
    private int newlinesBefore;

    private int line = 1;
    private boolean hasNoStatement = true;
    private boolean hasMySqlHeader;
    /** The line of the first statement that is not valid UTF-8; 0 if there is none. */
    private int firstNonUtf8Line;

    /** Names the first command that would have saved data outside the database; null if there is none. */
    private @Nullable String skippedSave;

    private final List<String> notes = new ArrayList<>();

    /**
     * Opens a script.
     *
     * @param text the SQL text, of any length
     * @param maxStatementBytes the maximum length of a statement, in bytes
     */
    Script(InputStream text, int maxStatementBytes) throws IOException {
        this.text = new ScriptInput(text);
        this.maxStatementBytes = maxStatementBytes;
    }

    /**
     * Returns the next statement, without leading comments and without its semicolon, or null at the end.
     *
     * @throws SqlFailure also if the script has no statement at all, since loading it would empty the database
     */
    @Nullable
    String next() throws IOException {
        String sql = readStatement();
        while (sql != null && createsSystemTable(sql)) {
            sql = readStatement();
        }
        if (sql == null && hasNoStatement) {
            throw failure(SqlErrors.ERROR, "the script contains no statement");
        }
        hasNoStatement = false;
        if (sql != null && skippedSave != null && SqlText.parse(sql).kind() == SqlText.Kind.WRITE) {
            throw failure(
                    SqlErrors.REFUSED,
                    "this write may depend on the skipped " + skippedSave + ", but a node can't write your files."
                            + " Save the data with the backup command, and remove that line");
        }
        return sql == null ? null : tolerateExistingShadowTable(sql);
    }

    /**
     * Whether a statement creates a table that SQLite creates itself, such as sqlite_sequence. sqlite3's {@code
     * .schema} prints those too; when sqlite3 reads them back, it continues after the error.
     */
    private static boolean createsSystemTable(String sql) {
        return startsWith(sql, CREATE_TABLE) && table(sql).startsWith("sqlite_");
    }

    /**
     * Adds IF NOT EXISTS where a virtual table may have created the table already, as {@code .schema} prints shadow
     * tables too. The name alone doesn't tell: which ones there are depends on the module and its options.
     */
    private String tolerateExistingShadowTable(String sql) {
        if (startsWith(sql, "CREATE VIRTUAL ")) {
            virtualTables.add(table(sql));
        }
        if (!startsWith(sql, CREATE_TABLE)) {
            return sql;
        }
        String table = table(sql);
        if (!ShadowTables.isSuspect(table) || !virtualTables.contains(table.substring(0, table.lastIndexOf('_')))) {
            return sql;
        }
        String rest = sql.substring(CREATE_TABLE.length());
        Token first = new SqlLexer(rest).next();
        return first != null && first.isWord("IF") ? sql : CREATE_TABLE + "IF NOT EXISTS " + rest;
    }

    private static boolean startsWith(String sql, String words) {
        return sql.regionMatches(true, 0, words, 0, words.length());
    }

    private static String table(String sql) {
        String table = SqlHead.of(sql).table();
        return table == null ? "" : AsciiCase.lower(table);
    }

    private @Nullable String readStatement() throws IOException {
        newlinesBefore = newlines;
        FastByteArrayOutputStream bytes = new FastByteArrayOutputStream();
        while (hasInput()) {
            int start = position;
            Stop stop = scanChunk();
            int end = stop == Stop.SEMICOLON ? position - 1 : position;
            bytes.write(chunk, start, end - start);
            if (stop == Stop.COMMAND) {
                runCommand();
            }
            if (bytes.size() > maxStatementBytes) {
                throw tooLong(bytes);
            }
            if (stop == Stop.SEMICOLON) {
                if (scanner.hasBegun()) {
                    return decode(bytes.toByteArray());
                }
                hasMySqlHeader |= MySqlEscapes.isHeader(bytes.toString(ISO_8859_1));
                bytes.reset(); // an empty statement
                newlinesBefore = newlines;
            }
        }
        return bytes.size() > 0 && scanner.hasBegun() ? decode(bytes.toByteArray()) : null;
    }

    private SqlFailure tooLong(FastByteArrayOutputStream bytes) {
        String beginning = bytes.toString(ISO_8859_1); // only its comments and newlines matter
        return failure(
                SqlErrors.TOO_BIG,
                "a statement is longer than " + maxStatementBytes + " bytes (statementBytes)",
                lineAt(beginning, firstToken(beginning)));
    }

    private Stop scanChunk() {
        while (position < chunk.length) {
            byte c = chunk[position];
            if (beginsCommand(c)) {
                return Stop.COMMAND;
            }
            position++;
            if (c == '\n') {
                newlines++;
            }
            if (scanner.endsAt(c)) {
                return Stop.SEMICOLON;
            }
        }
        return Stop.END_OF_CHUNK;
    }

    private boolean beginsCommand(byte c) {
        boolean isMarker = c == '.' || c == '#';
        return isMarker && beginsLine() && !scanner.hasBegun() && !scanner.isWithinComment();
    }

    private boolean hasInput() throws IOException {
        return position < chunk.length || readChunk();
    }

    private boolean beginsLine() {
        return (position == 0 ? lastOfChunk : chunk[position - 1]) == '\n';
    }

    private boolean readChunk() throws IOException {
        lastOfChunk = chunk.length > 0 ? chunk[chunk.length - 1] : lastOfChunk;
        chunk = text.next();
        position = 0;
        return chunk.length > 0;
    }

    /** Reads and handles the rest of a line that is a dot command of sqlite3, or a comment starting with {@code #}. */
    private void runCommand() throws IOException {
        FastByteArrayOutputStream bytes = new FastByteArrayOutputStream(64);
        while (hasInput() && chunk[position] != '\n') {
            if (bytes.size() < MAX_COMMAND_BYTES) {
                bytes.write(chunk[position]);
            }
            position++;
        }
        String command = bytes.toString().strip();
        String name = ShellCommand.name(command);
        if (command.startsWith("#")) {
            return;
        }
        switch (ShellCommand.of(command)) {
            case IGNORED -> {}
            case SAVES -> {
                if (skippedSave == null) {
                    skippedSave = name + " in line " + (1 + newlines);
                }
            }
            case ENDS -> {
                text.end();
                chunk = new byte[0];
            }
            case REFUSED, UNKNOWN ->
                throw failure(
                        SqlErrors.REFUSED,
                        name + " is a command of the sqlite3 shell that is not supported, and later"
                                + " statements may depend on it. Run the script with sqlite3, and load the"
                                + " resulting database file",
                        1 + newlines);
        }
    }

    private String decode(byte[] bytes) {
        line = 1 + newlinesBefore;
        String all = StrictUtf8.decode(bytes);
        boolean isNonUtf8 = all == null;
        if (all == null) {
            all = NonUtf8Text.rewrite(bytes);
        }
        if (all == null) {
            throw failure(
                    SqlErrors.ERROR,
                    "a name is not in UTF-8. Convert the script, for example with iconv, or load the"
                            + " database file instead");
        }
        int start = firstToken(all);
        line = lineAt(all, start);
        if (isNonUtf8 && firstNonUtf8Line == 0) {
            firstNonUtf8Line = line;
        }
        hasMySqlHeader |= MySqlEscapes.isHeader(all.substring(0, start));
        String sql = all.substring(start);
        if (MySqlEscapes.areIn(sql, hasMySqlHeader)) {
            throw failure(SqlErrors.REFUSED, MySqlEscapes.PROBLEM);
        }
        return sql;
    }

    private static int firstToken(String statement) {
        Token first = new SqlLexer(statement).next();
        return first == null ? 0 : first.start();
    }

    /** Returns the script's line for a position in the current statement, which includes its leading comments. */
    private int lineAt(String statement, int offset) {
        int found = 1 + newlinesBefore;
        for (int i = 0; i < offset; i++) {
            found += statement.charAt(i) == '\n' ? 1 : 0;
        }
        return found;
    }

    void note(String note) {
        notes.add(note);
    }

    /** Returns notes about the script, to show to the user after the load. */
    List<String> notes() {
        List<String> all = new ArrayList<>(notes);
        if (firstNonUtf8Line > 0) {
            all.add("some text is not in UTF-8, first in line " + firstNonUtf8Line + ", and was kept byte by byte, as"
                    + " sqlite3 does. If all of it is in another encoding, convert it with iconv, and load it again");
        }
        if (skippedSave != null) {
            all.add("the " + skippedSave + " was skipped, because a node can't write your files");
        }
        return all;
    }

    /**
     * Parses the statement that was read last.
     *
     * @throws SqlFailure if the cluster refuses the statement, or if it is a ROLLBACK: that is how sqlite3 ends the
     *     dump of a database that it found damaged
     */
    SqlText parse(String sql) {
        SqlText parsed = SqlTexts.one(sql); // where the leader finds it again
        if (parsed.kind() == SqlText.Kind.REFUSED) {
            throw failure(parsed.code(), parsed.refusal());
        }
        if (parsed.control().kind() == TransactionControl.Kind.ROLLBACK) {
            throw failure(SqlErrors.ABORT, "ROLLBACK is not allowed in a script that is loaded");
        }
        return parsed;
    }

    /** Returns the line on which the last statement began, counted from 1. */
    int line() {
        return line;
    }

    SqlFailure unfinished() {
        return failure(SqlErrors.ERROR, "the last transaction has no COMMIT: the script may be truncated");
    }

    private SqlFailure failure(int code, String message) {
        return failure(code, message, line);
    }

    static SqlFailure failure(int code, String message, int line) {
        return new SqlFailure(code, message + " (line " + line + "). Nothing was changed.");
    }
}
