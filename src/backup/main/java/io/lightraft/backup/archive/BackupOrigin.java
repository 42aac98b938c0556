package io.lightraft.backup.archive;

import io.lightraft.sql.apply.DetachedState;
import io.lightraft.sql.table.LineageTable;

/**
 * The cluster and the release that wrote a backup file.
 *
 * @param cluster the cluster's name
 * @param lineage the lineage of the cluster's data; it changes when the cluster is recovered
 * @param release the Lightraft release; "null" for a development build, which has no manifest
 * @param sqlite the SQLite release; another release may compute different results
 */
public record BackupOrigin(String cluster, String lineage, String release, String sqlite) {

    /** Returns the origin of the files that this release writes for the given cluster. */
    public static BackupOrigin here(String cluster, String lineage) {
        String release = String.valueOf(BackupOrigin.class.getPackage().getImplementationVersion());
        return new BackupOrigin(cluster, lineage, release, DetachedState.sqliteRelease());
    }

    /** Whether the cluster began without data, and not by a restore or a recovery. */
    public boolean beganEmpty() {
        return LineageTable.isFirst(lineage);
    }

    public boolean isSameCluster(BackupOrigin other) {
        return cluster.equals(other.cluster) && lineage.equals(other.lineage);
    }
}
