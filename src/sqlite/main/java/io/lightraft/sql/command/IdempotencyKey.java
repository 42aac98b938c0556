package io.lightraft.sql.command;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;

/**
 * A key that a client sends with a write, so that the write is done once however often it is sent.
 *
 * @param text chosen by the client
 * @param requestHash a hash of the statements and their parameters. It is computed once, on the node that received the
 *     write, so that nodes of different releases store the same hash
 */
public record IdempotencyKey(String text, String requestHash) {

    /** The maximum length of the text, in UTF-8 bytes. */
    static final int MAX_BYTES = 255;

    private static final String OF_DRIVERS = "jdbc:";

    private static final int HASH_BYTES = 16;

    /** The request hash of a transaction's key, as it is logged and stored. That of a write is never empty. */
    private static final String NO_REQUEST = "";

    /** Comes before the number in the text of a {@link #numbered} key. */
    private static final String NUMBER_SEPARATOR = "\0";

    /**
     * Creates the key for a request.
     *
     * @param text as the client gave it
     * @throws IllegalArgumentException if the text is empty or too long, or the statements can't be encoded
     */
    public static IdempotencyKey of(String text, List<Statement> statements, boolean atomic) {
        check(text);
        byte[] request =
                CommandCodec.encode(new Command.Write(statements, atomic ? Command.Mode.ATOMIC : Command.Mode.EACH));
        return new IdempotencyKey(text, HexFormat.of().formatHex(Sha256.begin().digest(request), 0, HASH_BYTES));
    }

    /**
     * Creates the key by which a client can ask for the outcome of a COMMIT later.
     *
     * @throws IllegalArgumentException if the text is empty or too long
     */
    public static IdempotencyKey ofCommit(String text) {
        check(text);
        return new IdempotencyKey(text, NO_REQUEST);
    }

    private static void check(String text) {
        if (text.isBlank()) {
            throw new IllegalArgumentException("the idempotency key is empty. Nothing was done; send a unique one.");
        }
        if (text.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES) {
            throw new IllegalArgumentException("the idempotency key is longer than " + MAX_BYTES
                    + " bytes. Nothing was done; a random UUID is long enough.");
        }
    }

    /** Returns the key under which the fate of an interactive transaction can be looked up. */
    public static IdempotencyKey ofTransaction(UUID transaction) {
        return new IdempotencyKey(transaction.toString(), NO_REQUEST);
    }

    /** Whether this key comes from {@link #ofCommit} or {@link #ofTransaction}, and so identifies no statements. */
    public boolean isOfTransaction() {
        return requestHash.equals(NO_REQUEST);
    }

    /** Whether a driver chose it. Such a key lives for ten minutes, whatever the cluster's settings say. */
    public boolean isOfDriver() {
        return text.startsWith(OF_DRIVERS);
    }

    /** Returns the key for one entry of a request that takes several entries. Entry 0 uses this key itself. */
    public IdempotencyKey numbered(int number) {
        return number == 0 ? this : new IdempotencyKey(text + NUMBER_SEPARATOR + number, requestHash);
    }
}
