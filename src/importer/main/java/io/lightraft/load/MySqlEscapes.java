package io.lightraft.load;

import io.lightraft.common.BackslashEscapes;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognizes the rows of a MySQL or MariaDB dump whose backslash escapes SQLite would store as they stand. */
public final class MySqlEscapes {

    public static final String PROBLEM = "a text has the backslash escapes of MySQL, which SQLite would store as they"
            + " stand. Import from the running database: lightraft import jdbc:mariadb://HOST/DB --driver JAR."
            + " If the backslashes are meant literally, remove the dump's comments and put the table's name in double quotes";

    /** The comments with which those programs and phpMyAdmin begin a dump. */
    private static final Pattern HEADER =
            Pattern.compile("(?im)^(-- (MySQL|MariaDB|phpMyAdmin SQL) dump|/\\*M?!\\d{5})");

    private static final Pattern INSERT =
            Pattern.compile("(?i)(INSERT|REPLACE)(\\s++(DELAYED|IGNORE))*+\\s++INTO\\s++(?<name>.)");

    private MySqlEscapes() {}

    /** Whether a text has one of the comments of such a dump. */
    public static boolean isHeader(CharSequence comments) {
        return HEADER.matcher(comments).find();
    }

    /**
     * Whether a statement inserts escaped text. Without a header, it must have the back quotes of a dump, and no
     * backslash that a dump would have doubled.
     *
     * @param sql a statement without leading comments
     */
    public static boolean areIn(String sql, boolean followsHeader) {
        if (sql.indexOf('\\') < 0) {
            return false;
        }
        Matcher insert = INSERT.matcher(sql);
        if (!insert.lookingAt() || !(followsHeader || insert.group("name").equals("`"))) {
            return false;
        }
        boolean found = false;
        SqlLexer lexer = new SqlLexer(sql);
        for (Token token = lexer.next(); token != null; token = lexer.next()) {
            BackslashEscapes escapes =
                    token.kind() == Token.Kind.STRING ? BackslashEscapes.in(token.text()) : BackslashEscapes.ABSENT;
            if (escapes == BackslashEscapes.IMPOSSIBLE && !followsHeader) {
                return false;
            }
            found |= escapes != BackslashEscapes.ABSENT;
        }
        return found;
    }
}
