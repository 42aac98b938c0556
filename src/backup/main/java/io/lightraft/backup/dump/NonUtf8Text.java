package io.lightraft.backup.dump;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.lightraft.common.StrictUtf8;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Handles text values that are not valid UTF-8, which old programs have stored in databases. SQLite keeps their bytes
 * unchanged, and so does a statement that spells them in hexadecimal.
 */
public final class NonUtf8Text {

    private NonUtf8Text() {}

    public static boolean isUtf8(byte[] text) {
        return StrictUtf8.decode(text) != null;
    }

    /** Returns an SQL expression for the text that has exactly these bytes. */
    static String literal(byte[] text) {
        return "CAST(x'" + HexFormat.of().formatHex(text) + "' AS TEXT)";
    }

    /**
     * Rewrites a statement so that its non-UTF-8 strings are spelled in hexadecimal. Returns null if a name is not
     * UTF-8.
     */
    public static @Nullable String rewrite(byte[] statement) {
        String characters = new String(statement, ISO_8859_1); // one character per byte
        SqlLexer lexer = new SqlLexer(characters);
        StringBuilder sql = new StringBuilder();
        int copied = 0;
        for (Token token = lexer.next(); token != null; token = lexer.next()) {
            byte[] bytes = characters.substring(token.start(), token.end()).getBytes(ISO_8859_1);
            if (isUtf8(bytes)) {
                continue;
            }
            if (token.kind() != Token.Kind.STRING) {
                return null;
            }
            sql.append(decodeLeniently(characters.substring(copied, token.start())));
            // DEFAULT needs the parentheses
            sql.append('(').append(literal(token.text().getBytes(ISO_8859_1))).append(')');
            copied = token.end();
        }
        return sql.append(decodeLeniently(characters.substring(copied))).toString();
    }

    /** Decodes the rest of a statement. Invalid bytes can only be in comments there, so they may be replaced. */
    private static String decodeLeniently(String characters) {
        return new String(characters.getBytes(ISO_8859_1), UTF_8);
    }
}
