package io.lightraft.server.http;

import io.lightraft.common.StrictUtf8;
import java.nio.charset.StandardCharsets;

/** Decodes clients' text as strict UTF-8. Otherwise Java's replacement characters would end up in the database. */
final class Utf8 {

    private Utf8() {}

    /**
     * Decodes UTF-8.
     *
     * @param what names the text in the error message
     * @throws HttpError 400 if the bytes are not valid UTF-8
     */
    static String decode(byte[] text, String what) {
        String decoded = StrictUtf8.decode(text);
        if (decoded == null) {
            throw HttpError.badRequest(what + " is not UTF-8. Nothing was done.");
        }
        return decoded;
    }

    /** Decodes UTF-8 from a string that has one character for each byte. */
    static String decode(String bytes, String what) {
        return decode(bytes.getBytes(StandardCharsets.ISO_8859_1), what);
    }
}
