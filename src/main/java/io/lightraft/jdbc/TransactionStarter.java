package io.lightraft.jdbc;

import io.lightraft.jdbc.Sender.Risk;
import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.hrana.ReplyReader;
import io.lightraft.jdbc.hrana.ServerError;
import io.lightraft.jdbc.hrana.Step;
import io.lightraft.jdbc.hrana.Step.When;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Chooses how a connection's transactions begin, and sends their BEGIN. */
final class TransactionStarter {

    /** The value of {@link Property#BEGIN}. */
    private final String how;

    private final BeginModes beginModes;
    private final Sender sender;
    private final Transaction transaction;

    TransactionStarter(String how, BeginModes beginModes, Sender sender, Transaction transaction) {
        this.how = how;
        this.beginModes = beginModes;
        this.sender = sender;
        this.transaction = transaction;
    }

    /** See {@link DriverSession#begin}. */
    ReplyReader begin(List<Step> steps, String firstSql, boolean readOnly, Call call) throws SQLException {
        boolean learns = !readOnly && how.equals("auto") && SqlKind.of(firstSql) != SqlKind.WRITE;
        List<Step> all = new ArrayList<>(steps.size() + 1);
        all.add(new Step(When.ALWAYS, beginSql(readOnly, learns && !beginModes.writesSoon(firstSql))));
        all.addAll(steps);
        try {
            ReplyReader reply = sender.send(all, Risk.NONE, call);
            ServerError error = reply.error();
            if (error == null) {
                transaction.begin(firstSql, learns);
            }
            while (reply.nextStep() && error != null) {
                // The steps after a failed BEGIN didn't run.
            }
            if (error != null) {
                throw Errors.of(error);
            }
            return reply;
        } catch (IOException e) {
            throw Errors.lost(String.valueOf(e.getMessage()), e);
        } finally {
            if (learns && !transaction.isOpen()) {
                beginModes.forget(firstSql);
            }
        }
    }

    private String beginSql(boolean readOnly, boolean onlyReads) {
        if (readOnly) {
            return "BEGIN READONLY";
        } else if (how.equals("auto")) {
            return onlyReads ? "BEGIN DEFERRED" : "BEGIN IMMEDIATE";
        }
        return "BEGIN " + how.toUpperCase(Locale.ROOT);
    }
}
