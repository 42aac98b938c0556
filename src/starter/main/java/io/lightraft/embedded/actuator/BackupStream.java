package io.lightraft.embedded.actuator;

import io.lightraft.backup.dump.Backups.Backup;
import java.io.FilterInputStream;
import java.io.IOException;
import org.springframework.core.io.InputStreamResource;
import org.springframework.core.io.Resource;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/** Streams the bytes of a backup. Closing the stream deletes the backup's file. */
final class BackupStream extends FilterInputStream {

    private final Backup backup;

    private BackupStream(Backup backup) throws IOException {
        super(backup.read());
        this.backup = backup;
    }

    /**
     * Wraps a backup in a plain InputStreamResource. For any other class Spring serves range requests, and each range
     * would come from a different backup. Spring sends no length for that class, so it is set here: by it a client
     * can tell a cut download from a whole one.
     */
    static Resource of(Backup backup) throws IOException {
        if (RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes servlet
                && servlet.getResponse() != null) {
            servlet.getResponse().setContentLengthLong(backup.bytes());
        }
        return new InputStreamResource(new BackupStream(backup));
    }

    @Override
    public void close() throws IOException {
        super.close();
        backup.close();
    }
}
