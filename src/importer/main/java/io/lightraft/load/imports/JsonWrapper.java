package io.lightraft.load.imports;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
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

    /** The largest object whose members all begin with the same key, as rows do. */
    private @Nullable Candidate largestUniformObject;

    private long arraysWithRows;
    private boolean hasArraysAsRows;

    private JsonWrapper(JsonParser in) {
        this.in = in;
    }

    /**
     * Returns the path of the rows, if the file is one object whose only candidate is an array of objects. Refuses a file
     * with other candidates.
     *
     * @param isColumn whether the table has a column for a key. The array may then be just a value
     */
    static Optional<String> findRows(JsonParser in, Predicate<String> isColumn) {
        if (in.nextToken() != JsonToken.START_OBJECT) {
            return Optional.empty();
        }
        int firstLine = in.currentLocation().getLineNr();
        JsonWrapper search = new JsonWrapper(in);
        search.inObject("");
        int lastLine = in.currentLocation().getLineNr();
        List<String> advice = search.advice();
        if (advice.isEmpty() || in.nextToken() != null) {
            return Optional.empty();
        }
        boolean isLineOfNdjson = firstLine == lastLine && in.currentLocation().getLineNr() > lastLine;
        if (search.arraysWithRows == 0 && isLineOfNdjson) {
            return Optional.empty();
        }
        Optional<String> path = search.onlyArray().filter(found -> !isColumn.test(found.split("\\.", 2)[0]));
        if (path.isEmpty()) {
            throw new ImportException("the file is one object, which may hold many rows. Use "
                    + String.join(", ", advice) + ", or --format ndjson to import it as one row");
        }
        return path;
    }

    private Optional<String> onlyArray() {
        boolean hasRival = arraysWithRows > 1
                || (largestUniformObject != null && competesWith(largestUniformObject, longestArray));
        return hasRival || hasArraysAsRows
                ? Optional.empty()
                : Optional.ofNullable(longestArray).map(Candidate::path);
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

    /** Reads an object, and returns its first key. */
    private Optional<String> inObject(String prefix) {
        String firstKey = in.nextName();
        Set<String> firstKeysOfMembers = new HashSet<>();
        long values = 0;
        long objects = 0;
        for (String key = firstKey; key != null; key = in.nextName()) {
            JsonToken token = in.nextToken();
            if (token != JsonToken.VALUE_NULL) {
                values++;
            }
            if (token == JsonToken.START_OBJECT) {
                objects++;
                Optional<String> ofMember = inObject(prefix + key + ".");
                if (firstKeysOfMembers.size() < 2) {
                    ofMember.ifPresent(firstKeysOfMembers::add);
                }
            } else if (token == JsonToken.START_ARRAY) {
                inArray(prefix + key);
            }
        }
        boolean mayHoldRows = objects > 1 && objects >= MIN_SHARE_OF_OBJECTS * values;
        boolean isLargest = largestObject == null || objects >= largestObject.rows;
        if (mayHoldRows && isLargest) {
            largestObject = new Candidate(prefix, objects);
        }
        if (mayHoldRows
                && firstKeysOfMembers.size() == 1
                && (largestUniformObject == null || objects >= largestUniformObject.rows)) {
            largestUniformObject = new Candidate(prefix, objects);
        }
        return Optional.ofNullable(firstKey);
    }

    private void inArray(String path) {
        long rows = 0;
        while (in.nextToken() != JsonToken.END_ARRAY) {
            if (in.currentToken().isStructStart()) {
                rows++;
            }
            hasArraysAsRows |= in.isExpectedStartArrayToken();
            in.skipChildren();
        }
        arraysWithRows += rows > 0 ? 1 : 0;
        boolean isLongest = longestArray == null || rows > longestArray.rows;
        if (rows > 0 && isLongest) {
            longestArray = new Candidate(path, rows);
        }
    }
}
