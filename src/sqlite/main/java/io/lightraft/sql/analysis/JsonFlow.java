package io.lightraft.sql.analysis;

import java.util.regex.Pattern;

/**
 * Finds out whether a program may pass JSON from the rows that it inserts to a function that tells JSON from text, as in an
 * upsert's SET. SQLite makes those rows in a co-routine. If the table has a trigger it stores them first, and they turn into text.
 */
final class JsonFlow {

    /** EXPLAIN adds the number of arguments. */
    private static final Pattern MAKES_JSON = Pattern.compile("(json|->\\().*");

    private static final Pattern TELLS_JSON =
            Pattern.compile("jsonb?_(array|array_insert|insert|object|quote|replace|set)\\(.*");

    /** The address after the outermost co-routine. */
    private int coroutineEnd;

    private boolean isInCoroutine;
    private boolean yieldsJson;
    private boolean passesJson;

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
        passesJson |=
                yieldsJson && !isInCoroutine && TELLS_JSON.matcher(function).matches();
    }

    boolean passesJson() {
        return passesJson;
    }
}
