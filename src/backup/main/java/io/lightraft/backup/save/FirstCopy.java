package io.lightraft.backup.save;

import io.lightraft.backup.archive.BackupOrigin;
import io.lightraft.backup.archive.CopyName;
import io.lightraft.backup.store.api.Place;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The state with which a cluster began. It is cheap to store, and makes the log restorable before a real copy is made.
 */
interface FirstCopy {

    /** The index of the state. The cluster's log begins after it. */
    long index();

    /**
     * Stores the state at the place. Returns null if it can't be restored from there.
     *
     * @param clockMillis the timestamp of the cluster's first write; 0 if there was none
     */
    @Nullable
    CopyName store(Place place, BackupOrigin origin, String folder, long clockMillis) throws IOException;
}
