package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.LeaseMode;
import io.lightraft.sql.Session;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.transaction.report.TransactionReport;
import io.lightraft.sql.transaction.report.TransactionReport.Transaction;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.ClassPathResource;

/**
 * A script in which sessions wait for each other, on a clock that only the script moves. A file has several:
 *
 * <pre>
 * == a writer waits for the holder
 * a: BEGIN IMMEDIATE                      session a runs a statement, which must succeed at once
 * b: DELETE FROM t => waits
 * b: .report => WAITING...                what operators see of its transaction
 * leader: .advance 2s
 * a: COMMIT
 * b: => changed 3                         must follow as soon as b has its answer
 * </pre>
 *
 * In an expected answer, "..." stands for any text, and in a statement $LONG for 600 KB of it. {@link Player#command} has
 * the commands that begin with a dot. The lines before a file's first schedule run before each of them.
 */
record Schedule(String file, String name, List<Line> lines) {

    private static final Pattern LINE = Pattern.compile("(\\w+): ?(.*?)(?: ?=> (.*))?");
    private static final String WAITS = "waits";
    private static final TransactionLimits LIMITS = new TransactionLimits(60_000, 5_000, 3_600_000, 300_000, 1 << 20);

    /** @param expected null for any success */
    record Line(
            int number,
            String session,
            String action,
            @Nullable String expected) {}

    /** Reads a file of the test resources' folder {@code schedules}. */
    static List<Schedule> read(String file) throws IOException {
        List<String> texts = new ClassPathResource("schedules/" + file)
                .getContentAsString(StandardCharsets.UTF_8)
                .lines()
                .toList();
        List<Schedule> schedules = new ArrayList<>();
        List<Line> setup = new ArrayList<>();
        List<Line> current = setup;
        for (int i = 0; i < texts.size(); i++) {
            String text = texts.get(i);
            Matcher line = LINE.matcher(text);
            if (text.startsWith("== ")) {
                current = new ArrayList<>(setup);
                schedules.add(new Schedule(file, text.substring(3), current));
            } else if (line.matches()) {
                current.add(new Line(i + 1, line.group(1), line.group(2), line.group(3)));
            } else if (!text.isBlank() && !text.startsWith("#")) {
                throw new IllegalArgumentException(file + ":" + (i + 1) + " is not a step: " + text);
            }
        }
        return schedules;
    }

    /** Returns this schedule with a placeholder in its statements replaced. */
    Schedule with(String placeholder, String text) {
        List<Line> replaced = lines.stream()
                .map(line -> new Line(line.number, line.session, line.action.replace(placeholder, text), line.expected))
                .toList();
        return new Schedule(file, name + ", with " + text, replaced);
    }

    void play(Path database) {
        try (ScriptedLeader leader = new ScriptedLeader(database, LIMITS)) {
            leader.time.stop();
            leader.create();
            Player player = new Player(leader);
            for (Line line : lines) {
                String where = file + ":" + line.number + " (" + name + ")";
                if (!line.action.isEmpty()) {
                    assertThat(player.answered())
                            .as("sessions that stopped waiting before %s", where)
                            .isEmpty();
                }
                String answer = player.play(line);
                if (line.expected == null) {
                    assertThat(answer).as(where).doesNotStartWith(Answer.FAILED).isNotEqualTo(WAITS);
                } else {
                    assertThat(answer)
                            .as(where)
                            .matches(Pattern.quote(line.expected).replace("...", "\\E.*\\Q"));
                }
            }
            assertThat(player.waiting.keySet())
                    .as("sessions without an answer at the end of '%s'", name)
                    .isEmpty();
        }
    }

    @Override
    public String toString() {
        return name;
    }

    private static final class Player {
        private final ScriptedLeader leader;
        private final Map<String, Client> clients = new HashMap<>();
        private final Map<String, CompletableFuture<String>> waiting = new HashMap<>();

        Player(ScriptedLeader leader) {
            this.leader = leader;
        }

        List<String> answered() {
            return waiting.keySet().stream()
                    .filter(session -> waiting.get(session).isDone())
                    .toList();
        }

        String play(Line line) {
            Client client = clients.computeIfAbsent(line.session, this::connect);
            if (line.action.startsWith(".")) {
                return command(line.session, client.session, line.action.split(" "));
            } else if (!line.action.isEmpty()) {
                assertThat(waiting)
                        .as("the waiting sessions at line %d", line.number)
                        .doesNotContainKey(line.session);
                waiting.put(
                        line.session,
                        leader.start(() -> client.askBriefly(line.action.replace("$LONG", "x".repeat(600_000)))));
            }
            return waiting.get(line.session).isDone()
                    ? waiting.remove(line.session).join()
                    : WAITS;
        }

        /** A session whose name begins with "remote" is on another node. */
        private Client connect(String name) {
            Client client = new Client(name.startsWith("remote") ? leader.follower : leader.database);
            client.session.usedBy(() -> name);
            return client;
        }

        private String command(String name, Session session, String[] words) {
            switch (words[0]) {
                case ".status" -> {
                    return session.transactionStatus().name();
                }
                case ".report" -> {
                    return transactionOf(name).map(this::describe).orElse("none");
                }
                case ".disconnect" -> session.abandon();
                case ".demote" -> session.forbidWrites(true);
                case ".end" ->
                    leader.server.rollBack(transactionOf(words[1]).orElseThrow().id());
                case ".advance" -> leader.advance(Duration.parse("PT" + words[1]));
                case ".reelect" -> leader.log.beginNextTerm();
                case ".cutoff" -> leader.log.cutOff(NodeId.of(1));
                case ".reconnect" -> leader.log.reconnectAll();
                case ".withoutLeases" ->
                    leader.log
                            .propose(
                                    CommandCodec.encode(new Command.ChangeSettings(
                                            Map.of(LeaseMode.SETTING, LeaseMode.NONE.number()))),
                                    Duration.ZERO)
                            .join();
                case ".depose" -> leader.log.deposeUnnoticed();
                default -> throw new IllegalArgumentException("unknown command " + words[0]);
            }
            leader.settle();
            return Answer.OK;
        }

        private Optional<Transaction> transactionOf(String session) {
            return leader.server.report().open().stream()
                    .filter(one -> one.client().equals(session))
                    .findAny();
        }

        private String describe(Transaction transaction) {
            StringBuilder text = new StringBuilder(transaction.state().name());
            TransactionReport.Wait wait = transaction.waitsFor();
            if (wait != null) {
                text.append(" for " + wait.reason() + " since " + wait.millis() + " ms");
                leader.server.report().open().stream()
                        .filter(other -> wait.blockers().contains(other.id()))
                        .forEach(blocker -> text.append(" behind " + blocker.client()));
            }
            TransactionReport.LockCause cause = transaction.lockCause();
            if (cause != null) {
                text.append(", locked for " + cause.reason() + " by " + cause.statement());
            }
            return text.toString();
        }
    }
}
