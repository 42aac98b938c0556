package io.lightraft.server.shell;

import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.text.Savepoints;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.TransactionControl;
import io.lightraft.sql.text.TransactionControl.Kind;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Remembers what has failed in a shell session, and decides what must not run or commit as a result:
 *
 * <pre>
 * any statement                          no later write on its line runs, as sqlite3 abandons the line there
 * a statement within a transaction       COMMIT rolls back
 * one that rolled its transaction back   nothing runs up to COMMIT or ROLLBACK: it was meant for that transaction
 * a write, by Lightraft's fault          no write runs until .continue: it may rely on the missing one
 * a command that needs a node's file     the same
 * a result that could not be saved       the same
 * COMMIT, with TEMP objects left         no write runs until .continue: in SQLite they would still exist
 * </pre>
 *
 * A write that a ROLLBACK undoes does not count as missing. Confined to the session.
 */
final class Failures {

    enum Bail {
        /** COMMIT rolls back a transaction in which a statement failed. */
        AUTO,
        /** The first error ends the session. */
        ON,
        /** COMMIT commits what succeeded, as in sqlite3. */
        OFF
    }

    private static final Set<String> ONLY_READ = Set.of("SELECT", "VALUES", "EXPLAIN");

    /** How many skipped statements get a "not run" line. A dump may have a hundred thousand more. */
    private static final int MAX_REPORTED = 10;

    private record Failure(int line, String message) {}

    private record State(
            @Nullable Failure inTransaction, @Nullable Failure missingWrite, Map<String, Integer> temporary) {}

    private final Savepoints<State> savepoints = new Savepoints<>();

    /** The first failure in the open transaction, which COMMIT reports. */
    private @Nullable Failure inTransaction;

    /** The TEMP objects of the open transaction, with the lines that made them. */
    private final Map<String, Integer> temporary = new LinkedHashMap<>();

    private boolean lineFailed;
    private boolean transactionLost;
    private @Nullable Failure missingWrite;
    private boolean missingReported;
    /** How many statements were not run for the current reason. */
    private int notRun;

    private int skippedSinceReport;
    private Bail bail = Bail.AUTO;
    private boolean any;
    private final boolean hasFiles;

    Failures(boolean hasFiles) {
        this.hasFiles = hasFiles;
    }

    Bail bail() {
        return bail;
    }

    /** Changes the mode. Only errors from now on count. */
    void bail(Bail newBail) {
        bail = newBail;
        any = false;
    }

    boolean endsSession() {
        return bail == Bail.ON && any;
    }

    void failed(TypedStatement typed, int code, String message, boolean withinTransaction) {
        any = true;
        if (!typed.endsLine() && !lineFailed) {
            lineFailed = true;
            notRun = 0;
        }
        if (withinTransaction && savepoints.isEmpty()) {
            savepoints.follow(new TransactionControl(Kind.BEGIN, ""), state()); // it could not begin
        }
        if (withinTransaction && inTransaction == null) {
            inTransaction = new Failure(typed.line(), message);
        }
        // writefile() is a function of sqlite3's shell.
        String sql = typed.parsed().text().sql();
        boolean lacksFile =
                !hasFiles && sql.startsWith(".") && DotCommand.of(sql).usesFiles()
                        || message.equals("no such function: writefile");
        if (missingWrite == null && (lacksFile || SqlErrors.isOfLightraft(code) && isWrite(typed))) {
            missing("the write in line " + typed.line() + ", which failed", typed.line());
        }
    }

    void notSaved(String file) {
        any = true;
        missing(file + ", which could not be written", 0);
    }

    private void missing(String what, int line) {
        missingWrite = new Failure(line, what);
        missingReported = false;
        notRun = 0;
    }

    /** Notes that a statement in a transaction has succeeded, to track the transaction's TEMP objects. */
    void succeeded(TypedStatement typed) {
        SqlHead head = typed.parsed().text().head();
        String name = String.valueOf(head.table()).toLowerCase(Locale.ROOT);
        if (head.verb().equals("DROP")) {
            temporary.remove(name);
        } else if (head.verb().equals("CREATE") && head.temporary()) {
            temporary.put(name, typed.line());
        }
    }

    void lineEnded() {
        lineFailed = false;
    }

