package io.lightraft.server.http;

import io.lightraft.backup.dump.Backups;
import io.lightraft.backup.dump.Backups.Backup;
import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Objects;
import java.util.zip.GZIPOutputStream;
import org.springframework.util.StringUtils;

/**
 * {@code GET /db/backup}: sends the database as a SQLite file, or with {@code fmt=sql} as SQL, which {@code tables} can
 * limit to some tables. {@code compress} gzips either form, and {@code vacuum} leaves out the space of deleted rows.
 * With {@code noleader} the backup may miss the latest writes, but a node that is cut off can send it, too.
 */
record BackupEndpoint(Backups backups, String defaultFormat) implements ApiHandler.Endpoint {

    private static final int BUFFER_BYTES = 64 << 10;

    @Override
    public void handle(HttpServletRequest request, QueryString query, HttpServletResponse response) throws IOException {
        boolean text = isText(Objects.requireNonNullElse(query.get("fmt"), defaultFormat));
        boolean packed = query.has("compress");
        ReadLevel level = query.has("noleader") ? ReadLevel.NONE : ReadLevel.LINEARIZABLE;
        try (Backup backup = take(new ReadOptions(level, null, query.timeout()), query.has("vacuum"))) {
            LoginGuard.checkAgain(request); // the copy may be from after its user's removal
            response.setContentType(text && !packed ? "application/sql" : "application/octet-stream");
            if (!text && !packed) {
                response.setContentLengthLong(backup.bytes());
            }
            OutputStream out = new BufferedOutputStream(response.getOutputStream(), BUFFER_BYTES);
            OutputStream content = packed ? new GZIPOutputStream(out, BUFFER_BYTES) : out;
            if (text) {
                String tables = query.get("tables");
                backup.writeSqlTo(content, List.of(StringUtils.tokenizeToStringArray(tables, ",")));
            } else {
                backup.writeTo(content);
            }
            content.close(); // not closed after a failure, so that the client sees that the end is missing
        }
    }

    private Backup take(ReadOptions options, boolean small) {
        try {
            return backups.take(options, small);
        } catch (IOException e) {
            throw new HttpError(HttpError.INSUFFICIENT_STORAGE, "backup failed: " + e.getMessage());
        }
    }

    /**
     * Whether the format is SQL text. {@code binary} and {@code delete} are the same here: rqlite distinguishes them by
     * a setting of the file that anyone who opens it can change.
     */
    private static boolean isText(String format) {
        if (format.equals("binary") || format.equals("delete")) {
            return false;
        }
        if (!format.equals("sql")) {
            throw HttpError.badRequest("fmt must be sql or binary, not " + format);
        }
        return true;
    }
}
