package io.lightraft.load.imports;

import java.io.IOException;
import java.util.regex.Pattern;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * Follows the path of {@code --key}, such as {@code result.records}, through one JSON value. In an array, a number in
 * the path is a position, and a key applies to all elements.
 */
final class JsonKeyPath {

    /** At the end of a path, makes a row of each member of the object there. */
    static final String EACH_KEY = "*";

    private static final Pattern STARTS_WITH_POSITION = Pattern.compile("(?s)\\d+(\\..*)?");

    /** Reads the value at which the parser stands. Both methods return whether to continue. */
    interface Target {
        /** The value is at the end of the path. */
        boolean readRows() throws IOException;

        /** The value is one of those that {@link JsonKeyPath#EACH_KEY} stands for. */
        boolean readMember(String name) throws IOException;
    }

    private final JsonParser in;
    private final Target target;
    private boolean found;

    JsonKeyPath(JsonParser in, Target target) {
        this.in = in;
        this.target = target;
    }

    /** Whether the path has led to any value. */
    boolean wasFound() {
        return found;
    }

    /** Follows a path from the value at which the parser stands. Returns whether to continue. */
    boolean follow(String path) throws IOException {
        if (in.isExpectedStartObjectToken()) {
            return inObject(path);
        } else if (in.isExpectedStartArrayToken()) {
            return inArray(path);
        }
        return true;
    }

    private boolean inObject(String path) throws IOException {
        for (String name = in.nextName(); name != null; name = in.nextName()) {
            in.nextToken();
            if (!inMember(name, path)) {
                return false;
            }
        }
        return true;
    }

    private boolean inArray(String path) throws IOException {
        boolean isPosition = STARTS_WITH_POSITION.matcher(path).matches();
        for (int i = 0; in.nextToken() != JsonToken.END_ARRAY; i++) {
            boolean continues = isPosition ? inMember(String.valueOf(i), path) : follow(path);
            if (!continues) {
                return false;
            }
        }
        return true;
    }

    /** The path is not split at its dots, because a name may itself contain some. */
    private boolean inMember(String name, String path) throws IOException {
        if (path.equals(EACH_KEY)) {
            found = true;
            return target.readMember(name);
        } else if (path.equals(name)) {
            found = true;
            return target.readRows();
        } else if (path.startsWith(name + ".")) {
            return follow(path.substring(name.length() + 1));
        }
        in.skipChildren();
        return true;
    }
}
