package io.lightraft.server.format;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The output formats. Those that sqlite3 has too go by its names. */
public enum OutputMode {
    TABLE("|", "box", "column", "columns", "qbox"),
    CSV(","),
    TSV("\t", "tabs"),
    /** CSV that a spreadsheet opens without changing a value. */
    EXCEL(","),
    JSON(","),
    NDJSON(",", "jsonl"),
    MARKDOWN("|"),
    LIST("|"),
    LINE("|", "lines"),
    QUOTE(","),
    INSERT(","),
    HTML("|");

    final String separator;
    private final List<String> aliases;

    OutputMode(String separator, String... aliases) {
        this.separator = separator;
        this.aliases = List.of(aliases);
    }

    /** Returns the mode with this name, or null if there is none. A name may be abbreviated, as in sqlite3. */
    public static @Nullable OutputMode of(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return Stream.of(values())
                .filter(mode -> Stream.concat(Stream.of(mode.toString()), mode.aliases.stream())
                        .anyMatch(known -> lower.length() > 2 && known.startsWith(lower)))
                .findFirst()
                .orElse(null);
    }

    /** Lists the modes, for help and error messages. */
    public static String names() {
        return Stream.of(values()).map(OutputMode::toString).collect(Collectors.joining(", "));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
