package io.lightraft.server.admin;

import io.lightraft.backup.save.BackupStatus;
import io.lightraft.backup.save.ContinuousBackup;
import java.util.Map;
import java.util.Objects;
import org.springframework.http.HttpStatus;
import org.springframework.web.server.ResponseStatusException;

/** The actions for the continuous backup. */
final class BackupActions {

    private BackupActions() {}

    /** Starts a copy of the database and a trial restore, and returns the current status. */
    static Object copy(AdminNode node, AdminRequest request) {
        configured(node).askForCopy();
        // The copy has been started, so a status that isn't known yet is an empty object, and no error.
        return Objects.<Object>requireNonNullElse(configured(node).status(), Map.of());
    }

    private static ContinuousBackup configured(AdminNode node) {
        ContinuousBackup backup = node.backup();
        if (backup == null) {
            throw new ResponseStatusException(
                    HttpStatus.NOT_FOUND,
                    "continuous backup is not configured on this node. Add a [backup] section to lightraft.toml, or set"
                            + " lightraft.backup.to in an application.");
        }
        return backup;
    }

    static BackupStatus status(AdminNode node, AdminRequest request) {
        BackupStatus status = configured(node).status();
        if (status == null) {
            throw new ResponseStatusException(
                    HttpStatus.SERVICE_UNAVAILABLE,
                    "this node has not received the backup status from the leader yet. Retry in a second,"
                            + " or use another node.");
        }
        return status;
    }
}
