package io.lightraft.sql.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.RecordedStatement;
import io.lightraft.sql.command.Command.Mode;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.plan.QueuedStatement.Dependency;
import io.lightraft.sql.text.TransactionControl;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In the tables each word stands for a statement. A failure skips the statements up to the next {@code |}. */
class StatementPlanTests {

    private static final IdempotencyKey KEY = IdempotencyKey.of("k", List.of(), false);

    private static String sql(String word) {
        return switch (word) {
            case "insert" -> "INSERT INTO t VALUES(1)";
            case "select" -> "SELECT * FROM t";
            case "explain" -> "EXPLAIN SELECT 1";
            case "temp" -> "CREATE TEMP TABLE x(a)";
            case "use-temp" -> "INSERT INTO t SELECT a FROM x";
            case "temp-é" -> "CREATE TEMP TABLE é(a)";
            case "use-É" -> "INSERT INTO t SELECT a FROM É";
            case "trigger" -> "CREATE TEMP TRIGGER z AFTER INSERT ON t BEGIN SELECT 1; END";
            case "refused" -> "ATTACH 'a' AS b";
            case "suspect" -> "INSERT INTO f_data VALUES(1)";
            case "setting" -> "PRAGMA foreign_keys = ON";
            case "no-writes" -> "PRAGMA query_only = ON";
            case "nothing" -> "VACUUM";
            case "drop" -> "DROP TABLE t";
            case "readonly" -> "BEGIN READONLY";
            case "savepoint" -> "SAVEPOINT a";
            default -> word;
        };
    }

    private static List<List<ParsedStatement>> lines(String words) {
        return Arrays.stream(words.split(" *\\| *"))
                .map(line -> ParsedStatement.parse(Statement.of(String.join(
                        ";",
                        Arrays.stream(line.split(" "))
                                .map(StatementPlanTests::sql)
                                .toList()))))
                .toList();
    }

    private static List<QueuedStatement> queue(String words) {
        return RecordedStatement.ofLines(lines(words));
    }

    /** A session in which every statement succeeds. */
    private static final class Success implements Situation {

        private boolean open;
        private boolean readOnly;

        @Override
        public boolean isInTransaction() {
            return open;
        }

        @Override
        public boolean mayWrite() {
            return !readOnly;
        }

        @Override
        public ParsedStatement checked(ParsedStatement statement) {
            return !open && "f_data".equals(statement.text().head().table()) ? statement.refused("closed") : statement;
        }

        @Override
        public boolean hasRun(IdempotencyKey key) {
            return false;
        }

        @Override
        public boolean needsOwnStep(ParsedStatement statement) {
            return !open && statement.dropsTable();
        }

        void follow(Step step) {
            for (ParsedStatement statement : step.statements()) {
                TransactionControl control = statement.control();
                open = control.opens() || open && !control.ends();
                readOnly |= statement.text().sql().equals("PRAGMA query_only");
            }
        }
    }

