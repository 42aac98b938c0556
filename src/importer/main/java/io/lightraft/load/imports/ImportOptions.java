package io.lightraft.load.imports;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.text.AsciiCase;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The options of an import, as {@code docs/import.md} lists them. Null means that the option was not given. */
public final class ImportOptions {

    /** The settings of a session that an import can follow. Each is an option with the name of its pragma. */
    public static final List<Setting> SESSION_SETTINGS =
            List.of(Setting.FOREIGN_KEYS, Setting.RECURSIVE_TRIGGERS, Setting.IGNORE_CHECK_CONSTRAINTS);

    private static final Pattern EXTENSIONS = Pattern.compile("(?i)(\\.[a-z]\\w{0,6})?(\\.gz)?$");

    /** In {@code --text}, stands for every column. */
    private static final String ALL_COLUMNS = "*";

    /** Whether the first row names the columns. */
    enum Header {
        DETECT,
        YES,
        NO,
        /** Like sqlite3: yes for a new table. For an existing one, only if line 1 names some of its columns. */
        MATCH
    }

    /** The name of the file. */
    private final String name;

    /** The columns of {@code --text}, in lower case. */
    private final Set<String> textColumns;

    private final Map<Setting, Boolean> settings = new EnumMap<>(Setting.class);

    final @Nullable String table;
    final @Nullable String format;
    final Charset encoding;

    final @Nullable Character delimiter;
    final Quoting quoting;
    final @Nullable Integer skip;
    final int skipLast;
    final Header header;
    final @Nullable NumberStyle decimal;
    final String nullText;
    final @Nullable String key;
    final boolean ragged;
    final boolean exact;
    final boolean ignoreUnknown;
    final boolean dryRun;

    /**
     * Reads the options.
     *
     * @param given returns the value of an option by its name, or null
     * @throws ReplicaException.Rejected for an invalid value
     */
    public static ImportOptions of(Function<String, @Nullable String> given) {
        return new ImportOptions(given);
    }

    private ImportOptions(Function<String, @Nullable String> given) {
        name = Objects.requireNonNullElse(given.apply("name"), "");
        table = table(given.apply("table"));
        format = choice(given, "format", "csv", "tsv", "json", "ndjson", "sqlite");
        encoding = encoding(given.apply("encoding"));
        Character named = character(given, "delimiter");
        delimiter = named == null && "tsv".equals(format) ? Character.valueOf('\t') : named;
        quoting = quoting(given);
        if (delimiter != null && delimiter == quoting.quote()) {
            throw invalid("delimiter", delimiter.toString(), "a character other than the quote");
        }
        skip = lines(given, "skip");
        skipLast = Objects.requireNonNullElse(lines(given, "skip-last"), 0);
        header = header(given);
        decimal = decimal(given);
        nullText = Objects.requireNonNullElse(given.apply("null"), "");
        String text = given.apply("text");
        textColumns = text == null ? Set.of() : parts(text);
        key = given.apply("key");
        ragged = isOn(given, "ragged");
        exact = isOn(given, "exact");
        ignoreUnknown = isOn(given, "ignore-unknown");
        dryRun = isOn(given, "dry-run");
        for (Setting setting : SESSION_SETTINGS) {
            if (given.apply(setting.pragma()) != null) {
                settings.put(setting, isOn(given, setting.pragma()));
            }
        }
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

    /** Returns the settings under which the rows are inserted. */
    Settings settings(Settings ofCluster) {
        Settings result = ofCluster;
        for (Map.Entry<Setting, Boolean> setting : settings.entrySet()) {
            result = result.with(setting.getKey(), setting.getValue());
        }
        return result;
    }

    boolean keepsText(String column) {
        return textColumns.contains(ALL_COLUMNS) || textColumns.containsAll(parts(column));
    }

    /** Splits a list of columns. A name with commas, such as "Price, EUR", is matched by its parts. */
    private static Set<String> parts(String names) {
        return Stream.of(names.split(",", -1))
                .map(part -> AsciiCase.lower(part.strip()))
                .collect(Collectors.toSet());
    }

    /** Refuses a misspelled column, which would not be kept as text. */
    void checkTextColumns(List<String> columns) {
        for (String wanted : textColumns) {
            boolean exists = columns.stream().anyMatch(column -> parts(column).contains(wanted));
            if (!exists && !wanted.equals(ALL_COLUMNS)) {
                throw new ImportException("--text names " + ImportException.shown(wanted)
                        + ", but the file's columns are: " + String.join(", ", columns));
            }
        }
    }

    boolean hasJsonExtension() {
        return hasExtension("json|ndjson|jsonl");
    }

    boolean hasExtension(String regex) {
        return name.matches("(?is).*\\.(" + regex + ")(\\.gz)?");
    }

    private static @Nullable String table(@Nullable String name) {
        if (name == null) {
            return null;
        } else if (name.isBlank() || name.indexOf('\0') >= 0) {
            throw invalid("table", name, "a name");
        }
        return name;
    }

    private static Header header(Function<String, @Nullable String> given) {
        String value = choice(given, "header", "true", "false", "match");
        if (value == null) {
            return Header.DETECT;
        }
        return switch (value) {
            case "true" -> Header.YES;
            case "false" -> Header.NO;
            default -> Header.MATCH;
        };
    }

    private static @Nullable NumberStyle decimal(Function<String, @Nullable String> given) {
        String value = choice(given, "decimal", "point", "comma", ".", ",");
        if (value == null) {
            return null;
        }
        return value.equals("point") || value.equals(".") ? NumberStyle.POINT : NumberStyle.COMMA;
    }

    private static boolean isOn(Function<String, @Nullable String> given, String option) {
        String value = given.apply(option);
        return value != null && !value.matches("(?i)false|0|off|no");
    }

    private static @Nullable Integer lines(Function<String, @Nullable String> given, String option) {
        String value = given.apply(option);
        if (value != null && !value.matches("[0-9]{1,9}")) {
            throw invalid(option, value, "a number of lines");
        }
        return value == null ? null : Integer.valueOf(value);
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

    private static Quoting quoting(Function<String, @Nullable String> given) {
        return switch (Objects.requireNonNullElse(given.apply("quote"), "\"")) {
            case "none" -> Quoting.NONE;
            case "loose" -> Quoting.LOOSE;
            default -> new Quoting(Objects.requireNonNullElse(character(given, "quote"), '"'), false);
        };
    }

    private static Charset encoding(@Nullable String name) {
        try {
            return name == null ? StandardCharsets.UTF_8 : Encodings.named(name);
        } catch (IllegalArgumentException e) {
            throw invalid("encoding", String.valueOf(name), "a name such as utf-8, windows-1252 or shift_jis");
        }
    }

    private static ReplicaException invalid(String option, String value, String expected) {
        return new ReplicaException.Rejected(
                "invalid --" + option + " " + ImportException.shown(value) + ": expected " + expected + ".");
    }
}
