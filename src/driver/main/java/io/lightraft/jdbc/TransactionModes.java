package io.lightraft.jdbc;

import io.lightraft.jdbc.postgres.TransactionCommand.Modes;
import java.sql.Connection;
import java.util.Optional;
import java.util.function.Consumer;

/** What a program has chosen for its transactions through JDBC or SQL, and for the current one alone. */
final class TransactionModes {

    /** What holds statements together although auto-commit is on. It lasts until the transaction ends. */
    enum Block {
        NONE,
        /** They came in one text. */
        IMPLICIT,
        /** A BEGIN came before them. */
        EXPLICIT
    }

    /** @param level the one of {@link Connection} that was asked for */
    record Chosen(int level, Isolation isolation, boolean readOnly) {

        Chosen with(Modes modes) {
            int newLevel = modes.level().orElse(level);
            return new Chosen(
                    newLevel,
                    modes.level().isPresent() ? Isolation.of(newLevel) : isolation,
                    modes.readOnly().orElse(readOnly));
        }
    }

    private final Consumer<Isolation> onIsolation;
    private volatile boolean autoCommit = true;
    private volatile Block block = Block.NONE;

    /** JDBC's flag. Pools and Spring clear it after each use, which must not undo SET SESSION CHARACTERISTICS. */
    private boolean readOnlyFlag;

    private Chosen ofSession;
    private Optional<Chosen> ofTransaction = Optional.empty();

    /** @param onIsolation learns that of the next transaction whenever it may have changed */
    TransactionModes(Isolation isolation, Consumer<Isolation> onIsolation) {
        this.onIsolation = onIsolation;
        ofSession = new Chosen(isolation.level(), isolation, false);
    }

    /** Whether each statement commits by itself, unless the node has a transaction open. */
    boolean commitsEachStatement() {
        return autoCommit && block == Block.NONE;
    }

    boolean autoCommitFlag() {
        return autoCommit;
    }

    void setAutoCommitFlag(boolean on) {
        autoCommit = on;
    }

    Block block() {
        return block;
    }

    void enter(Block kind) {
        block = kind;
    }

    boolean readOnlyFlag() {
        return readOnlyFlag;
    }

    void setReadOnlyFlag(boolean on) {
        readOnlyFlag = on;
    }

    boolean isReadOnly() {
        return ofTransaction.isPresent() ? ofTransaction.get().readOnly : readOnlyFlag || ofSession.readOnly;
    }

    Chosen current() {
        return ofTransaction.orElseGet(() -> new Chosen(ofSession.level, ofSession.isolation, isReadOnly()));
    }

    void setIsolation(int level, Isolation isolation) {
        ofSession = new Chosen(level, isolation, ofSession.readOnly);
        ofTransaction = ofTransaction.map(chosen -> new Chosen(level, isolation, chosen.readOnly));
        onIsolation.accept(isolation);
    }

    void chooseForTransaction(Chosen chosen) {
        ofTransaction = Optional.of(chosen);
        onIsolation.accept(chosen.isolation);
    }

    /** @param hasBegun whether a transaction is under way, which keeps its modes */
    void chooseForSession(Modes modes, boolean hasBegun) {
        if (hasBegun) {
            ofTransaction = Optional.of(current());
        }
        ofSession = ofSession.with(modes);
        onIsolation.accept(current().isolation);
    }

    void transactionEnded() {
        block = Block.NONE;
        if (ofTransaction.isPresent()) {
            ofTransaction = Optional.empty();
            onIsolation.accept(ofSession.isolation);
        }
    }
}