    /**
     * Describes a plan's steps, such as {@code entry 2, alone 1}. One star means that the first failure ends the step,
     * and two mean that it rolls the step back.
     */
    private static String steps(StatementPlan plan, Success session) throws IOException {
        List<String> steps = new ArrayList<>();
        int at = 0;
        StepPlanner planner = new StepPlanner(plan);
        while (at < plan.size()) {
            Step step = planner.next(at, session);
            String mode = step.mode() == Mode.EACH ? "" : step.mode() == Mode.ATOMIC ? "**" : "*";
            steps.add(step.kind().name().toLowerCase(Locale.ROOT) + " "
                    + step.statements().size() + mode);
            session.follow(step);
            at += step.statements().size();
        }
        return String.join(", ", steps);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
                    insert                            ; entry 1
                    insert | insert | insert          ; entry 3
                    insert insert insert              ; entry 3*
                    insert insert | insert | insert   ; entry 2*, entry 2
                    insert | insert insert            ; entry 1, entry 2*
                    insert | select | insert          ; entry 1, alone 1, entry 1
                    insert | refused | insert         ; entry 1, alone 1, entry 1
                    insert suspect insert             ; entry 1, alone 1, entry 1
                    setting | nothing | explain       ; alone 1, alone 1, alone 1
                    no-writes insert insert           ; alone 1, alone 1, alone 1
                    temp insert                       ; alone 1, entry 1
                    BEGIN insert select COMMIT        ; entry 4**
                    BEGIN select explain COMMIT       ; snapshot 4**
                    readonly select COMMIT select     ; snapshot 3**, alone 1
                    BEGIN insert COMMIT insert insert ; entry 3**, entry 2*
                    BEGIN insert explain COMMIT       ; alone 1, transaction 2*, alone 1
                    BEGIN insert ROLLBACK             ; alone 1, transaction 1, alone 1
                    BEGIN suspect COMMIT              ; alone 1, transaction 1, alone 1
                    insert insert drop drop insert    ; entry 2*, entry 1, entry 1, entry 1
                    BEGIN insert drop COMMIT          ; entry 4**
                    BEGIN COMMIT                      ; alone 1, alone 1
                    readonly insert COMMIT            ; alone 1, transaction 1, alone 1
                    BEGIN | insert | select | COMMIT  ; alone 1, transaction 2, alone 1
                    BEGIN | insert insert | COMMIT    ; alone 1, transaction 2*, alone 1
                    savepoint insert setting insert ; alone 1, transaction 1, alone 1, transaction 1
                    """)
    void whatComesToASession(String statements, String steps) throws IOException {
        StatementPlan plan = StatementPlan.ofQueue(queue(statements), UnaryOperator.identity());
        assertThat(steps(plan, new Success())).isEqualTo(steps);
    }

    @Test
    void aPlanEndsBeforeAStatementThatWaitsForAnAnswer() throws IOException {
        List<QueuedStatement> queue = queue("BEGIN insert insert");
        queue.add(new RecordedStatement("COMMIT", Dependency.ANSWER));
        assertThat(steps(StatementPlan.ofQueue(queue, UnaryOperator.identity()), new Success()))
                .isEqualTo("alone 1, transaction 2*");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
                    insert                     ; insert
                    BEGIN insert COMMIT        ; insert
                    BEGIN insert select COMMIT ; insert select
                    """)
    void whatTheKeyOfASessionStandsFor(String statements, String write) {
        StatementPlan plan = StatementPlan.ofQueue(queue(statements), UnaryOperator.identity());
        assertThat(plan.oneWrite().given())
                .isEqualTo(queue(write).stream().map(QueuedStatement::given).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"insert insert", "BEGIN COMMIT", "BEGIN insert ROLLBACK", "BEGIN insert COMMIT insert"})
    void whatIsNotOneWriteCannotHaveTheKeyOfASession(String statements) {
        StatementPlan plan = StatementPlan.ofQueue(queue(statements), UnaryOperator.identity());
        assertThatThrownBy(plan::oneWrite).isInstanceOf(ReplicaException.Rejected.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
                    temp insert select   ; entry 3*
                    temp insert explain  ; entry 1*, entry 1, alone 1
                    insert setting temp insert use-temp setting insert ; entry 1, alone 1, entry 3*, alone 1, entry 1
                    trigger insert explain ; alone 1, entry 1, alone 1
                    temp-é setting use-É ; entry 1*, alone 1, entry 1
                    temp explain use-temp ; alone 1, alone 1, entry 1
                    insert select insert ; entry 1, alone 1, entry 1
                    select               ; alone 1
                    """)
    void whatComesAsOneString(String statements, String steps) throws IOException {
        StatementPlan plan = StatementPlan.ofString(lines(statements).get(0));
        assertThat(steps(plan, new Success())).isEqualTo(steps);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
                    insert | select | temp | nothing          ; entry 4
                    setting | setting | insert | select       ; alone 1, alone 1, entry 2
                    select                                    ; entry 1
                    temp                                      ; alone 1
                    no-writes | insert | select               ; alone 1, alone 1, alone 1
                    insert | select | setting | insert        ; entry 1, alone 1, alone 1, entry 1
                    insert | explain | insert | insert        ; entry 1, alone 1, entry 2
                    insert | suspect                          ; entry 1, alone 1
                    insert insert | temp insert               ; entry 2*, entry 2*
                    insert | setting | temp | use-temp | setting ; entry 1, alone 1, entry 2, alone 1
                    temp | setting | use-temp                 ; alone 1, alone 1, entry 1
                    explain | temp                            ; alone 1, alone 1
                    BEGIN | insert | select | COMMIT | insert ; entry 4**, entry 1
                    BEGIN | insert | ROLLBACK | select        ; alone 1, transaction 1, alone 1, alone 1
                    """)
    void whatComesAsOneRequest(String statements, String steps) throws IOException {
        Success session = new Success();
        assertThat(steps(StatementPlan.ofRequest(lines(statements), false, null, session), session))
                .isEqualTo(steps);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
                    insert | select | explain | savepoint     ; entry 4**
                    setting | setting | insert | setting      ; alone 1, alone 1, entry 2**
                    insert insert | insert                    ; entry 3**
                    insert | BEGIN | insert | COMMIT          ; alone 1
                    insert | refused                          ; alone 1
                    """)
    void whatTheFirstFailureUndoes(String statements, String steps) throws IOException {
        Success session = new Success();
        assertThat(steps(StatementPlan.ofRequest(lines(statements), true, null, session), session))
                .isEqualTo(steps);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
                    insert | select | temp                    ; entry 3
                    setting insert insert                     ; alone 1, entry 2*
                    insert | setting | setting | insert       ; entry 1, alone 1, alone 1, entry 1
                    """)
    void whatHasAKey(String statements, String steps) throws IOException {
        Success session = new Success();
        assertThat(steps(StatementPlan.ofRequest(lines(statements), false, KEY, session), session))
                .isEqualTo(steps);
    }

    @Test
    void eachEntryOfARequestHasAKeyOfItsOwn() throws IOException {
        Success session = new Success();
        StatementPlan plan = StatementPlan.ofRequest(lines("insert | setting | insert"), false, KEY, session);
        StepPlanner planner = new StepPlanner(plan);
        assertThat(planner.next(0, session).key()).isEqualTo(KEY);
        assertThat(planner.next(1, session).key()).isNull();
        assertThat(planner.next(2, session).key()).isEqualTo(KEY.numbered(1));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "insert | explain",
                "insert | BEGIN | insert | COMMIT",
                "insert | refused",
                "insert insert | insert"
            })
    void whatCannotHaveAKeyIsRejected(String statements) {
        assertThatThrownBy(() -> StatementPlan.ofRequest(lines(statements), false, KEY, new Success()))
                .isInstanceOf(ReplicaException.Rejected.class);
    }

    @Test
    void queriesAreOneSnapshotWhateverTheyHold() throws IOException {
        assertThat(steps(StatementPlan.ofQuery(lines("BEGIN | select | insert setting | COMMIT")), new Success()))
                .isEqualTo("snapshot 5");
    }
}
