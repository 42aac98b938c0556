package io.lightraft.backup.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts or decrypts the frames of one file with AES-256-GCM. A file is cut into frames because the JDK keeps a whole
 * message in memory until its tag is checked. The tag also covers the frame's number, whether it is the last, and the
 * file's name, so frames can't be left out, moved or exchanged.
 */
final class FrameCipher {

    /** The number of plaintext bytes in a frame. The last frame may have fewer. */
    static final int FRAME = 1 << 20;

    static final int TAG = 16;

    /** The initial buffer size. There are many files, and most are small. */
    static final int SMALL_FRAME = 1 << 16;

    private static final int NONCE = 12;

    private final Cipher cipher;
    private final int mode;
    private final SecretKeySpec key;
    private final byte[] name;
    private long frames;

    /** @param mode {@link Cipher#ENCRYPT_MODE} or {@link Cipher#DECRYPT_MODE} */
    FrameCipher(int mode, SecretKeySpec key, String name) {
        this.mode = mode;
        this.key = key;
        this.name = name.getBytes(StandardCharsets.UTF_8);
        try {
            this.cipher = Cipher.getInstance("AES/GCM/NoPadding");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e); // every JDK has it
        }
    }

    /**
     * Encrypts or decrypts the next frame.
     *
     * @return the number of bytes written to {@code to}
     * @throws IOException when decrypting, if these are not the bytes that were encrypted
     */
    int next(byte[] from, int length, boolean last, byte[] to) throws IOException {
        byte[] nonce = ByteBuffer.allocate(NONCE)
                .putInt(last ? 1 : 0)
                .putLong(frames++)
                .array();
        try {
            cipher.init(mode, key, new GCMParameterSpec(TAG * Byte.SIZE, nonce));
            cipher.updateAAD(name);
            return cipher.doFinal(from, 0, length, to);
        } catch (AEADBadTagException e) {
            throw new IOException(e);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
