package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.transaction.Interleaving.Exchange;
import io.lightraft.sql.transaction.Interleaving.Observed;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Runs what clients did on plain SQLite, one transaction after the other in the order of the log, and compares every
 * answer. What a transaction saw that only read, or did not commit, must fit one state between its beginning and its end.
 */
final class SerialOrder {

    /** The rowid in the answer to an insert: beside its count, or from RETURNING. */
    private static final Pattern ROWID = Pattern.compile("(, rowid |^\\[id] => )\\d+$");

    private final PlainSession plain;
    private final List<Observed> writers = new ArrayList<>();
    private final List<Observed> readers = new ArrayList<>();

    SerialOrder(PlainSession plain, List<Observed> observed) {
        this.plain = plain;
        writers.addAll(observed);
        observed.stream().filter(one -> hasOnlyRead(one) || hasFailed(one)).forEach(readers::add);
    }

    private static boolean hasFailed(Observed transaction) {
        return !transaction.begin.isEmpty() && !transaction.commit.join().equals(Answer.OK);
    }

    private static boolean hasOnlyRead(Observed transaction) {
        return transaction.exchanges.stream()
                .allMatch(exchange ->
                        exchange.isRead() || exchange.statement().sql().matches("(SAVEPOINT|RELEASE|ROLLBACK) .*"));
    }

    /** @param first how many entries the plain database already reflects */
    void check(List<CommittedEntry> log, int first) {
        placeReaders(first);
        for (int position = first; position < log.size(); position++) {
            Command command = CommandCodec.decode(log.get(position).command().duplicate());
            plain.reset();
            if (command instanceof Command.Transaction transaction && !isIndexCreatedAloneAt(position)) {
                run(transaction);
            } else {
                runWrite(position);
            }
            placeReaders(position + 1);
        }
        assertThat(readers).as("readers that saw no single state").isEmpty();
        assertThat(writers)
                .as("transactions that were called committed, and are not in the log")
                .noneMatch(left -> !hasOnlyRead(left) && left.commit.join().equals(Answer.OK));
    }

    /** The leader tries CREATE INDEX IF NOT EXISTS first, and then logs it as a transaction. */
    private boolean isIndexCreatedAloneAt(int position) {
        return writers.stream()
                .filter(writer -> writer.begin.isEmpty() && writer.from == position)
                .anyMatch(writer -> writer.exchanges.get(0).statement().sql().startsWith("CREATE INDEX IF NOT EXISTS"));
    }

    private void runWrite(int position) {
        Observed alone = writers.stream()
                .filter(writer -> writer.begin.isEmpty() && writer.from == position)
                .findFirst()
                .orElseThrow();
        Exchange write = alone.exchanges.get(0);
        assertThat(write.answer()).as("%s", alone).isEqualTo(plain.ask(write.statement()));
    }

    private void run(Command.Transaction entry) {
        Observed observed = writers.stream()
                .filter(writer -> writer.client.key.equals(entry.key().text()))
                .findFirst()
                .orElseThrow(() -> new AssertionError("a transaction is in the log twice"));
        writers.remove(observed);
        Deque<Statement> logged = new ArrayDeque<>();
        entry.forEachStatement(logged::add);
        assertThat(logged)
                .as("the log has the writes, and no reads, of %s", observed)
                .hasSize((int)
                        observed.exchanges.stream().filter(one -> !one.isRead()).count());

        plain.ask("BEGIN");
        for (Exchange exchange : observed.exchanges) {
            Statement given = exchange.statement();
            Statement recorded = exchange.isRead() ? given : logged.remove();
            Statement statement = given.sql().startsWith("INSERT") ? recorded : given; // with its reserved rowid
            assertThat(exchange.answer()).as("%s in %s", statement, observed).isEqualTo(plain.ask(statement));
        }
        String commit = plain.ask("COMMIT");
        plain.ask("ROLLBACK"); // a deferred key has left it open
        assertThat(observed.commit.join()).as("%s", observed).startsWith(commit);
    }

    private void placeReaders(int entries) {
        readers.removeIf(reader -> reader.from <= entries && entries <= reader.to && fits(reader));
    }

    private boolean fits(Observed reader) {
        plain.reset();
        plain.ask("BEGIN");
        boolean fits = answersAlike(reader.exchanges);
        plain.ask("ROLLBACK");
        return fits;
    }

    /**
     * The rowids that a failed transaction had reserved are not in the log, so plain SQLite chooses its own. The
     * comparison ends with the first insert that may have got another one.
     */
    private boolean answersAlike(List<Exchange> exchanges) {
        for (Exchange exchange : exchanges) {
            String expected = plain.ask(exchange.statement());
            boolean isSame = exchange.answer().equals(expected);
            boolean isInsert = exchange.statement().sql().matches("(INSERT|REPLACE).*");
            if (isInsert && !(isSame && ROWID.matcher(expected).find())) {
                return withoutRowid(exchange.answer()).equals(withoutRowid(expected));
            }
            if (!isSame) {
                return false;
            }
        }
        return true;
    }

    private static String withoutRowid(String answer) {
        return ROWID.matcher(answer).replaceFirst("");
    }
}
