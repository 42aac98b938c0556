package io.lightraft.common;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import org.jspecify.annotations.Nullable;

/** Detects the invalid text that {@link String}'s own conversions would silently replace. */
public final class StrictUtf8 {

    private StrictUtf8() {}

    /** Decodes UTF-8, or returns null if the bytes are not valid UTF-8. */
    public static @Nullable String decode(byte[] text) {
        try {
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(text)).toString();
        } catch (CharacterCodingException e) {
            return null;
        }
    }

    /** Whether the text has no unpaired surrogate. */
    public static boolean canEncode(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                return UTF_8.newEncoder().canEncode(text);
            }
        }
        return true;
    }
}
