package io.lightraft.backup.store.s3;

import io.lightraft.backup.store.api.PlaceException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.NoSuchFileException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.CompleteMultipartUploadRequest;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.CreateMultipartUploadRequest;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.UploadPartRequest;

/**
 * Writes an object to an S3 store; it exists once {@link #finish} returns. A small object is sent in one request. A
 * larger one is sent in parts, each of which stays in memory until the store has it. All parts but the last have the
 * same size, as Cloudflare R2 demands. Each request has a Content-MD5, as buckets with Object Lock demand.
 */
final class S3Upload extends OutputStream {

    static final int MIN_PART = 16 << 20;
    static final int MAX_PARTS = 10_000;

    /** Leaves some parts spare, as compression and encryption can make a file slightly larger than expected. */
    private static final int PLANNED_PARTS = 9_800;

    private static final int FIRST_BUFFER = 1 << 16;
    private static final long MIB = 1 << 20;
    private static final long MAX_PART = 1 << 30;

    /** The name of the metadata by which an upload recognizes its object. */
    private static final String MARK = "lightraft-upload";

    private final S3Connection store;
    private final String bucket;
    private final String key;
    private final int partSize;
    private final String mark = UUID.randomUUID().toString();
    private final List<CompletedPart> parts = new ArrayList<>();
    private final MessageDigest digestOfParts = md5();
    private byte[] buffer = {};
    private int filled;

    /** The id of the multipart upload, while one is under way. */
    private @Nullable String uploadId;

    S3Upload(S3Connection store, String key, int partSize) {
        this.store = store;
        this.bucket = store.address().bucket();
        this.key = key;
        this.partSize = partSize;
    }

    static int partSize(long expectedBytes) {
        long needed = (expectedBytes / PLANNED_PARTS / MIB + 1) * MIB;
        return (int) Math.min(Math.max(MIN_PART, needed), MAX_PART);
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] source, int offset, int length) throws IOException {
        store.checkOpen();
        int written = 0;
        while (written < length) {
            if (filled == partSize) { // more bytes follow, so the object needs several parts
                sendPart();
            }
            if (filled == buffer.length) {
                int grown = filled >= MIN_PART ? partSize : Math.max(FIRST_BUFFER, 2 * filled);
                buffer = Arrays.copyOf(buffer, Math.min(partSize, grown));
            }
            int bytes = Math.min(length - written, buffer.length - filled);
            System.arraycopy(source, offset + written, buffer, filled, bytes);
            filled += bytes;
            written += bytes;
        }
    }

    private void sendPart() throws IOException {
        if (parts.size() == MAX_PARTS) {
            throw PlaceException.permanent(
                    key + " is too large for " + store.address().asWritten() + ": it needs more than " + MAX_PARTS
                            + " parts of " + partSize / MIB + " MiB. Back up to a folder instead",
                    null);
        }
        if (uploadId == null) {
            CreateMultipartUploadRequest begin = CreateMultipartUploadRequest.builder()
                    .bucket(bucket)
                    .key(key)
                    .metadata(Map.of(MARK, mark))
                    .build();
            uploadId = store.send(S3Access.WRITE, key, s3 -> s3.createMultipartUpload(begin))
                    .uploadId();
        }
        int number = parts.size() + 1;
        byte[] digest = digest();
        RequestBody body = body();
        UploadPartRequest part = UploadPartRequest.builder()
                .bucket(bucket)
                .key(key)
                .uploadId(uploadId)
                .partNumber(number)
                .contentMD5(Base64.getEncoder().encodeToString(digest))
                .build();
        String etag =
                store.send(S3Access.WRITE, key, s3 -> s3.uploadPart(part, body)).eTag();
        parts.add(CompletedPart.builder().partNumber(number).eTag(etag).build());
        digestOfParts.update(digest);
        filled = 0;
    }

    void finish() throws IOException {
        if (uploadId == null) {
            RequestBody body = body();
            PutObjectRequest whole = PutObjectRequest.builder()
                    .bucket(bucket)
                    .key(key)
                    .contentMD5(Base64.getEncoder().encodeToString(digest()))
                    .build();
            store.send(S3Access.WRITE, key, s3 -> s3.putObject(whole, body));
            return;
        }
        sendPart();
        CompleteMultipartUploadRequest complete = CompleteMultipartUploadRequest.builder()
                .bucket(bucket)
                .key(key)
                .uploadId(uploadId)
                .multipartUpload(upload -> upload.parts(parts))
                .build();
        try {
            store.send(S3Access.WRITE, key, s3 -> s3.completeMultipartUpload(complete));
        } catch (PlaceException | NoSuchFileException e) {
            // If the reply was lost, the retry has found the upload gone, although the object is there.
            if (!isStored()) {
                throw e;
            }
        }
        uploadId = null;
    }

    /** Whether the object is from this upload, and not an older one. Not all stores keep metadata, or use MD5 tags. */
    private boolean isStored() throws IOException {
        String etag = HexFormat.of().formatHex(digestOfParts.digest()) + "-" + parts.size();
        try {
            HeadObjectResponse object = store.send(
                    S3Access.READ,
                    key,
                    s3 -> s3.headObject(request -> request.bucket(bucket).key(key)));
            return mark.equals(object.metadata().get(MARK))
                    || etag.equals(String.valueOf(object.eTag()).replace("\"", ""));
        } catch (PlaceException | NoSuchFileException e) {
            return false;
        }
    }

    /** Deletes the parts of this upload if it was not finished, as they would cost money. */
    void abort() {
        String unfinished = uploadId;
        if (unfinished != null) {
            store.sendBestEffort(s3 -> s3.abortMultipartUpload(
                    request -> request.bucket(bucket).key(key).uploadId(unfinished)));
        }
    }

    /** Returns the buffer's content, without copying it. */
    private RequestBody body() {
        byte[] bytes = buffer;
        int length = filled;
        return RequestBody.fromContentProvider(
                () -> new ByteArrayInputStream(bytes, 0, length), length, "application/octet-stream");
    }

    private byte[] digest() {
        MessageDigest digest = md5();
        digest.update(buffer, 0, filled);
        return digest.digest();
    }

    private static MessageDigest md5() {
        try {
            return MessageDigest.getInstance("MD5");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e); // every JDK has it
        }
    }
}
