package io.lightraft.server.admin;

import io.lightraft.backup.save.BackupStatus;
import io.lightraft.backup.save.ContinuousBackup;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.web.server.ResponseStatusException;

/**
 * The calls below {@code /admin} for the continuous backup.
 *
 * <pre>
 *   GET  /admin/backup   returns its status: see {@link BackupStatus}
 *   POST /admin/backup   starts a copy of the database and a trial restore; returns the current status
 * </pre>
 *
 * @param backup null if lightraft.toml configures no backup
 */
record BackupRoutes(@Nullable ContinuousBackup backup, LeaderOperations leader) {

    List<AdminRoute> all() {
        return List.of(
                new AdminRoute(HttpMethod.GET, "backup", false, request -> status(configured())),
                new AdminRoute(HttpMethod.POST, "backup", true, request -> {
                    ContinuousBackup configured = configured();
                    leader.askForCopy(request.timeout());
                    return status(configured);
                }));
    }

    private ContinuousBackup configured() {
        if (backup == null) {
            throw new ResponseStatusException(
                    HttpStatus.NOT_FOUND,
                    "continuous backup is not configured on this node. Add a [backup] section to lightraft.toml, or set"
                            + " lightraft.backup.to in an application.");
        }
        return backup;
    }

    private static BackupStatus status(ContinuousBackup backup) {
        BackupStatus status = backup.status();
        if (status == null) {
            throw new ResponseStatusException(
                    HttpStatus.SERVICE_UNAVAILABLE,
                    "this node has not received the backup status from the leader yet. Retry in a second,"
                            + " or use another node.");
        }
        return status;
    }
}
