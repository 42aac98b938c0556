package io.lightraft.sql.schema;

import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import org.sqlite.SQLiteErrorCode;

/**
 * Checks the comment in which the JDBC driver names the definitions that it has rewritten a statement for; see
 * docs/driver-protocol.md. The answer holds until the schema changes, so callers keep it with the prepared statement.
 */
public final class AssumedSchema {

    /** The code of the refusal. */
    public static final int CHANGED = SQLiteErrorCode.SQLITE_SCHEMA.code;

    private static final String START = " /*schema ";

    /** A table's name as in a URL, and the checksum of its definition. */
    private static final Pattern TABLE = Pattern.compile("((?:[\\w.*+-]|%\\p{XDigit}{2})*+)=([0-9a-f]+) ");

    private AssumedSchema() {}

    /** Returns why a statement must not run in this schema. Empty if it may, or if it assumes nothing. */
    public static Optional<String> refusal(String sql, CurrentSchema schema) throws SQLException {
        Token first = new SqlLexer(sql).next();
        if (first == null || !sql.startsWith(START, first.end())) {
            return Optional.empty();
        }
        Matcher assumed = TABLE.matcher(sql);
        for (int at = first.end() + START.length();
                assumed.region(at, sql.length()).lookingAt();
                at = assumed.end()) {
            String table = URLDecoder.decode(assumed.group(1), StandardCharsets.UTF_8);
            if (!checksum(schema.main(), table).equals(assumed.group(2))) {
                return Optional.of("the statement was rewritten for another definition of " + table
                        + ". Nothing was done. Run it again");
            }
        }
        return Optional.empty();
    }

    private static String checksum(SchemaCatalog catalog, String table) {
        SchemaObject object = catalog.find(table);
        CRC32 crc = new CRC32();
        if (object != null && object.isTableOrView()) {
            crc.update(object.sql().getBytes(StandardCharsets.UTF_8));
        }
        return Long.toHexString(crc.getValue());
    }
}
