package io.lightraft.backup.undo;

import io.lightraft.sql.text.StatementScanner;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** Writes a script as text, and measures it. */
final class ScriptFile implements UndoScript.Output {

    private final OutputStream out;
    private long bytes;
    private long longestStatement;

    ScriptFile(OutputStream out) {
        this.out = out;
    }

    long bytes() {
        return bytes;
    }

    long longestStatement() {
        return longestStatement;
    }

    /** Writes a comment without a blank line before it. */
    void heading(String text) throws IOException {
        print("-- " + StatementText.oneLine(text));
    }

    @Override
    public void comment(String text) throws IOException {
        print("");
        heading(text);
    }

    @Override
    public void statement(String sql) throws IOException {
        longestStatement = Math.max(longestStatement, print(StatementScanner.terminated(sql)));
    }

    private int print(String line) throws IOException {
        byte[] encoded = line.getBytes(StandardCharsets.UTF_8);
        out.write(encoded);
        out.write('\n');
        bytes += encoded.length + 1;
        return encoded.length;
    }
}
