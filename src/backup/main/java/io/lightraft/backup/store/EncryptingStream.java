package io.lightraft.backup.store;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import javax.crypto.Cipher;
import javax.crypto.spec.SecretKeySpec;

/** Encrypts a file of a backup, frame by frame. The file is complete only after {@link #finish}. */
final class EncryptingStream extends OutputStream {

    private final OutputStream out;
    private final FrameCipher cipher;
    private byte[] frame = new byte[FrameCipher.SMALL_FRAME];
    private byte[] encrypted = {};
    private int filled;

    EncryptingStream(OutputStream out, SecretKeySpec key, String name) {
        this.out = out;
        this.cipher = new FrameCipher(Cipher.ENCRYPT_MODE, key, name);
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] source, int offset, int length) throws IOException {
        int written = 0;
        while (written < length) {
            if (filled == FrameCipher.FRAME) { // more bytes follow, so this is not the last frame
                writeFrame(false);
            } else if (filled == frame.length) {
                frame = Arrays.copyOf(frame, FrameCipher.FRAME);
            }
            int bytes = Math.min(length - written, frame.length - filled);
            System.arraycopy(source, offset + written, frame, filled, bytes);
            filled += bytes;
            written += bytes;
        }
    }

    void finish() throws IOException {
        writeFrame(true);
    }

    private void writeFrame(boolean last) throws IOException {
        if (encrypted.length < filled + FrameCipher.TAG) {
            encrypted = new byte[filled + FrameCipher.TAG];
        }
        out.write(encrypted, 0, cipher.next(frame, filled, last, encrypted));
        filled = 0;
    }
}
