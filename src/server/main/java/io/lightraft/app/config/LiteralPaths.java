package io.lightraft.app.config;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a path that was written for a shell. Taken literally, it would begin an empty cluster in a folder named {@code
 * ~}. Expanding it would do the same to a node that has its data there, or that runs without the variable.
 */
public final class LiteralPaths {

    /** {@code ~}, {@code ~ann}, {@code $HOME}, <code>${HOME}</code>, {@code $(HOME)} and {@code %APPDATA%}. */
    private static final Pattern EXPANSION = Pattern.compile(
            "^\\s*~\\w*|(?<=[/\\\\])~(?=[/\\\\]|$)|\\$[{(][^})]*[})]?|\\$[A-Za-z_]\\w*|(?<![^/\\\\])%[A-Za-z_]\\w{2,}%");

    private LiteralPaths() {}

    /** Checks a path that doesn't come from {@code lightraft.toml}. */
    public static void check(String setting, @Nullable Object path) {
        String problem = problem(path);
        if (problem != null) {
            throw new StartupException(setting + " " + problem);
        }
    }

    static void check(TomlBlock block, String... keys) {
        for (String key : keys) {
            String problem = problem(block.get(key));
            if (problem != null) {
                throw block.wrong(key, problem);
            }
        }
    }

    private static @Nullable String problem(@Nullable Object path) {
        Matcher found = EXPANSION.matcher(path == null ? "" : path.toString());
        return found.find()
                ? "is \"" + path + "\", but " + found.group().strip() + " is not expanded. Write the path in full."
                        + " If a folder with that literal name has data already, move the data there first"
                : null;
    }
}
