package io.lightraft.load.imports;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * Looks for the rows in a file that is one object, and so could be one row or many. They may be in an array, as in
 * {@code {"result": {"records": [...]}}}, or each under its id, as in {@code {"17": {...}, "18": {...}}}.
 */
final class JsonWrapper {

    /** An object may hold rows by their ids if at least this share of its values are objects. */
    private static final double MIN_SHARE_OF_OBJECTS = 0.9;

    /** An array's path, or the prefix that the paths of an object's members share. */
    private record Candidate(String path, long rows) {}

    private final JsonParser in;
    private @Nullable Candidate longestArray;
    private @Nullable Candidate largestObject;

    private JsonWrapper(JsonParser in) {
        this.in = in;
    }

    /** Refuses a file that is one object with rows in it, at any depth. */
    static void refuse(JsonParser in) {
        if (in.nextToken() != JsonToken.START_OBJECT) {
            return;
        }
        JsonWrapper search = new JsonWrapper(in);
        search.inObject("");
        List<String> advice = search.advice();
        if (!advice.isEmpty() && in.nextToken() == null) {
            throw new ImportException("the file is one object, which may hold many rows. Use "
                    + String.join(", ", advice) + ", or --format ndjson to import it as one row");
        }
    }

    private List<String> advice() {
        List<String> advice = new ArrayList<>();
        Candidate array = longestArray;
        Candidate object = largestObject;
        if (array != null) {
            advice.add("--key \"" + array.path + "\" for the rows of that array");
        }
        if (object != null && competesWith(object, array)) {
            advice.add("--key \"" + object.path + JsonKeyPath.EACH_KEY + "\" for a row per key");
        }
        return advice;
    }

    /** Whether an object is worth naming beside the array: it has more rows, or contains the array. */
    private static boolean competesWith(Candidate object, @Nullable Candidate array) {
        return array == null || object.rows > array.rows || array.path.startsWith(object.path);
    }

    private void inObject(String prefix) {
        long values = 0;
        long objects = 0;
        for (String key = in.nextName(); key != null; key = in.nextName()) {
            JsonToken token = in.nextToken();
            if (token != JsonToken.VALUE_NULL) {
                values++;
            }
            if (token == JsonToken.START_OBJECT) {
                objects++;
                inObject(prefix + key + ".");
            } else if (token == JsonToken.START_ARRAY) {
                inArray(prefix + key);
            }
        }
        boolean mayHoldRows = objects > 1 && objects >= MIN_SHARE_OF_OBJECTS * values;
        boolean isLargest = largestObject == null || objects >= largestObject.rows;
        if (mayHoldRows && isLargest) {
            largestObject = new Candidate(prefix, objects);
        }
    }

    private void inArray(String path) {
        long rows = 0;
        while (in.nextToken() != JsonToken.END_ARRAY) {
            if (in.currentToken().isStructStart()) {
                rows++;
            }
            in.skipChildren();
        }
        boolean isLongest = longestArray == null || rows > longestArray.rows;
        if (rows > 0 && isLongest) {
            longestArray = new Candidate(path, rows);
        }
    }
}
