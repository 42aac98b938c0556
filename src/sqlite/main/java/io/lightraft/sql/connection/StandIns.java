package io.lightraft.sql.connection;

import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.function.text.UnicodeCollation;
import io.lightraft.sql.text.AsciiCase;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.sqlite.Collation;
import org.sqlite.Function;
import org.sqlite.SQLiteConnection;

/**
 * Placeholders for the functions and collations that a loaded schema names, and only its application had. With them
 * SQLite can create, copy and check such a schema. Confined to the connection's user.
 */
public final class StandIns implements AutoCloseable {

    private static final int ANY_ARGUMENTS = -1;

    /** SQLite names what is missing only in its message. */
    private static final Pattern MISSING =
            Pattern.compile("(?s)(?:unknown|no such) (?<what>function|collation sequence): (?<name>.*?)(\\(\\))?");

    private static final Set<String> COLLATIONS =
            Set.of("binary", "nocase", "rtrim", AsciiCase.lower(UnicodeCollation.NAME));

    /** What the placeholders do when SQLite calls them. */
    public enum Behavior {
        /** Functions return NULL, and collations compare by character. The results must not be kept. */
        GUESS,
        /** Functions fail, and collations compare by character. */
        STORE,
        /** Functions fail, and collations put a new key after all others, so a copied index keeps its order. */
        COPY
    }

    public interface Action {
        void run() throws SQLException;
    }

    private final SQLiteConnection connection;
    private final Behavior behavior;
    private final List<String> functions = new ArrayList<>();
    private final List<String> collations = new ArrayList<>();

    public StandIns(SQLiteConnection connection, Behavior behavior) {
        this.connection = connection;
        this.behavior = behavior;
    }

    /** Whether a statement failed for lack of a function or collation. */
    public static boolean isMissing(SQLException e) {
        return SqlErrors.isPrimary(e, SqlErrors.ERROR)
                && MISSING.matcher(SqlErrors.message(e)).matches();
    }

    /** Whether nodes lack a collation, so that it needs a placeholder. */
    public static boolean isMissingCollation(String name) {
        return !COLLATIONS.contains(AsciiCase.lower(name));
    }

    /** Runs an action, and repeats it with one more placeholder for as long as it lacks one. */
    public void run(Action action) throws SQLException {
        while (true) {
            try {
                action.run();
                return;
            } catch (SQLException e) {
                if (!defineMissing(e)) {
                    throw e;
                }
            }
        }
    }

    /** Defines all missing collations at once. Without them, SQLite finds no plan to read some tables. */
    public void defineCollations() throws SQLException {
        SqliteConnections.loadSchema(connection); // so that the list has the collations that it names
        for (String name : Queries.list(connection, "PRAGMA collation_list", row -> row.getString("name"))) {
            if (isMissingCollation(name)) {
                defineCollation(name);
            }
        }
    }

    /** Defines what a statement lacked. Returns false if it failed for another reason, or that was defined before. */
    private boolean defineMissing(SQLException e) throws SQLException {
        Matcher missing = MISSING.matcher(SqlErrors.message(e));
        if (!SqlErrors.isPrimary(e, SqlErrors.ERROR) || !missing.matches()) {
            return false;
        }
        String name = missing.group("name");
        return missing.group("what").equals("function") ? defineFunction(name) : defineCollation(name);
    }

    private boolean defineFunction(String name) throws SQLException {
        if (functions.contains(name)) {
            return false;
        }
        Function placeholder = new Function() {
            @Override
            protected void xFunc() throws SQLException {
                if (behavior == Behavior.GUESS) {
                    result();
                } else {
                    error("no such function: " + name);
                }
            }
        };
        Function.create(connection, name, placeholder, ANY_ARGUMENTS, Function.FLAG_DETERMINISTIC);
        functions.add(name);
        return true;
    }

    private boolean defineCollation(String name) throws SQLException {
        if (collations.contains(name)) {
            return false;
        }
        Collation.create(connection, name, new Collation() {
            @Override
            protected int xCompare(String stored, String added) {
                return behavior == Behavior.COPY ? -1 : stored.compareTo(added);
            }
        });
        collations.add(name);
        return true;
    }

    /** Removes the placeholders, so that later statements can't use them unnoticed. */
    @Override
    public void close() throws SQLException {
        for (String name : functions) {
            Function.destroy(connection, name);
        }
        for (String name : collations) {
            Collation.destroy(connection, name);
        }
    }
}
