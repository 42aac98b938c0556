package io.lightraft.server.tcp;

import io.lightraft.server.shell.ResultPrinter;
import io.lightraft.server.shell.ShellOutput;
import io.lightraft.sql.apply.Oracle;
import io.lightraft.sql.command.StatementResult;
import java.io.IOException;
import java.io.StringWriter;

/** Formats a result as an nc session shows it for its first line. */
public final class TypedText {

    private TypedText() {}

    public static String of(StatementResult result) throws IOException {
        StringWriter text = new StringWriter();
        Oracle.deliver(result, new ResultPrinter(new ShellOutput(text, text, true), 1));
        return text.toString();
    }
}
