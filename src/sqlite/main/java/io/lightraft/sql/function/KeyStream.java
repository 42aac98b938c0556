package io.lightraft.sql.function;

import io.lightraft.sql.command.Seed;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.ProviderException;
import java.util.function.Supplier;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * A cryptographic generator: the key stream of AES-256 in counter mode, from counter 0. A standard fixes these bytes,
 * whereas a seeded SecureRandom depends on its provider. Used by one thread at a time.
 */
final class KeyStream implements RandomValues {

    private static final int BLOCK_BYTES = 16;
    private static final byte[] ZEROS = new byte[256 * BLOCK_BYTES];

    /** Enough for a few UUIDs, which is all that most statements draw. */
    private final ByteBuffer unused = ByteBuffer.allocate(8 * BLOCK_BYTES);

    private @Nullable Cipher cipher;

    /** Present until the first draw, so that a statement which draws nothing pays nothing. */
    private @Nullable Supplier<Seed.Strong> pendingSeed;

    KeyStream(Supplier<Seed.Strong> seed) {
        restart(seed);
    }

    void restart(Supplier<Seed.Strong> seed) {
        pendingSeed = seed;
        unused.position(unused.limit());
    }

    @Override
    public long nextLong() {
        if (unused.remaining() < Long.BYTES) {
            nextBytes(unused.clear().array());
        }
        return unused.getLong();
    }

    @Override
    public void nextBytes(byte[] bytes) {
        // Whole blocks, as a provider may hold back a part of one.
        int whole = bytes.length - bytes.length % BLOCK_BYTES;
        fill(bytes, whole);
        if (whole < bytes.length) {
            byte[] last = new byte[BLOCK_BYTES];
            fill(last, BLOCK_BYTES);
            System.arraycopy(last, 0, bytes, whole, bytes.length - whole);
        }
    }

    private void fill(byte[] bytes, int length) {
        try {
            Cipher keyed = keyed();
            for (int at = 0; at < length; at += ZEROS.length) {
                int piece = Math.min(ZEROS.length, length - at);
                if (keyed.update(ZEROS, 0, piece, bytes, at) != piece) {
                    throw new GeneralSecurityException(keyed.getProvider() + " holds back whole blocks");
                }
            }
        } catch (GeneralSecurityException | ProviderException e) {
            // An Error counts as a fault of this node. An exception would fail the statement, but only here.
            throw new InternalError("this JDK can't run AES-256 in counter mode: " + e.getMessage(), e);
        }
    }

    private Cipher keyed() throws GeneralSecurityException {
        if (cipher == null) {
            cipher = Cipher.getInstance("AES/CTR/NoPadding");
        }
        if (pendingSeed != null) {
            SecretKeySpec key = new SecretKeySpec(pendingSeed.get().bytes(), "AES");
            cipher.init(Cipher.ENCRYPT_MODE, key, new IvParameterSpec(new byte[BLOCK_BYTES]));
            pendingSeed = null;
        }
        return cipher;
    }
}
