package io.lightraft.manual;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A statement of an example, without comments and its final semicolon. Its parameters are all written as {@code ?}.
 *
 * @param remark the comment behind it
 */
record SqlStatement(String sql, String remark) {

    private static final Pattern LINE = Pattern.compile("(.*?)\\s*(?:(?<!\\S)-- (.*))?");
    private static final Pattern NAMED_PARAMETER = Pattern.compile("(?<=[ (]):[a-z]+\\b");

    /** Splits where a line ends with a semicolon, except in a trigger's body. */
    static List<SqlStatement> split(String script) {
        List<SqlStatement> statements = new ArrayList<>();
        String sql = "";
        for (String text : (script + "\n;").lines().toList()) {
            Matcher line = LINE.matcher(text);
            line.matches();
            sql = (sql + "\n" + line.group(1)).strip();
            if (sql.endsWith(";") && (!sql.startsWith("CREATE TRIGGER") || sql.endsWith("END;"))) {
                String whole = NAMED_PARAMETER
                        .matcher(sql.substring(0, sql.length() - 1))
                        .replaceAll("?");
                statements.add(new SqlStatement(whole, line.group(2) == null ? "" : line.group(2)));
                sql = "";
            }
        }
        if (!sql.isEmpty()) {
            throw new IllegalArgumentException("this trigger has no END: " + sql);
        }
        return statements.stream().filter(statement -> !statement.sql.isBlank()).toList();
    }
}
