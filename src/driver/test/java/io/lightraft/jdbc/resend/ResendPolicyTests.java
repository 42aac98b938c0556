package io.lightraft.jdbc.resend;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.jdbc.hrana.ServerError;
import io.lightraft.jdbc.resend.ResendPolicy.Action;
import io.lightraft.jdbc.resend.ResendPolicy.Decision;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tables of {@link ResendPolicy}. {@code A/B} means A while retries are left and then B; {@code *} raises doubt. */
class ResendPolicyTests {

    private static final String WITHOUT_DOUBT = """
            result      NONE              IN_TRANSACTION  ATOMIC_WRITE      SEPARATE_WRITES   COMMITS         KEYED_WRITE       KEYED_COMMIT
            NO_NODE     NOT_DONE          NOT_DONE        NOT_DONE          NOT_DONE          NOT_DONE        NOT_DONE          NOT_DONE
            REFUSED     NOT_DONE          NOT_DONE        NOT_DONE          NOT_DONE          NOT_DONE        NOT_DONE          NOT_DONE
            NOT_SENT    RESEND/NOT_DONE   RESEND/NOT_DONE RESEND/NOT_DONE   RESEND/NOT_DONE   RESEND/NOT_DONE RESEND/NOT_DONE   RESEND/NOT_DONE
            BROKEN      RESEND/NOT_DONE   LOST            UNKNOWN           UNKNOWN           UNKNOWN         *                 *
            ABANDONED   NOT_DONE          NOT_DONE        UNKNOWN           UNKNOWN           UNKNOWN         *                 *
            UNAVAILABLE FAIL_OVER/DELIVER DELIVER         FAIL_OVER/DELIVER FAIL_OVER/DELIVER DELIVER         FAIL_OVER/DELIVER *
            EXPIRED     RESEND/DELIVER    DELIVER         UNKNOWN           UNKNOWN           DELIVER         *                 *
            UNCERTAIN   DELIVER           DELIVER         DELIVER           DELIVER           DELIVER         *                 *
            BUSY        DELIVER           DELIVER         DELIVER           DELIVER           DELIVER         DELIVER           DELIVER
            FAILED      DELIVER           DELIVER         DELIVER           DELIVER           DELIVER         DELIVER           DELIVER
            DECIDED     DELIVER           DELIVER         DELIVER           DELIVER           DELIVER         DELIVER           DELIVER
            """;

    private static final String IN_DOUBT = """
            result      KEYED_WRITE       KEYED_COMMIT
            NO_NODE     RESEND/UNKNOWN    FAIL_OVER/UNKNOWN
            NOT_SENT    RESEND/UNKNOWN    FAIL_OVER/UNKNOWN
            BROKEN      RESEND/UNKNOWN    FAIL_OVER/UNKNOWN
            EXPIRED     RESEND/UNKNOWN    FAIL_OVER/UNKNOWN
            UNCERTAIN   RESEND/UNKNOWN    FAIL_OVER/UNKNOWN
            UNAVAILABLE FAIL_OVER/UNKNOWN FAIL_OVER/UNKNOWN
            BUSY        FAIL_OVER/UNKNOWN DELIVER
            ABANDONED   UNKNOWN           UNKNOWN
            REFUSED     UNKNOWN           UNKNOWN
            FAILED      UNKNOWN           UNKNOWN
            DECIDED     DELIVER           DELIVER
            """;

    private static String cell(String table, Result result, Risk risk) {
        List<List<String>> rows =
                table.lines().map(line -> Arrays.asList(line.split(" +"))).toList();
        return rows.stream()
                .filter(row -> row.get(0).equals(result.name()))
                .findFirst()
                .orElseThrow()
                .get(rows.get(0).indexOf(risk.name()));
    }

    private static Action action(String cell, boolean retriesLeft) {
        String[] actions = cell.split("/");
        return Action.valueOf(actions[retriesLeft ? 0 : actions.length - 1]);
    }

    @Test
    void followsTheTableWithoutDoubt() {
        for (Risk risk : Risk.values()) {
            for (Result result : Result.values()) {
                String cell = cell(WITHOUT_DOUBT, result, risk);
                int retries = result == Result.NOT_SENT || result == Result.UNAVAILABLE ? 5 : 1;
                for (int attempt = 1; attempt <= 7; attempt++) {
                    for (boolean timeLeft : new boolean[] {true, false}) {
                        Decision expected = cell.equals("*")
                                ? new Decision(action(cell(IN_DOUBT, result, risk), timeLeft), true)
                                : new Decision(action(cell, timeLeft && attempt <= retries), false);
                        assertThat(ResendPolicy.decide(risk, result, attempt, false, timeLeft))
                                .as("%s, %s, attempt %d, time left: %s", risk, result, attempt, timeLeft)
                                .isEqualTo(expected);
                    }
                }
            }
        }
    }

    @Test
    void followsTheTableInDoubtHoweverManyAttemptsFailed() {
        for (Risk risk : List.of(Risk.KEYED_WRITE, Risk.KEYED_COMMIT)) {
            for (Result result : Result.values()) {
                for (boolean timeLeft : new boolean[] {true, false}) {
                    assertThat(ResendPolicy.decide(risk, result, 100, true, timeLeft))
                            .as("%s, %s, time left: %s", risk, result, timeLeft)
                            .isEqualTo(new Decision(action(cell(IN_DOUBT, result, risk), timeLeft), true));
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "NO_LEADER, UNAVAILABLE",
        "NODE_STOPPED, UNAVAILABLE",
        "NO_DATA, UNAVAILABLE",
        "STREAM_EXPIRED, EXPIRED",
        "OUTCOME_UNKNOWN, UNCERTAIN",
        "SQLITE_BUSY, BUSY",
        "SQLITE_INTERRUPT, FAILED",
        "SQLITE_FULL, FAILED",
        "BLOCKED, FAILED",
        "CODE_OF_A_LATER_RELEASE, FAILED",
        "SQLITE_CONSTRAINT, DECIDED",
        "SQLITE_ERROR, DECIDED"
    })
    void classifiesErrorsByCode(String code, Result expected) {
        assertThat(Result.of(new ServerError("", code, null))).isEqualTo(expected);
    }
}
