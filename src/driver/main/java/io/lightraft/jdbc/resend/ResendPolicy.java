package io.lightraft.jdbc.resend;

/**
 * Decides what follows an attempt to send a request. A request is <em>in doubt</em> once an attempt may have committed
 * something without saying so. From then on the program gets the real result or "outcome unknown", never "nothing was
 * done".
 *
 * <p>"A, then B" means A while retries are left, and B after that. A request in doubt is retried until its time is up.
 * Others get five retries if they reached no working node, and otherwise one.
 *
 * <table>
 * <caption>The first attempt, and later ones while there is no doubt. An asterisk marks what raises doubt.</caption>
 * <tr><th>{@link Result}<th>NONE<th>IN_TRANSACTION<th>ATOMIC_WRITE, SEPARATE_WRITES<th>COMMITS<th>KEYED_WRITE<th>KEYED_COMMIT
 * <tr><td>NO_NODE, REFUSED<td colspan=6>NOT_DONE
 * <tr><td>NOT_SENT<td colspan=6>RESEND, then NOT_DONE
 * <tr><td>BROKEN<td>RESEND, then NOT_DONE<td>LOST<td>UNKNOWN<td>UNKNOWN<td>*<td>*
 * <tr><td>ABANDONED<td>NOT_DONE<td>NOT_DONE<td>UNKNOWN<td>UNKNOWN<td>*<td>*
 * <tr><td>UNAVAILABLE<td>FAIL_OVER, then DELIVER<td>DELIVER<td>FAIL_OVER, then DELIVER<td>DELIVER<td>FAIL_OVER, then DELIVER<td>*
 * <tr><td>EXPIRED<td>RESEND, then DELIVER<td>DELIVER<td>UNKNOWN<td>DELIVER<td>*<td>*
 * <tr><td>UNCERTAIN<td>DELIVER<td>DELIVER<td>DELIVER<td>DELIVER<td>*<td>*
 * <tr><td>BUSY, FAILED, DECIDED<td colspan=6>DELIVER
 * </table>
 *
 * <table>
 * <caption>In doubt, including the attempt that raised it</caption>
 * <tr><th>{@link Result}<th>KEYED_WRITE<th>KEYED_COMMIT
 * <tr><td>NO_NODE, NOT_SENT, BROKEN, EXPIRED, UNCERTAIN<td>RESEND, then UNKNOWN<td>FAIL_OVER, then UNKNOWN
 * <tr><td>UNAVAILABLE<td colspan=2>FAIL_OVER, then UNKNOWN
 * <tr><td>BUSY<td>FAIL_OVER, then UNKNOWN<td>DELIVER: the transaction was rolled back
 * <tr><td>ABANDONED, REFUSED, FAILED<td colspan=2>UNKNOWN
 * <tr><td>DECIDED<td colspan=2>DELIVER
 * </table>
 */
public final class ResendPolicy {

    private static final int RETRIES_WITHOUT_NODE = 5;

    public enum Action {
        /** Pass the node's answer to the program. */
        DELIVER,
        /** Send the request again, on a new stream if the old one has ended. */
        RESEND,
        /** Send the request to another node. */
        FAIL_OVER,
        /** Report that nothing was done. */
        NOT_DONE,
        /** Report that the transaction is lost, and had no effect. */
        LOST,
        /** Report that the outcome is unknown. */
        UNKNOWN
    }

    /** What to do next, and whether the request is in doubt now. */
    public record Decision(Action action, boolean inDoubt) {}

    private ResendPolicy() {}

    /**
     * Looks up the tables above.
     *
     * @param attempt the number of the attempt that has just ended, from 1
     * @param inDoubt what the previous decision said; false for the first attempt
     * @param timeLeft whether the call is neither cancelled nor past its deadline
     */
    public static Decision decide(Risk risk, Result result, int attempt, boolean inDoubt, boolean timeLeft) {
        return inDoubt || raisesDoubt(risk, result)
                ? new Decision(inDoubt(risk, result, timeLeft), true)
                : new Decision(withoutDoubt(risk, result, attempt, timeLeft), false);
    }

    private static boolean raisesDoubt(Risk risk, Result result) {
        return switch (result) {
            case BROKEN, ABANDONED, EXPIRED, UNCERTAIN -> risk.isKeyed();
            case UNAVAILABLE -> risk == Risk.KEYED_COMMIT; // the node may have passed it on before it stopped
            case NO_NODE, NOT_SENT, REFUSED, BUSY, FAILED, DECIDED -> false;
        };
    }

    private static Action withoutDoubt(Risk risk, Result result, int attempt, boolean timeLeft) {
        boolean mayRetry = timeLeft && attempt == 1;
        boolean mayFindNode = timeLeft && attempt <= RETRIES_WITHOUT_NODE;
        return switch (result) {
            case NO_NODE, REFUSED -> Action.NOT_DONE;
            case NOT_SENT -> mayFindNode ? Action.RESEND : Action.NOT_DONE;
            case BROKEN ->
                switch (risk) {
                    case NONE -> mayRetry ? Action.RESEND : Action.NOT_DONE;
                    case IN_TRANSACTION -> Action.LOST;
                    default -> Action.UNKNOWN;
                };
            case ABANDONED -> risk.mayCommit() ? Action.UNKNOWN : Action.NOT_DONE;
            case UNAVAILABLE -> mayFindNode && !risk.continuesTransaction() ? Action.FAIL_OVER : Action.DELIVER;
            case EXPIRED ->
                switch (risk) {
                    case NONE -> mayRetry ? Action.RESEND : Action.DELIVER;
                    case IN_TRANSACTION, COMMITS -> Action.DELIVER;
                    default -> Action.UNKNOWN;
                };
            case UNCERTAIN, BUSY, FAILED, DECIDED -> Action.DELIVER;
        };
    }

    private static Action inDoubt(Risk risk, Result result, boolean timeLeft) {
        boolean commit = risk == Risk.KEYED_COMMIT;
        Action action = switch (result) {
            case NO_NODE, NOT_SENT, BROKEN, EXPIRED, UNCERTAIN -> commit ? Action.FAIL_OVER : Action.RESEND;
            case UNAVAILABLE -> Action.FAIL_OVER;
            case BUSY -> commit ? Action.DELIVER : Action.FAIL_OVER;
            case ABANDONED, REFUSED, FAILED -> Action.UNKNOWN;
            case DECIDED -> Action.DELIVER;
        };
        return timeLeft || action == Action.DELIVER ? action : Action.UNKNOWN;
    }
}
