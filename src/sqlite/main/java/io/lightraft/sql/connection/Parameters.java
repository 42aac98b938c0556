package io.lightraft.sql.connection;

import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.text.SessionTime;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteException;
import org.sqlite.core.DB;

/**
 * Binds the values of a statement's parameters. SQLite numbers parameters from 1: {@code ?} takes the number after the
 * highest so far, {@code ?N} is N, a name takes a number at its first use. Named values go to the names; positional ones
 * go, in order, to all numbers that are left. Names without a value would silently be NULL, so a missing value is an error;
 * a named value that the statement doesn't use is not.
 */
public final class Parameters {

    private static final Pattern NUMBERED = Pattern.compile("\\?0*([1-9][0-9]{0,5})");

    /** The highest parameter number that the driver's build of SQLite allows. */
    public static final int MAX_NUMBER = 250_000;

    private Parameters() {}

    /**
     * Binds a statement's values to its parameters.
     *
     * @throws SQLiteException with an error like SQLite's own, if values and parameters don't match
     */
    public static void bind(PreparedStatement prepared, Statement statement) throws SQLException {
        int count = prepared.getParameterMetaData().getParameterCount();
        List<@Nullable Object> positional = statement.positional();
        boolean byNumber = SessionTime.givenValues(statement).isEmpty() && !positional.isEmpty();
        List<String> names = count == 0 || byNumber ? List.of() : names(statement.sql());
        if (!byNumber && names.size() != count) {
            throw DB.newSQLException(
                    SqlErrors.RANGE,
                    "SQLite finds " + count + " parameters in the statement, and Lightraft " + names.size()
                            + "; write them as ?, and give their values in order");
        }
        int wanted = 0;
        for (int number = 1; number <= count; number++) {
            String text = byNumber ? "?" : names.get(number - 1);
            String name = text.startsWith("?") ? "" : text.substring(1);
            // The types are SQLite's own; the driver's other setters would convert.
            if (statement.named().containsKey(name)) {
                prepared.setObject(number, statement.named().get(name));
            } else if (wanted < positional.size()) {
                prepared.setObject(number, positional.get(wanted++));
            } else if (positional.isEmpty() && !name.isEmpty()) {
                throw DB.newSQLException(SqlErrors.ERROR, "there is no value for parameter \"" + name + "\"");
            } else {
                wanted++;
            }
        }
        if (wanted != positional.size()) {
            throw DB.newSQLException(
                    SqlErrors.RANGE,
                    "the statement has " + wanted + (wanted == 1 ? " parameter" : " parameters") + " but "
                            + positional.size() + (positional.size() == 1 ? " value was given" : " values were given"));
        }
    }

    /**
     * The parameters of a statement in their order, as written: {@code :name}, {@code ?3}, or {@code ?} without a name.
     */
    public static List<String> names(String sql) {
        List<String> names = new ArrayList<>();
        Set<String> known = new HashSet<>();
        for (Token token : SqlLexer.tokens(sql)) {
            if (names.size() > MAX_NUMBER) {
                break; // SQLite will refuse it
            }
            if (token.kind() != Token.Kind.PARAMETER) {
                continue;
            }
            String text = token.text();
            if (text.equals("?")) {
                names.add(text);
            } else if (text.startsWith("?")) {
                number(text, names);
            } else if (known.add(text)) {
                names.add(text);
            }
        }
        return names;
    }

    private static void number(String text, List<String> names) {
        Matcher numbered = NUMBERED.matcher(text);
        int number = numbered.matches() ? Integer.parseInt(numbered.group(1)) : 0;
        if (number < 1 || number > MAX_NUMBER) {
            return; // SQLite will refuse it
        }
        while (names.size() < number) {
            names.add("?");
        }
        if (names.get(number - 1).equals("?")) {
            names.set(number - 1, text);
        }
    }
}
