package io.lightraft.load.imports;

import static io.lightraft.load.imports.ImportException.shown;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** Looks for the rows in a file like {@code {"result": {"records": [...]}}}, which could be one row or many. */
final class JsonWrapper {

    private final JsonParser in;
    private @Nullable String longestPath;
    private long longestRows;

    private JsonWrapper(JsonParser in) {
        this.in = in;
    }

    /** Refuses a file that is one object with an array of rows in it, at any depth. */
    static void refuse(JsonParser in) {
        if (in.nextToken() != JsonToken.START_OBJECT) {
            return;
        }
        JsonWrapper search = new JsonWrapper(in);
        search.inObject("");
        String path = search.longestPath;
        if (path != null && in.nextToken() == null) {
            throw new ImportException("the file is one object, with an array of rows under " + shown(path)
                    + ". Use --key \"" + path + "\" to import those, or --format ndjson to import it as one row");
        }
    }

    private void inObject(String prefix) {
        for (String key; (key = in.nextName()) != null; ) {
            JsonToken token = in.nextToken();
            if (token == JsonToken.START_OBJECT) {
                inObject(prefix + key + ".");
            } else if (token == JsonToken.START_ARRAY) {
                inArray(prefix + key);
            }
        }
    }

    private void inArray(String path) {
        long rows = 0;
        while (in.nextToken() != JsonToken.END_ARRAY) {
            rows += in.currentToken().isStructStart() ? 1 : 0;
            in.skipChildren();
        }
        if (rows > longestRows) {
            longestPath = path;
            longestRows = rows;
        }
    }
}
