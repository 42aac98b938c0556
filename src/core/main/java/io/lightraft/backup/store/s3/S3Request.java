package io.lightraft.backup.store.s3;

import java.util.Map;

/**
 * A request to an S3 store.
 *
 * @param use completes the error message "the place can't be ...", for example "written"
 * @param key an object's key, or empty for the bucket
 * @param length the length of the body, which may fill only part of its array
 */
record S3Request(
        String use,
        String method,
        String key,
        Map<String, String> query,
        Map<String, String> headers,
        byte[] body,
        int length) {

    private static final byte[] NO_BODY = {};

    static S3Request of(String use, String method, String key, Map<String, String> query) {
        return new S3Request(use, method, key, query, Map.of(), NO_BODY, 0);
    }

    S3Request withHeaders(Map<String, String> newHeaders) {
        return new S3Request(use, method, key, query, newHeaders, body, length);
    }

    S3Request withBody(byte[] newBody, int newLength) {
        return new S3Request(use, method, key, query, headers, newBody, newLength);
    }

    /** Whether the request has a body, even an empty one. */
    boolean hasBody() {
        return method.equals("PUT") || method.equals("POST");
    }
}
