package io.lightraft.sql;

import io.lightraft.sql.command.Command.Mode;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.plan.Step;
import io.lightraft.sql.transaction.connection.UnseenWrites;
import io.lightraft.sql.watchdog.OpenSnapshot;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;

/**
 * Runs {@code BEGIN READONLY} transactions. Each holds a local reader, with one snapshot, from its first statement to
 * its end. So the leader is not involved, and any number of rows can be streamed. Once they hold half of the readers,
 * further ones run on the leader like ordinary transactions. Thread-safe.
 */
final class ReadOnlyTransactions {

    private final Reads reads;
    private final UnseenWrites unseen;
    private final ReaderPool readers;
    private final Duration idle;
    private final Semaphore free;

    /**
     * @param idle how long a transaction may be idle
     */
    ReadOnlyTransactions(Reads reads, UnseenWrites unseen, ReaderPool readers, Duration idle) {
        this.idle = idle;
        this.reads = reads;
        this.unseen = unseen;
        this.readers = readers;
        free = new Semaphore(readers.size() / 2);
    }

    /**
     * Runs statements of an open transaction. If it has expired, none is run, and the transaction is ended and gets a
     * {@link OpenTransaction#failure}.
     */
    void run(RequestContext call, OpenTransaction open, Step step, AnswerCounter answers) throws IOException {
        Session session = call.session();
        ReadConnection reader = open.reader == null ? borrowReader(call, open, step) : open.reader;
        if (!reader.lease.renew(call.work())) {
            open.failure = reader.lease.whyEnded();
            end(open);
            return;
        }
        session.readsOn(reader.lease);
        try {
            for (ParsedStatement statement : step.statements()) {
                Settings settings = session.settings(readers.limits().settings());
                switch (statement.kind()) {
                    case NOTHING -> answers.nothing();
                    case SETTING -> reader.use(settings, answers);
                    default -> Reads.runTimed(session, reader, statement.forSqlite(settings), answers);
                }
                if (!answers.lastFailed()) {
                    open.savepoints.follow(statement.control());
                } else if (step.mode() != Mode.EACH) {
                    break;
                }
            }
        } finally {
            session.readsOn(null);
            reader.lease.markIdle(idle);
        }
    }

    /** Whether a transaction runs on this node. The first call decides, and reserves one of the readers for it. */
    boolean tryRunLocally(OpenTransaction open) {
        if (open.readOnly && open.reader == null && !open.onLeader) {
            open.onLeader = !free.tryAcquire();
        }
        return open.readOnly && !open.onLeader;
    }

    /** Borrows a reader that sees everything that a client may have seen before the transaction's first statement arrived. */
    private ReadConnection borrowReader(RequestContext call, OpenTransaction open, Step first) throws IOException {
        try {
            reads.awaitSnapshot(call, first, unseen);
            OpenSnapshot.Kind kind = OpenSnapshot.Kind.TRANSACTION;
            ReadConnection reader = readers.borrow(readers.awaitTurn(call, kind), kind);
            open.reader = reader;
            return reader;
        } finally {
            if (open.reader == null) {
                free.release();
            }
        }
    }

    void end(OpenTransaction open) {
        ReadConnection reader = open.reader;
        if (reader != null) {
            open.reader = null;
            readers.giveBack(reader);
            free.release();
        }
    }
}
