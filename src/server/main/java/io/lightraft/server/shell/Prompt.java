package io.lightraft.server.shell;

import java.io.IOException;

/**
 * Writes the prompt of a shell session after each line. Confined to the session.
 *
 * <pre>
 * lightraft=#     a statement can begin
 * lightraft-#     a statement continues
 * lightraft=*#    a transaction is open
 * lightraft=!#    COMMIT will roll the transaction back
 * </pre>
 */
record Prompt(ShellBackend backend, Failures failures, ShellOutput out, ShellHost host) {

    static final char BETWEEN_STATEMENTS = '=';
    static final char WITHIN_STATEMENT = '-';

    void write(char lineEnd) throws IOException {
        boolean inTransaction = backend.isInTransaction();
        out.notice(failures.notice(inTransaction));
        host.prompt("lightraft" + lineEnd + (failures.mustRollBack() ? "!# " : inTransaction ? "*# " : "# "));
    }

    /** Writes a prompt for each line that ended after this statement. */
    void writeAfter(TypedStatement typed) throws IOException {
        for (int i = 0; i < typed.lineEnds().length(); i++) {
            write(typed.lineEnds().charAt(i));
        }
    }
}
