package io.lightraft.nemesis;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** An nc client that reconnects when its session has ended. */
final class NcSql implements Sql {

    private static final Pattern AFFECTED = Pattern.compile("(\\d+) rows? affected\n");

    /** Matches the advice in errors that the statement itself did not cause. */
    private static final Pattern NOT_DONE =
            Pattern.compile("Nothing was done|[Rr]etry |Try again|([Aa]sk|[Uu]se) another");

    private final InetSocketAddress node;
    private final int timeoutMillis;
    private @Nullable NcSession session;

    NcSql(InetSocketAddress node, int timeoutMillis) {
        this.node = node;
        this.timeoutMillis = timeoutMillis;
    }

    @Override
    public Reply write(String... statements) {
        Reply reply = ask(String.join(" ", statements));
        if (reply.fate() != Fate.DONE) {
            return reply;
        }
        Matcher affected = AFFECTED.matcher(reply.text());
        if (affected.matches()) {
            return new Reply(Fate.DONE, List.of(Long.valueOf(affected.group(1))), List.of(), reply.text());
        }
        return Reply.without(Fate.FAILED, reply.text());
    }

    @Override
    public Reply read(String query) {
        Reply reply = ask(query);
        if (reply.fate() != Fate.DONE) {
            return reply;
        }
        // An error may follow rows that were already printed.
        if (!reply.text().startsWith("+-") || reply.text().contains("\nError: ")) {
            return Reply.without(Fate.FAILED, reply.text());
        }
        return new Reply(Fate.DONE, List.of(), rows(reply.text()), reply.text());
    }

    /** Returns the rows of a printed table, without its header. */
    static List<List<String>> rows(String table) {
        return table.lines()
                .filter(line -> line.startsWith("|"))
                .skip(1)
                .map(NcSql::cells)
                .toList();
    }

    @Override
    public boolean transactions() {
        return false;
    }

    @Override
    public void close() {
        NcSession old = session;
        session = null;
        if (old != null) {
            old.close();
        }
    }

    private static List<String> cells(String line) {
        return Arrays.stream(line.substring(1, line.lastIndexOf('|')).split("\\|"))
                .map(String::strip)
                .collect(Collectors.toList());
    }

    private Reply ask(String statement) {
        NcSession open = session;
        if (open == null) {
            try {
                open = new NcSession(node, timeoutMillis);
                session = open;
            } catch (IOException nobodyThere) {
                return Reply.without(Fate.REFUSED, String.valueOf(nobodyThere));
            }
        }
        try {
            open.ask(".continue"); // earlier writes may be missing, and nothing here relies on them
            return told(open.ask(statement));
        } catch (IOException ended) {
            close();
            return Reply.without(Fate.UNKNOWN, String.valueOf(ended));
        }
    }

    /** Derives the outcome from a node's answer. An error of the statement itself counts as DONE. */
    static Reply told(String text) {
        if (text.contains("outcome unknown")) {
            return Reply.without(Fate.UNKNOWN, text);
        }
        boolean refused = text.startsWith("Error: ") && NOT_DONE.matcher(text).find();
        return Reply.without(refused ? Fate.REFUSED : Fate.DONE, text);
    }

    @Override
    public Transaction transaction() {
        return new Transaction(node, timeoutMillis);
    }
}
