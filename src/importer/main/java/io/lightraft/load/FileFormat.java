package io.lightraft.load;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The kinds of file that people give to {@code load} and {@code import}, and what to do with each. The first
 * that matches applies.
 */
public enum FileFormat {
    SQLITE("a SQLite database", "\\ASQLite format 3\0", ""),
    EXCEL(
            "an Excel workbook or another spreadsheet",
            "\\A(\u00D0\u00CF\u0011\u00E0|PK\3\4.*(xl/|\\[Content_Types]|opendocument\\.spreadsheet))",
            "Save each sheet as CSV UTF-8, then run: lightraft import FILE.csv"),
    ARCHIVE(
            "compressed with zip, bzip2, xz or zstd",
            "\\A(PK\3\4|BZh[1-9]1AY|\u00FD7zXZ|\\(\u00B5/\u00FD)",
            "Unpack it first; only gzip is read directly"),
    PARQUET("a Parquet file", "\\APAR1\u0015", "Export it as CSV, then run: lightraft import FILE.csv"),
    /** Many web applications export these under the name of an Excel file. */
    MARKUP(
            "HTML or XML",
            "\\A\\s*<(\\?xml|!DOCTYPE|html|table)[\\s>]",
            "If it holds a table, open it in a spreadsheet, save it as CSV UTF-8, then run: lightraft import FILE.csv"),
    POSTGRESQL(
            "a PostgreSQL dump",
            "\\APGDMP|^-- PostgreSQL database (cluster )?dump|^SET (client_encoding|statement_timeout|search_path) ="
                    + "|^COPY [^\n]{1,2000} FROM stdin;",
            "SQLite can't run it. Import from the running database: lightraft import jdbc:postgresql://HOST/DB --driver JAR"),
    MYSQL(
            "a MySQL or MariaDB dump",
            "^-- (MySQL|MariaDB|phpMyAdmin SQL) dump|^/\\*M?!\\d{5}|^LOCK TABLES `|\\) ENGINE ?= ?(InnoDB|MyISAM)",
            "SQLite can't run it. Import from the running database: lightraft import jdbc:mariadb://HOST/DB --driver JAR"),
    SQL(
            "an SQL script",
            "\\A(\\s|--[^\n]*+|/\\*.*?\\*/)*+(CREATE\\s+(TABLE|VIEW|INDEX|UNIQUE|VIRTUAL|TRIGGER)\\s|INSERT\\s+(INTO|OR)\\s"
                    + "|DROP\\s+(TABLE|VIEW)\\s|PRAGMA\\s+\\w+\\s*[=(;]|BEGIN(\\s+\\w+)*;\\s+(CREATE|INSERT|DROP))",
            "Run: lightraft load FILE"),
    JSON("JSON", "\\A\\s*(\\{\\s*\"|\\[\\s*\\{)", "Run: lightraft import FILE"),
    /** Text that doesn't begin like SQL: a lone header, a single column, or two lines with the same delimiter. */
    CSV(
            "CSV or TSV",
            // The first line neither ends like a statement, nor begins like a statement, comment or dot command.
            "\\A(?![^\r\n]*\\);[\r\n]|\\s*([-/.#;]|(SELECT|WITH|VALUES|INSERT|REPLACE|UPDATE|DELETE|CREATE|DROP|ALTER"
                    + "|PRAGMA|BEGIN|EXPLAIN|ANALYZE|VACUUM|ATTACH|SAVEPOINT|REINDEX|COMMIT|ROLLBACK)[ \r\n(;]))"
                    // A lone header, or a single column.
                    + "(\\w++((,\\w++)++\\s*+\\z|[\r\n]++[^;]++\\z)|"
                    // After up to five other lines, two lines with the same delimiter.
                    + "([^\r\n]*+[\r\n]++){0,5}?[^\r\n]*?(?<d>[,\t|]|;(?=[^\r\n]))[^\r\n]*+[\r\n]++[^\r\n]*?\\k<d>)",
            "Run: lightraft import FILE"),
    UNKNOWN("", "", "");

    private static final int SAMPLE_BYTES = 8 << 10;
    private static final String UTF_8_MARK = "\u00EF\u00BB\u00BF";
    private static final String UTF_16LE_MARK = "\u00FF\u00FE";
    private static final String UTF_16BE_MARK = "\u00FE\u00FF";

    /** The first words of other databases' dumps, which could otherwise pass for CSV. */
    private static final Pattern DUMP_COMMAND = Pattern.compile("(?i)\\s*(SET|COPY|LOCK|USE|START|PGDMP)\\b");

    private final String description;
    private final Pattern start;
    private final String advice;

    FileFormat(String description, String start, String advice) {
        this.description = description;
        this.start = Pattern.compile(start, Pattern.DOTALL | Pattern.MULTILINE | Pattern.CASE_INSENSITIVE);
        this.advice = advice;
    }

    /** Guesses the format from the first bytes of a file. */
    public static FileFormat of(Path file) throws IOException {
        String text = sample(file);
        boolean isCsv = CSV.matches(text) && !DUMP_COMMAND.matcher(text).lookingAt();
        boolean mayQuoteDump = isCsv || JSON.matches(text); // in one of its values
        return Stream.of(values())
                .filter(format -> !(mayQuoteDump && format.isForeignDump()))
                .filter(format -> format.matches(text))
                .findFirst()
                .orElse(UNKNOWN);
    }

    /** Returns the start of a file without its byte order mark. Except in UTF-16, each byte becomes one character. */
    private static String sample(Path file) throws IOException {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(SAMPLE_BYTES);
        }
        String raw = new String(bytes, StandardCharsets.ISO_8859_1);
        if (raw.startsWith(UTF_16LE_MARK) || raw.startsWith(UTF_16BE_MARK)) {
            return new String(bytes, StandardCharsets.UTF_16);
        }
        return raw.startsWith(UTF_8_MARK) ? raw.substring(UTF_8_MARK.length()) : raw;
    }

    private boolean matches(String text) {
        return start.matcher(text).find();
    }

    private boolean isForeignDump() {
        return this == POSTGRESQL || this == MYSQL;
    }

    public boolean isBinary() {
        return this == SQLITE || this == EXCEL || this == ARCHIVE || this == PARQUET;
    }

    public boolean isImportable() {
        return this == SQLITE || this == JSON || this == CSV || this == UNKNOWN;
    }

    /** Says what the file is, and what to do with it. */
    public String advice() {
        return "the file is " + description + ". " + advice;
    }
}
