package io.lightraft.backup.store.s3;

import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/**
 * Deletes multipart uploads that a killed writer has left behind. Their parts cost money, although no object listing
 * shows them.
 */
final class IncompleteUploads {

    private static final Duration LIFETIME = Duration.ofDays(7);

    private IncompleteUploads() {}

    /** Aborts the uploads that are more than a week old. Does nothing if the key may not list them. */
    static void abort(S3Client client) throws ClosedByInterruptException {
        S3Request list = S3Request.of(
                "written",
                "GET",
                "",
                Map.of("uploads", "", "prefix", client.address().prefix()));
        try {
            Xml uploads = client.send(
                    list, (response, cancel) -> Xml.parse(response.body().bytes(), "Upload"));
            for (Map<String, String> upload : uploads.items()) {
                if (isForgotten(upload.getOrDefault("Initiated", ""))) {
                    client.sendBestEffort(S3Request.of(
                            "written",
                            "DELETE",
                            upload.getOrDefault("Key", ""),
                            Map.of("uploadId", upload.getOrDefault("UploadId", ""))));
                }
            }
        } catch (ClosedByInterruptException e) {
            throw e;
        } catch (IOException e) {
            // The next multipart upload tries again.
        }
    }

    private static boolean isForgotten(String initiated) {
        try {
            return Instant.parse(initiated).isBefore(Instant.now().minus(LIFETIME));
        } catch (DateTimeException e) {
            return false;
        }
    }
}
