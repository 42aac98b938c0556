package io.lightraft.backup.save;

import io.lightraft.backup.archive.BackupOrigin;
import io.lightraft.backup.archive.CopyName;
import io.lightraft.backup.store.api.Place;
import io.lightraft.node.api.state.StateMachine.AppliedPosition;
import io.lightraft.node.membership.ClusterBootstrap;
import io.lightraft.raft.api.ConfState;
import io.lightraft.sql.apply.DatabaseCopies;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.connection.ClusterLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/**
 * The empty database that a cluster starts with, stored as the first copy in its backup. Together with the log, it
 * allows a full restore before any real copy is made.
 *
 * @param directory where the temporary file goes
 * @param limits the limits that a new cluster starts with
 */
record EmptyState(Path directory, ClusterLimits limits) implements FirstCopy {

    static final long INDEX = ClusterBootstrap.FIRST_INDEX;

    @Override
    public long index() {
        return INDEX;
    }

    @Override
    public CopyName store(Place place, BackupOrigin origin, String folder, long clockMillis) throws IOException {
        Path file = directory.resolve("backup-" + UUID.randomUUID());
        try {
            try (SqliteStateMachine state = SqliteStateMachine.open(file, limits)) {
                // A restore ignores the membership, so any will do.
                state.bootstrap(
                        new AppliedPosition(INDEX, ClusterBootstrap.FIRST_TERM, ConfState.ofVoters(List.of(1L))));
            }
            return new CopyUpload(place, origin, folder).store(file, clockMillis);
        } finally {
            DatabaseCopies.delete(file);
        }
    }
}
