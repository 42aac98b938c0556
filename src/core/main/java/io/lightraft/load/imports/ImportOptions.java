package io.lightraft.load.imports;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.text.AsciiCase;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The options of an import, as {@code docs/import.md} lists them. Null means that the option was not given.
 *
 * @param name the name of the file
 * @param textColumns in lower case; {@code *} stands for all
 */
public record ImportOptions(
        String name,
        @Nullable String table,
        @Nullable String format,
        @Nullable Charset encoding,
        @Nullable Character delimiter,
        char quote,
        @Nullable Integer skip,
        Header header,
        @Nullable NumberStyle decimal,
        String nullText,
        Set<String> textColumns,
        @Nullable String key,
        boolean ignoreUnknown) {

    /** A Unicode noncharacter, which text files don't contain. */
    private static final char NO_QUOTE = '\uFDD1';

    private static final Pattern EXTENSIONS = Pattern.compile("(?i)(\\.[a-z]\\w{0,6})?(\\.gz)?$");

    /** Whether the first row names the columns. */
    public enum Header {
        DETECT,
        YES,
        NO,
        /** Like sqlite3: yes for a new table. For an existing one, only if the row names some of its columns. */
        MATCH
    }

    /**
     * Reads the options.
     *
     * @param given returns the value of an option by its name, or null
     * @throws ReplicaException.Rejected for an invalid value
     */
    public static ImportOptions of(Function<String, @Nullable String> given) {
        String format = choice(given, "format", "csv", "tsv", "json", "ndjson", "sqlite");
        String header = choice(given, "header", "true", "false", "match");
        String decimal = choice(given, "decimal", "point", "comma", ".", ",");
        String table = given.apply("table");
        String skip = given.apply("skip");
        String text = given.apply("text");
        if (table != null && (table.isBlank() || table.indexOf(0) >= 0)) {
            throw invalid("table", table, "a name");
        } else if (skip != null && !skip.matches("[0-9]{1,9}")) {
            throw invalid("skip", skip, "a number of lines");
        }
        Character delimiter = character(given, "delimiter");
        char quote = "none".equals(given.apply("quote"))
                ? NO_QUOTE
                : Objects.requireNonNullElse(character(given, "quote"), '"');
        if (delimiter != null && delimiter == quote) {
            throw invalid("delimiter", delimiter.toString(), "a character other than the quote");
        }
        return new ImportOptions(
                Objects.requireNonNullElse(given.apply("name"), ""),
                table,
                format,
                charset(given.apply("encoding")),
                delimiter == null && "tsv".equals(format) ? Character.valueOf('\t') : delimiter,
                quote,
                skip == null ? null : Integer.valueOf(skip),
                switch (String.valueOf(header)) {
                    case "true" -> Header.YES;
                    case "false" -> Header.NO;
                    case "match" -> Header.MATCH;
                    default -> Header.DETECT;
                },
                decimal == null ? null : decimal.matches("point|\\.") ? NumberStyle.POINT : NumberStyle.COMMA,
                Objects.requireNonNullElse(given.apply("null"), ""),
                text == null ? Set.of() : parts(text),
                given.apply("key"),
                given.apply("ignore-unknown") != null);
    }

    /** Returns the table that was asked for, or else one named after the file. */
    String tableName() {
        if (table != null) {
            return table;
        }
        String base = EXTENSIONS.matcher(name).replaceFirst("");
        String derived = base.replaceAll("(?U)\\W+", " ").strip().replace(' ', '_');
        if (derived.isEmpty()) {
            throw new ImportException("the table needs a name. Give it with --table NAME");
        }
        return derived;
    }

    boolean keepsText(String column) {
        return textColumns.contains("*") || textColumns.containsAll(parts(column));
    }

    /** Splits a list of columns. A name with commas, such as "Price, EUR", is matched by its parts. */
    private static Set<String> parts(String names) {
        return Stream.of(names.split(",", -1))
                .map(name -> AsciiCase.lower(name.strip()))
                .collect(Collectors.toSet());
    }

    /** Refuses a misspelled column, which would not be kept as text. */
    void checkTextColumns(List<String> columns) {
        for (String wanted : textColumns) {
            if (!wanted.equals("*")
                    && columns.stream().noneMatch(column -> parts(column).contains(wanted))) {
                throw new ImportException("--text names " + ImportException.shown(wanted)
                        + ", but the file's columns are: " + String.join(", ", columns));
            }
        }
    }

    boolean hasExtension(String regex) {
        return name.matches("(?is).*\\.(" + regex + ")(\\.gz)?");
    }

    private static @Nullable String choice(Function<String, @Nullable String> given, String option, String... values) {
        String value = given.apply(option);
        if (value != null && !List.of(values).contains(AsciiCase.lower(value))) {
            throw invalid(option, value, "one of: " + String.join(" ", values));
        }
        return value == null ? null : AsciiCase.lower(value);
    }

    private static @Nullable Character character(Function<String, @Nullable String> given, String option) {
        String value = given.apply(option);
        if (value == null) {
            return null;
        } else if (value.equals("tab") || value.equals("\\t")) {
            return '\t';
        } else if (!value.matches("[^\r\n]") || value.length() > 1) {
            throw invalid(option, value, "one character, or tab");
        }
        return value.charAt(0);
    }

    private static @Nullable Charset charset(@Nullable String name) {
        try {
            return name == null ? null : Charset.forName(name);
        } catch (IllegalArgumentException e) {
            throw invalid("encoding", String.valueOf(name), "a name such as utf-8, windows-1252 or shift_jis");
        }
    }

    private static ReplicaException invalid(String option, String value, String expected) {
        return new ReplicaException.Rejected(
                "invalid --" + option + " " + ImportException.shown(value) + ": expected " + expected + ".");
    }
}
