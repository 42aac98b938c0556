package io.lightraft.server.tcp;

import io.lightraft.server.shell.DotCommand;
import io.lightraft.server.shell.ResultPrinter;
import io.lightraft.server.shell.ShellHost;
import io.lightraft.sql.command.SqlErrors;
import java.io.IOException;
import java.io.Writer;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Hosts the shell on a node, which has none of the user's files. Confined to the session. */
record NodeHost(SessionLogin login, Writer out, BooleanSupplier stopping) implements ShellHost {

    @Override
    public String help() {
        return "";
    }

    @Override
    public boolean run(DotCommand command, ResultPrinter printer) throws IOException {
        String name = command.name();
        switch (name) {
            case DotCommand.LOGIN -> login.run(command, printer);
            case ".import" ->
                printer.failed(
                        SqlErrors.REFUSED,
                        ".import is not supported: a node can't read your files. Run: lightraft import FILE --table TABLE");
            case ".open", ".read", ".restore" ->
                printer.failed(
                        SqlErrors.REFUSED,
                        name + " is not supported: a node can't read your files. Send the SQL itself, for example with"
                                + " nc HOST PORT < FILE");
            case ".backup", ".dump", ".excel", ".output", ".save" -> {
                if (command.usesFiles()) {
                    printer.error(name + " is not supported: a node can't write your files. Use lightraft sql"
                            + " (docs/shell.md), or java -jar lightraft.jar backup app.sql (docs/backups.md)");
                }
            }
            case ".cd", ".shell", ".system" ->
                printer.error(name + " is not supported: a node can't run programs. Run it in your own shell.");
            default -> {
                return false;
            }
        }
        return true;
    }

    @Override
    public boolean hasFiles() {
        return false;
    }

    @Override
    public @Nullable String missingLogin() {
        return login.isMissing() ? SessionLogin.HOW + " first." : null;
    }

    @Override
    public void prompt(String text) throws IOException {
        out.write(text);
    }

    @Override
    public boolean isStopping() {
        return stopping.getAsBoolean();
    }
}
