package io.lightraft.load;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The kinds of file that people give to {@code load} and {@code import}, and what to do with each. */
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
            "\\A(?![^\r\n]*\\);[\r\n]|\\s*([-/.#;]|(SELECT|WITH|VALUES|INSERT|REPLACE|UPDATE|DELETE|CREATE|DROP|ALTER|PRAGMA|BEGIN|EXPLAIN"
                    + "|ANALYZE|VACUUM|ATTACH|SAVEPOINT|REINDEX|COMMIT|ROLLBACK)[ \r\n(;]))"
                    + "(\\w++((,\\w++)++\\s*+\\z|[\r\n]++[^;]++\\z)|"
                    + "([^\r\n]*+[\r\n]++){0,5}?[^\r\n]*?(?<d>[,\t|]|;(?=[^\r\n]))[^\r\n]*+[\r\n]++[^\r\n]*?\\k<d>)",
            "Run: lightraft import FILE"),
    UNKNOWN("", "", "");

    private static final int SAMPLE_BYTES = 8 << 10;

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
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(SAMPLE_BYTES);
        }
        String raw = new String(bytes, StandardCharsets.ISO_8859_1);
        String text = raw.startsWith("\u00FF\u00FE") || raw.startsWith("\u00FE\u00FF")
                ? new String(bytes, StandardCharsets.UTF_16)
                : raw.replaceFirst("\\A\u00EF\u00BB\u00BF", "");
        // A value in a table may quote a dump.
        boolean isCsv =
                CSV.start.matcher(text).find() && !text.matches("(?is)\\s*(SET|COPY|LOCK|USE|START|PGDMP)\\b.*");
        boolean isTable = isCsv || JSON.start.matcher(text).find();
        return Stream.of(values())
                .filter(format -> !(isTable && (format == POSTGRESQL || format == MYSQL)))
                .filter(format -> format.start.matcher(text).find())
                .findFirst()
                .orElse(UNKNOWN);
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
