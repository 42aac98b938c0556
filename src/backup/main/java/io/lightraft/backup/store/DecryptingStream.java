package io.lightraft.backup.store;

import io.lightraft.backup.store.api.PlaceException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.util.Arrays;
import java.util.Objects;
import javax.crypto.Cipher;
import javax.crypto.spec.SecretKeySpec;

/**
 * Decrypts a file of an encrypted backup. It verifies a whole frame before it returns any of its bytes, and fails if
 * the last frame is missing.
 */
final class DecryptingStream extends InputStream {

    private final PushbackInputStream in;
    private final FrameCipher cipher;
    private final String described;
    private byte[] encrypted = new byte[FrameCipher.SMALL_FRAME + FrameCipher.TAG];
    private byte[] frame = new byte[FrameCipher.SMALL_FRAME];
    private int position;
    private int limit;
    private boolean ended;

    /**
     * @param described how messages refer to the file
     */
    DecryptingStream(InputStream in, SecretKeySpec key, String name, String described) {
        this.in = new PushbackInputStream(in, 1);
        this.cipher = new FrameCipher(Cipher.DECRYPT_MODE, key, name);
        this.described = described;
    }

    @Override
    public int read() throws IOException {
        return isAtEnd() ? -1 : frame[position++] & 0xFF;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, target.length);
        if (length == 0) {
            return 0;
        }
        if (isAtEnd()) {
            return -1;
        }
        int bytes = Math.min(length, limit - position);
        System.arraycopy(frame, position, target, offset, bytes);
        position += bytes;
        return bytes;
    }

    private boolean isAtEnd() throws IOException {
        while (position == limit && !ended) {
            readFrame();
        }
        return position == limit;
    }

    private void readFrame() throws IOException {
        int length = in.readNBytes(encrypted, 0, encrypted.length);
        if (length == encrypted.length && frame.length < FrameCipher.FRAME) {
            frame = new byte[FrameCipher.FRAME];
            encrypted = Arrays.copyOf(encrypted, FrameCipher.FRAME + FrameCipher.TAG);
            length += in.readNBytes(encrypted, length, encrypted.length - length);
        }
        int next = in.read();
        boolean last = next < 0;
        if (!last) {
            in.unread(next);
        }
        position = 0;
        limit = 0;
        try {
            if (length < FrameCipher.TAG) {
                throw new IOException("the encrypted file is truncated");
            }
            limit = cipher.next(encrypted, length, last, frame);
            ended = last;
        } catch (IOException e) {
            throw PlaceException.permanent(described + " can't be decrypted: it is damaged or was renamed", e);
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
