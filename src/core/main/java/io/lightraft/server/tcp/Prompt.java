package io.lightraft.server.tcp;

import io.lightraft.sql.Session;
import java.io.IOException;
import java.io.Writer;

/**
 * Writes the prompt of an nc session after each line. Confined to the session.
 *
 * <pre>
 * lightraft=#     a statement can begin
 * lightraft-#     a statement continues
 * lightraft=*#    a transaction is open
 * lightraft=!#    COMMIT will roll the transaction back
 * </pre>
 */
record Prompt(Session session, Failures failures, Writer out) {

    static final char BETWEEN_STATEMENTS = '=';
    static final char WITHIN_STATEMENT = '-';

    void write(char lineEnd) throws IOException {
        boolean inTransaction = session.isInTransaction();
        out.write(failures.notice(inTransaction));
        out.write("lightraft");
        out.write(lineEnd);
        out.write(failures.mustRollBack() ? "!# " : inTransaction ? "*# " : "# ");
    }

    /** Writes a prompt for each line that ended after this statement. */
    void writeAfter(TypedStatement typed) throws IOException {
        for (int i = 0; i < typed.lineEnds().length(); i++) {
            write(typed.lineEnds().charAt(i));
        }
    }
}
