package io.lightraft.backup.save;

import io.lightraft.backup.store.api.PlaceSettings;
import io.lightraft.sql.connection.ClusterLimits;
import java.time.Duration;

/**
 * The settings of the continuous backup.
 *
 * @param interval the time between saves, and so how much may be missing if all machines are lost
 * @param kept how far back a point-in-time restore is possible; zero means forever
 * @param limits the limits that a new cluster starts with
 */
public record BackupOptions(PlaceSettings place, Duration interval, Duration kept, ClusterLimits limits) {}
