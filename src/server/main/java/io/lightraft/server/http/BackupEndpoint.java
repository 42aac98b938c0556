package io.lightraft.server.http;

import static io.lightraft.server.http.CommonParameters.NO_LEADER;
import static io.lightraft.server.http.CommonParameters.REDIRECT;
import static io.lightraft.server.http.CommonParameters.TIMEOUT;
import static io.lightraft.server.http.CommonParameters.timeout;

import io.lightraft.backup.dump.Backups;
import io.lightraft.backup.dump.Backups.Backup;
import io.lightraft.server.parameter.Arguments;
import io.lightraft.server.parameter.Parameter;
import io.lightraft.server.parameter.Parameters;
import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.command.Sha256;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.springframework.util.StringUtils;

/**
 * {@code GET /db/backup}: sends the database as a SQLite file, or with {@code fmt=sql} as SQL, which {@code tables} can
 * limit to some tables. {@code compress} gzips either form, and {@code vacuum} leaves out the space of deleted rows.
 * With {@code noleader} the backup may miss the latest writes, but a node that is cut off can send it, too.
 */
record BackupEndpoint(Backups backups, String defaultFormat) implements ApiHandler.Endpoint {

    private static final int BUFFER_BYTES = 64 << 10;

    /**
     * {@code binary} and {@code delete} are the same here: rqlite distinguishes them by a setting of the file that anyone
     * who opens it can change.
     */
    private static final Parameter<String> FMT = Parameter.choice("fmt", "binary", "sql", "delete");

    private static final Parameter<String> TABLES = Parameter.text("tables");
    private static final Parameter<Boolean> COMPRESS = Parameter.flag("compress");
    private static final Parameter<Boolean> VACUUM = Parameter.flag("vacuum");
    static final Parameters PARAMETERS = Parameters.of(FMT, TABLES, COMPRESS, VACUUM, NO_LEADER, TIMEOUT, REDIRECT);

    @Override
    public void handle(HttpServletRequest request, Arguments query, HttpServletResponse response) throws IOException {
        boolean text = query.getOr(FMT, defaultFormat).equals("sql");
        List<String> tables = tables(query, text);
        boolean packed = query.isOn(COMPRESS);
        ReadLevel level = query.isOn(NO_LEADER) ? ReadLevel.NONE : ReadLevel.LINEARIZABLE;
        try (Backup backup = take(new ReadOptions(level, null, timeout(query)), query.isOn(VACUUM))) {
            LoginGuard.checkAgain(request); // the copy may be from after its user's removal
            response.setContentType(text && !packed ? "application/sql" : "application/octet-stream");
            if (text || packed) {
                send(response, out -> encode(backup, text, tables, packed, out));
            } else {
                response.setContentLengthLong(backup.bytes());
                backup.writeTo(response.getOutputStream());
            }
        }
    }

    private static void encode(Backup backup, boolean text, List<String> tables, boolean packed, OutputStream out)
            throws IOException {
        OutputStream content =
                new BufferedOutputStream(packed ? new GZIPOutputStream(out, BUFFER_BYTES) : out, BUFFER_BYTES);
        if (text) {
            backup.writeSqlTo(content, tables);
        } else {
            backup.writeTo(content);
        }
        content.close(); // not after a failure, which would give gzip its proper end
    }

    /**
     * Sends a body with its length and digest, by which a client can tell that it is whole. The body is written twice,
     * first only to measure it: a file for it would need the space of one more database.
     */
    private static void send(HttpServletResponse response, SpooledReply.Body body) throws IOException {
        Measure measure = new Measure();
        body.writeTo(measure);
        response.setContentLengthLong(measure.length);
        response.setHeader(
                "Repr-Digest", "sha-256=:" + Base64.getEncoder().encodeToString(measure.sha256.digest()) + ":");
        body.writeTo(response.getOutputStream());
    }

    private static final class Measure extends OutputStream {

        private final MessageDigest sha256 = Sha256.begin();
        private long length;

        @Override
        public void write(int one) {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int count) {
            sha256.update(bytes, offset, count);
            length += count;
        }
    }

    private Backup take(ReadOptions options, boolean small) {
        try {
            return backups.take(options, small);
        } catch (IOException e) {
            throw new HttpError(HttpError.INSUFFICIENT_STORAGE, "backup failed: " + e.getMessage());
        }
    }

    /** Returns the tables to export; empty for the whole database. */
    private static List<String> tables(Arguments query, boolean text) {
        String given = query.get(TABLES);
        List<String> tables = List.of(StringUtils.tokenizeToStringArray(given, ","));
        if (given != null && tables.isEmpty()) {
            throw HttpError.badRequest("tables is empty. Name a table, or leave it out to export all of them.");
        }
        if (given != null && !text) {
            throw HttpError.badRequest("a SQLite file always has all tables. Add fmt=sql, or leave out tables.");
        }
        return tables;
    }
}
