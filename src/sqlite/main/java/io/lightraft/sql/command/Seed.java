package io.lightraft.sql.command;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;

/** What the random values of a statement follow from. The log has it, so that all nodes get the same values. */
public sealed interface Seed {

    /** For a statement that draws nothing. */
    Seed UNUSED = new Weak(0);

    /** A seed of the rules up to version 10. One value that follows from it gives away all others. */
    record Weak(long bits) implements Seed {}

    /** The key of a cryptographic generator: 256 bits. */
    record Strong(long first, long second, long third, long fourth) implements Seed {

        private static final int BYTES = 4 * Long.BYTES;
        private static final SecureRandom SOURCE = new SecureRandom();

        public static Strong generate() {
            byte[] bytes = new byte[BYTES];
            SOURCE.nextBytes(bytes);
            return of(bytes);
        }

        private static Strong of(byte[] bytes) {
            ByteBuffer in = ByteBuffer.wrap(bytes);
            return new Strong(in.getLong(), in.getLong(), in.getLong(), in.getLong());
        }

        static Strong read(DataInputStream in) throws IOException {
            return new Strong(in.readLong(), in.readLong(), in.readLong(), in.readLong());
        }

        void write(DataOutputStream out) throws IOException {
            out.write(bytes());
        }

        public byte[] bytes() {
            return ByteBuffer.allocate(BYTES)
                    .putLong(first)
                    .putLong(second)
                    .putLong(third)
                    .putLong(fourth)
                    .array();
        }

        /** Derives the seed of one of several statements. It reveals neither this seed nor those of the others. */
        public Strong ofStatement(long number) {
            try {
                MessageDigest sha256 = MessageDigest.getInstance("SHA-256");
                sha256.update(bytes());
                return of(sha256.digest(
                        ByteBuffer.allocate(Long.BYTES).putLong(number).array()));
            } catch (NoSuchAlgorithmException e) {
                throw new InternalError("this JDK lacks SHA-256", e);
            }
        }

        /** Leaves out the bits, so that no message shows them. */
        @Override
        public String toString() {
            return "Strong";
        }
    }
}
