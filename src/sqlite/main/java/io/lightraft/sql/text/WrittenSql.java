package io.lightraft.sql.text;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A statement as people should see it. The JDBC driver translates statements, and says in comments behind the first word
 * what the application wrote; see docs/driver-protocol.md. The comments are the client's word, and affect no result.
 *
 * @param text what the application wrote, from its first word on; for the driver's own statement, what was sent
 * @param sent what SQLite runs, without the driver's comments
 */
public record WrittenSql(Author author, String text, String sent) {

    public enum Author {
        APPLICATION,
        /** The driver runs the application's statement as several, and this is not the first. */
        STEP,
        DRIVER
    }

    /** Comes before the driver's own statements wherever they are shown. */
    public static final String DRIVER_LABEL = "/*driver*/";

    /** The driver's savepoint. A node that sends it on to the leader writes it anew, without the comment. */
    private static final String DRIVERS_SAVEPOINT = "SAVEPOINT \"lightraft_all_or_nothing\"";

    private static final String CUT = "…";

    /** Its last two alternatives take any other comment as a whole, so that no search begins within one. */
    private static final Pattern COMMENT = Pattern.compile(
            " /\\*(?:schema|zone) [^/]*\\*/| /\\* nested \\*/| /\\*lock_timeout \\d+\\*/ |/\\*(?<own>driver)\\*/"
                    + "|/\\*(?<kind>written|step of) (?<text>(?:[^* ]++|\\*(?!/)| (?!\\*/))*+) \\*/"
                    + "|(?<other>/\\*.*?(?:\\*/|\\z)|--[^\\n]*+)",
            Pattern.DOTALL);

    private static final Pattern ESCAPE = Pattern.compile("\\\\(.)", Pattern.DOTALL);

    public static WrittenSql of(String given) {
        return given.equals(DRIVERS_SAVEPOINT)
                ? new WrittenSql(Author.DRIVER, given, given)
                : ofRestored(VisibleSchema.restore(given));
    }

    private static WrittenSql ofRestored(String sql) {
        SqlLexer lexer = new SqlLexer(sql);
        Token first = lexer.next();
        Token second = lexer.next();
        int end = second == null ? sql.length() : second.start();
        if (first == null || end - first.end() < DRIVER_LABEL.length()) {
            return new WrittenSql(Author.APPLICATION, sql, sql);
        }
        Matcher comment = COMMENT.matcher(sql.substring(first.end(), end));
        Author author = Author.APPLICATION;
        Optional<String> written = Optional.empty();
        StringBuilder sent = new StringBuilder(sql.length()).append(sql, 0, first.end());
        while (comment.find()) {
            if (comment.group("other") != null) {
                continue;
            } else if (comment.group("own") != null) {
                author = Author.DRIVER;
            } else if (comment.group("kind") != null) {
                author = comment.group("kind").equals("written") ? Author.APPLICATION : Author.STEP;
                written = Optional.of(ESCAPE.matcher(comment.group("text")).replaceAll("$1"));
            }
            comment.appendReplacement(sent, "");
        }
        String plain = comment.appendTail(sent).append(sql, end, sql.length()).toString();
        return new WrittenSql(author, written.orElse(plain), plain);
    }

    /** Whether the driver has sent a statement for itself. It is quick for others. */
    public static boolean isDriversOwn(String sql) {
        return (sql.contains(DRIVER_LABEL) || sql.equals(DRIVERS_SAVEPOINT)) && of(sql).author == Author.DRIVER;
    }

    /** Returns a statement without the comment that says whose it is, which makes it longer than its client wrote it. */
    public static String withoutNote(String sql) {
        Matcher comment = COMMENT.matcher(sql);
        List<Token> start = SqlLexer.tokens(sql, 0, 2);
        if (start.size() == 2) {
            int gapStart = start.get(0).end();
            int gapEnd = start.get(1).start();
            comment.region(gapStart, gapEnd);
            while (comment.find()) {
                if (comment.group("own") != null || comment.group("kind") != null) {
                    return sql.substring(0, comment.start()) + sql.substring(comment.end());
                }
            }
        }
        return sql;
    }

    /** Whether the driver has passed on only the start of what the application wrote. */
    public boolean isCut() {
        return text.endsWith(CUT) && !text.equals(sent);
    }

    /** Returns the text, marked if it is not the application's. */
    public String shown() {
        return label() + text;
    }

    String label() {
        return author == Author.DRIVER ? DRIVER_LABEL + " " : "";
    }

    /** Returns the shape to ask for a query plan, if that of the text won't do. */
    public Optional<String> translatedShape(Predicate<String> isInSchema) {
        if (author == Author.STEP || text.equals(sent)) {
            return Optional.empty();
        }
        String verb = SqlHead.of(text).verb();
        boolean isItself = verb.isEmpty() || verb.equals(SqlHead.of(sent).verb());
        return isItself
                ? Optional.of(StatementShape.ofText(sent, /* isCut= */ false, isInSchema))
                        .filter(StatementShape::whole)
                        .map(StatementShape::sql)
                : Optional.empty();
    }
}
