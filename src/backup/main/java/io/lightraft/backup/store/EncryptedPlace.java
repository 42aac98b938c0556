package io.lightraft.backup.store;

import io.lightraft.backup.store.api.BodyStream;
import io.lightraft.backup.store.api.Place;
import io.lightraft.backup.store.api.PlaceException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A place that encrypts its files if there is a key. Without a key it stores plain files, and refuses to read encrypted
 * ones.
 *
 * <p>An encrypted file starts with a 32-byte header: {@link #MARK}, the key's fingerprint and a salt. Frames follow,
 * see {@link FrameCipher}.
 */
final class EncryptedPlace implements Place {

    /** The first bytes of every encrypted file. The last character is the format version. */
    private static final byte[] MARK = "LRcrypt1".getBytes(StandardCharsets.US_ASCII);

    private static final int SALT = 16;
    private static final int HEAD = MARK.length + BackupKey.FINGERPRINT_BYTES + SALT;

    private final Place place;
    private final @Nullable BackupKey key;
    private final SecureRandom random = new SecureRandom();

    EncryptedPlace(Place place, @Nullable BackupKey key) {
        this.place = place;
        this.key = key;
    }

    @Override
    public void list(String prefix, Consumer<FileInfo> reader) throws IOException {
        place.list(prefix, reader);
    }

    @Override
    public long write(String name, Body body) throws IOException {
        if (key == null) {
            return place.write(name, body);
        }
        return place.write(name, Body.expecting(body.expectedBytes(), out -> encrypt(name, key, body, out)));
    }

    private void encrypt(String name, BackupKey key, Body body, OutputStream out) throws IOException {
        byte[] salt = new byte[SALT];
        random.nextBytes(salt);
        out.write(MARK);
        out.write(key.fingerprint());
        out.write(salt);
        EncryptingStream encrypted = new EncryptingStream(out, key.forFile(salt), name);
        BodyStream.write(body, encrypted);
        encrypted.finish();
    }

    @Override
    public InputStream read(String name) throws IOException {
        PushbackInputStream in = new PushbackInputStream(place.read(name), HEAD);
        try {
            return open(in, name);
        } catch (IOException | RuntimeException e) {
            in.close();
            throw e;
        }
    }

    private InputStream open(PushbackInputStream in, String name) throws IOException {
        byte[] head = in.readNBytes(HEAD);
        boolean encrypted = head.length >= MARK.length && Arrays.equals(head, 0, MARK.length, MARK, 0, MARK.length);
        String piece = name + " in " + place;
        if (key == null) {
            if (encrypted) {
                throw PlaceException.otherKey(
                        piece + " is encrypted: specify the key file that it was written with (keyFile)");
            }
            in.unread(head);
            return in;
        }
        if (!encrypted) {
            String message = piece
                    + " is not encrypted, or not by this release, but a key file is set. To read it, remove keyFile";
            boolean isPlain = new String(head, StandardCharsets.US_ASCII).startsWith("Lightraft ");
            throw isPlain ? PlaceException.otherKey(message) : PlaceException.permanent(message, null);
        }
        if (head.length < HEAD) {
            throw PlaceException.permanent(piece + " is damaged: its header is truncated", null);
        }
        ByteBuffer rest = ByteBuffer.wrap(head, MARK.length, HEAD - MARK.length);
        byte[] fingerprint = new byte[BackupKey.FINGERPRINT_BYTES];
        rest.get(fingerprint);
        if (!Arrays.equals(fingerprint, key.fingerprint())) {
            throw PlaceException.otherKey(
                    piece + " is encrypted with a different key (" + BackupKey.describe(fingerprint) + ") than that of "
                            + key + ": specify the key file that it was written with");
        }
        byte[] salt = new byte[SALT];
        rest.get(salt);
        return new DecryptingStream(in, key.forFile(salt), name, piece);
    }

    @Override
    public void delete(String name) throws IOException {
        place.delete(name);
    }

    @Override
    public void makePrivate(String folder) throws IOException {
        place.makePrivate(folder);
    }

    @Override
    public String toString() {
        return place.toString();
    }

    @Override
    public void close() {
        place.close();
    }
}
