package io.lightraft.backup.store.s3;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/**
 * Writes an object to an S3 store; it exists once {@link #finish} returns. A small object is sent in one request. A larger
 * one is sent in parts, each of which stays in memory until the store has it.
 */
final class S3Upload extends OutputStream {

    static final int MIN_PART = 16 << 20;

    /** Stores accept at most 10,000 parts. So after this many, parts grow with the upload, which allows for 5 TB. */
    private static final int PARTS_UNTIL_GROWTH = 1500;

    private static final int FIRST_BUFFER = 1 << 16;
    private static final int MIB = 1 << 20;

    private final S3Client client;
    private final String key;
    private final List<String> parts = new ArrayList<>();
    private byte[] buffer = new byte[FIRST_BUFFER];
    private int filled;
    private long sent;
    private @Nullable String id;

    S3Upload(S3Client client, String key) {
        this.client = client;
        this.key = key;
    }

    static int partSize(long sent) {
        long grown = (sent / PARTS_UNTIL_GROWTH + MIB - 1) / MIB * MIB;
        return (int) Math.min(Math.max(MIN_PART, grown), Integer.MAX_VALUE - MIB);
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] source, int offset, int length) throws IOException {
        client.checkOpen();
        int size = partSize(sent);
        int written = 0;
        while (written < length) {
            if (filled == size) { // more bytes follow, so the object needs several parts
                sendPart();
                size = partSize(sent);
            }
            if (filled == buffer.length) {
                buffer = Arrays.copyOf(buffer, (int) Math.min(size, 2L * buffer.length));
            }
            int bytes = Math.min(length - written, buffer.length - filled);
            System.arraycopy(source, offset + written, buffer, filled, bytes);
            filled += bytes;
            written += bytes;
        }
    }

    private void sendPart() throws IOException {
        if (id == null) {
            IncompleteUploads.abort(client);
            id = client.send(request("POST", Map.of("uploads", "")), (response, cancel) -> {
                String given = Xml.parse(response.body().bytes(), "").value("UploadId");
                if (given.isEmpty()) {
                    throw client.notAStore();
                }
                return given;
            });
        }
        String number = Integer.toString(parts.size() + 1);
        parts.add(client.send(
                request("PUT", Map.of("partNumber", number, "uploadId", id)).withBody(buffer, filled), this::tag));
        sent += filled;
        filled = 0;
    }

    private String tag(Response response, Runnable cancel) throws IOException {
        try (response) {
            String tag = response.header("ETag");
            if (tag == null) {
                throw client.notAStore();
            }
            return tag;
        }
    }

    void finish() throws IOException {
        if (id == null) {
            client.send(request("PUT", Map.of()).withBody(buffer, filled), this::tag);
            return;
        }
        sendPart();
        StringBuilder list = new StringBuilder("<CompleteMultipartUpload>");
        for (int i = 0; i < parts.size(); i++) {
            list.append("<Part><PartNumber>")
                    .append(i + 1)
                    .append("</PartNumber><ETag>")
                    .append(parts.get(i).replace("&", "&amp;").replace("<", "&lt;"))
                    .append("</ETag></Part>");
        }
        byte[] body = list.append("</CompleteMultipartUpload>").toString().getBytes(StandardCharsets.UTF_8);
        client.send(request("POST", Map.of("uploadId", id)).withBody(body, body.length), (response, cancel) -> {
            Xml answer = Xml.parse(response.body().bytes(), "");
            if (!answer.root().equals("CompleteMultipartUploadResult")) { // an error can follow status 200
                throw new S3Exception(response, answer);
            }
            return answer;
        });
        id = null;
    }

    /**
     * Deletes the parts of an upload that was not finished, as they would cost money. Does nothing after {@link #finish}.
     */
    void abort() {
        if (id != null) {
            client.sendBestEffort(request("DELETE", Map.of("uploadId", id)));
        }
    }

    private S3Request request(String method, Map<String, String> query) {
        return S3Request.of("written", method, key, query);
    }
}
