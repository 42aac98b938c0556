package io.lightraft.sql.transaction.readcommitted;

import io.lightraft.sql.transaction.lock.RowLocks;
import io.lightraft.sql.transaction.replay.TableChanges;
import io.lightraft.sql.transaction.replay.TransactionConnections;

/** What the READ COMMITTED transactions of a leader share. */
public record ReadCommittedServices(
        RowLocks locks, SharedPlans plans, TransactionConnections connections, TableChanges tables) {}
