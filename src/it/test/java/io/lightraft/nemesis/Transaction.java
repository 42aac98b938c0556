package io.lightraft.nemesis;

import io.lightraft.nemesis.Sql.Fate;
import io.lightraft.nemesis.Sql.Reply;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * An interactive transaction in its own session. However it ends, none of its changes may be visible unless COMMIT was
 * sent.
 */
final class Transaction implements AutoCloseable {

    private static final int MAX_PAUSE_MILLIS = 60;

    private final InetSocketAddress node;
    private final int timeoutMillis;
    private @Nullable NcSession session;

    Transaction(InetSocketAddress node, int timeoutMillis) {
        this.node = node;
        this.timeoutMillis = timeoutMillis;
    }

    /** Runs a statement. REFUSED means that the transaction is over. DONE carries the answer, even an SQL error. */
    Reply run(String statement) {
        try {
            if (session == null) {
                session = new NcSession(node, timeoutMillis);
            }
            String text = session.ask(statement);
            if (text.contains("outcome unknown")) {
                throw new IllegalStateException("nothing but COMMIT has an outcome that can't be known: " + text);
            }
            boolean over = text.contains("the transaction was rolled back")
                    || text.contains("the transaction could not be started")
                    || text.contains("database is locked");
            return over
                    ? Reply.without(Fate.REFUSED, text)
                    : new Reply(NcSql.told(text).fate(), List.of(), NcSql.rows(text), text);
        } catch (IOException ended) {
            return Reply.without(Fate.REFUSED, String.valueOf(ended));
        }
    }

    /** Commits. The fate is DONE, REFUSED or UNKNOWN. */
    Reply commit() {
        NcSession open = session;
        if (open == null) {
            throw new IllegalStateException("nothing to commit");
        }
        try {
            String text = open.ask("COMMIT");
            if (text.equals("OK\n")) {
                return Reply.without(Fate.DONE, text);
            }
            Fate fate = NcSql.told(text).fate();
            boolean rolledBack = text.contains("rolled back") || text.contains("conflict");
            if (fate == Fate.DONE && !rolledBack) {
                throw new IllegalStateException("COMMIT was answered with: " + text);
            }
            return Reply.without(fate == Fate.UNKNOWN ? Fate.UNKNOWN : Fate.REFUSED, text);
        } catch (IOException ended) {
            return Reply.without(Fate.UNKNOWN, String.valueOf(ended));
        }
    }

    /**
     * Has a process type the statements, and kills it with SIGKILL at a random point.
     *
     * @return REFUSED if COMMIT was not sent
     */
    Fate killedWithin(List<String> statements, Random random) throws IOException, InterruptedException {
        int typed = 1 + random.nextInt(statements.size());
        String connect = "exec 3<>/dev/tcp/" + node.getAddress().getHostAddress() + "/" + node.getPort();
        // Nobody reads the answers, so the kernel resets the connection when the process dies.
        Process person = new ProcessBuilder("bash", "-c", connect + " && exec cat >&3")
                .redirectError(Redirect.DISCARD)
                .start();
        try (var keyboard = person.outputWriter()) {
            for (String statement : statements.subList(0, typed)) {
                keyboard.write(statement + ";\n");
                keyboard.flush();
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(random.nextInt(MAX_PAUSE_MILLIS)));
            }
            person.destroyForcibly();
        } catch (IOException nobodyThere) {
            person.destroyForcibly();
        }
        person.waitFor(10, TimeUnit.SECONDS);
        return typed == statements.size() ? Fate.UNKNOWN : Fate.REFUSED;
    }

    /** Hangs up, even in the middle of the transaction. */
    @Override
    public void close() {
        NcSession open = session;
        session = null;
        if (open != null) {
            open.close();
        }
    }
}