    /** Notes that a transaction could not begin, or that a statement has ended it unexpectedly, say by OR ROLLBACK. */
    void transactionLost() {
        transactionLost = true;
        notRun = 0;
    }

    void transactionEnded() {
        savepoints.follow(new TransactionControl(Kind.COMMIT, ""), state());
        inTransaction = null;
        transactionLost = false;
        temporary.clear();
    }

    void succeeded(TransactionControl control) {
        if (commits(control) && !temporary.isEmpty() && !transactionLost) {
            int line = temporary.values().iterator().next();
            missing(
                    "the temporary objects of line " + line + ", which were dropped when their transaction ended",
                    line);
        }
        if (control.isBegin()) {
            transactionLost = false;
        }
        State behind = savepoints.follow(control, state());
        inTransaction = behind.inTransaction;
        missingWrite = behind.missingWrite;
        temporary.clear();
        temporary.putAll(behind.temporary);
    }

    private State state() {
        return new State(inTransaction, missingWrite, new LinkedHashMap<>(temporary));
    }

    /** Whether this statement commits the open transaction. */
    boolean commits(TransactionControl control) {
        return control.kind() != Kind.ROLLBACK && savepoints.isEndedBy(control);
    }

    boolean lostTransaction() {
        return transactionLost;
    }

    boolean holdsWrites() {
        return missingWrite != null || lineFailed;
    }

    /** Whether COMMIT has to roll back. */
    boolean mustRollBack() {
        return inTransaction != null && (bail != Bail.OFF || transactionLost || missingWrite != null);
    }

    /** Returns why COMMIT has to roll back, or null if the transaction may be committed. */
    @Nullable
    String whyNotCommitted() {
        Failure failure = inTransaction;
        return failure == null || !mustRollBack()
                ? null
                : "the transaction was rolled back because line " + failure.line + " failed: " + failure.message;
    }

    boolean mayRun(TypedStatement typed) {
        TransactionControl control = typed.parsed().control();
        if (transactionLost) {
            return control.ends() || control.isBegin();
        }
        return !control.isNone() || !holdsWrites() || !isWrite(typed);
    }

    /** Counts a statement that may not run, and returns the message for it; null once there have been too many. */
    @Nullable
    String notRun(TypedStatement typed, boolean withinTransaction) {
        Failure missing = missingWrite;
        if (withinTransaction && inTransaction == null) {
            inTransaction = new Failure(typed.line(), "not run");
        }
        any = true;
        lineFailed |= !typed.endsLine();
        notRun++;
        skippedSinceReport++;
        if (notRun > 1) {
            return notRun < MAX_REPORTED
                    ? "not run either"
                    : notRun == MAX_REPORTED ? "not run; further skipped statements are only counted" : null;
        }
        if (transactionLost) {
            return "not run: its transaction was rolled back. Type COMMIT or ROLLBACK to continue.";
        }
        return missing == null
                ? "not run: an earlier statement on the same line failed."
                : "not run: it may depend on " + missing.message + ". Type .continue to let writes run again.";
    }

    /**
     * Returns a line that asks for .continue, for users who read "retry" in an error and would just do so. It is given
     * once; otherwise the result is empty. A BEGIN after a lost transaction needs no .continue.
     */
    String notice(boolean inTransaction) {
        if (missingWrite == null || missingReported || inTransaction || transactionLost || endsSession()) {
            return "";
        }
        missingReported = true;
        return "Type .continue before the next write: it may depend on the one that failed.\n";
    }

    /** Lets writes run again, and says how many statements were not run. */
    String resume() {
        missingWrite = null;
        return count();
    }

    /** Returns a line that says how many statements were not run, empty if none, and resets the count. */
    String count() {
        int count = skippedSinceReport;
        skippedSinceReport = 0;
        notRun = 0;
        return count == 0 ? "" : count + (count == 1 ? " statement was" : " statements were") + " not run\n";
    }

    /** Whether the statement counts as a write, that is, whether later statements may rely on it. */
    private static boolean isWrite(TypedStatement typed) {
        SqlText text = typed.parsed().text();
        return switch (text.kind()) {
            case WRITE, TEMPORARY, INDEX_BUILD, CONTROL -> true;
            case REFUSED ->
                SqlErrors.isOfLightraft(text.code())
                        && !ONLY_READ.contains(text.head().verb());
            default -> false;
        };
    }
}
