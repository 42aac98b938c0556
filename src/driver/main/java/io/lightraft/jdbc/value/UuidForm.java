package io.lightraft.jdbc.value;

import java.nio.ByteBuffer;
import java.sql.Types;
import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** How a column holds UUIDs. To SQLite, the two forms of one UUID are different values. */
public enum UuidForm {
    /** In lower case, with dashes. */
    TEXT,
    /** Sixteen bytes, as Hibernate's community dialect and earlier releases of ours write them. */
    BYTES;

    private static final int BYTE_COUNT = 16;
    private static final int TEXT_LENGTH = 36;

    /** Whether a text is a UUID with its four dashes. */
    public static boolean isText(String text) {
        return text.length() == TEXT_LENGTH && parse(text).isPresent();
    }

    /** Reads 32 hexadecimal digits in either case, with or without dashes and braces. */
    public static Optional<UUID> parse(String text) {
        boolean hasBraces = text.startsWith("{") && text.endsWith("}");
        String digits = (hasBraces ? text.substring(1, text.length() - 1) : text).replace("-", "");
        if (digits.length() != 2 * BYTE_COUNT || !digits.chars().allMatch(HexFormat::isHexDigit)) {
            return Optional.empty();
        }
        ByteBuffer bytes = ByteBuffer.wrap(HexFormat.of().parseHex(digits));
        return Optional.of(new UUID(bytes.getLong(), bytes.getLong()));
    }

    /** Returns the form for a column that has no values yet. */
    public static UuidForm ofDeclaredType(@Nullable String type) {
        return switch (DeclaredType.of(type).jdbcType(null)) {
            case Types.BLOB, Types.BINARY, Types.VARBINARY -> BYTES;
            default -> TEXT;
        };
    }

    /** Returns a String or a byte[]. */
    public Object write(UUID id) {
        return this == TEXT ? id.toString() : bytes(id);
    }

    public String literal(UUID id) {
        return this == TEXT ? "'" + id + "'" : "x'" + HexFormat.of().formatHex(bytes(id)) + "'";
    }

    private static byte[] bytes(UUID id) {
        return ByteBuffer.allocate(BYTE_COUNT)
                .putLong(id.getMostSignificantBits())
                .putLong(id.getLeastSignificantBits())
                .array();
    }
}
