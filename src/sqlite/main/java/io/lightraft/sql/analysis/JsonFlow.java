package io.lightraft.sql.analysis;

import io.lightraft.sql.schema.SchemaCatalog;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds out whether a program may pass JSON from the rows that it inserts to a function that tells JSON from text, as in an
 * upsert's SET. SQLite makes those rows in a co-routine. If the table has a trigger it stores them first, and they turn into text.
 */
public final class JsonFlow {

    /** EXPLAIN adds the number of arguments. */
    private static final Pattern MAKES_JSON = Pattern.compile("(json|->\\().*");

    private static final List<String> TELLING = Stream.of(
                    "array",
                    "array_insert",
                    "group_array",
                    "group_object",
                    "insert",
                    "object",
                    "quote",
                    "replace",
                    "set")
            .flatMap(name -> Stream.of("json_" + name, "jsonb_" + name))
            .toList();

    private static final Pattern NAMES_TELLING = Pattern.compile(String.join("|", TELLING), Pattern.CASE_INSENSITIVE);

    /** The address after the outermost co-routine. */
    private int coroutineEnd;

    private boolean isInCoroutine;
    private boolean yieldsJson;
    private boolean passesJson;

    JsonFlow() {}

    /**
     * Asks a connection about a statement that the analyzer has not cleared, such as a long one. That resets its {@code changes()}.
     *
     * @param catalog the schema that the connection has
     */
    public static boolean isIn(String sql, Connection connection, SchemaCatalog catalog) throws SQLException {
        // Listing a long program takes longer than running it, so first test whether it can call such a function at
        // all.
        boolean mayTell = NAMES_TELLING.matcher(sql).find() || TELLING.stream().anyMatch(catalog::mentions);
        return mayTell && ProgramTables.of(connection, catalog, Set.of(), sql).passesJson();
    }

    /** Takes the instructions in their order. */
    void add(int address, String opcode, int p2) {
        isInCoroutine &= address < coroutineEnd;
        switch (opcode) {
            case "Init" -> yieldsJson = false;
            case "InitCoroutine" -> {
                coroutineEnd = isInCoroutine ? coroutineEnd : p2;
                isInCoroutine = true;
            }
            case "VColumn" -> yieldsJson |= isInCoroutine;
            default -> {}
        }
    }

    void addCall(String function) {
        yieldsJson |= isInCoroutine && MAKES_JSON.matcher(function).matches();
        passesJson |= yieldsJson && !isInCoroutine && TELLING.contains(function.split("\\(", 2)[0]);
    }

    boolean passesJson() {
        return passesJson;
    }
}
