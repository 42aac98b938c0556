package io.lightraft.cli.remote;

import io.lightraft.backup.dump.DatabaseSnapshot;
import io.lightraft.cli.command.StandardStreams;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** The command {@code import [URL] FILE}: creates or fills a table from a file. */
@Command(
        name = "import",
        description = {
            "Create or fill a table from CSV, TSV, JSON or NDJSON, or add the tables of a SQLite file.",
            "All rows are imported, or none. FILE may be compressed with gzip; - is standard input.",
            "In place of FILE, a JDBC URL copies a PostgreSQL, MySQL, MariaDB or H2 database: see --driver."
        })
public final class ImportCommand extends FileCommand {

    private static final String STANDARD_INPUT = "-";
    private static final String DRY_RUN = "dry-run";

    private final Map<String, String> parameters = new LinkedHashMap<>();

    /** Every {@code --table}. A database takes them all, a file only the last. */
    private final List<String> tables = new ArrayList<>();

    @Mixin
    private DatabaseImport database = new DatabaseImport();

    @Option(
            names = "--table",
            paramLabel = "NAME",
            description = "The table. Default: the name of the file. From a database: a,b. Default: all.")
    void table(String name) {
        parameters.put("table", name);
        tables.add(name);
    }

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "The file's format: csv, tsv, json, ndjson or sqlite.")
    void format(String format) {
        parameters.put("format", format);
    }

    @Option(
            names = "--encoding",
            paramLabel = "NAME",
            description = "The encoding of a file that is not UTF-8, such as windows-1252 or shift_jis.")
    void encoding(String name) {
        parameters.put("encoding", name);
    }

    @Option(names = "--delimiter", paramLabel = "CHAR", description = "The character between fields, or tab.")
    void delimiter(String character) {
        parameters.put("delimiter", character);
    }

    @Option(
            names = "--quote",
            paramLabel = "CHAR",
            description = "The quote character; none; or loose if quotes within quoted fields are not doubled.")
    void quote(String character) {
        parameters.put("quote", character);
    }

    @Option(names = "--skip", paramLabel = "LINES", description = "Skip this many lines at the start.")
    void skip(String lines) {
        parameters.put("skip", lines);
    }

    @Option(names = "--skip-last", paramLabel = "LINES", description = "Skip this many lines at the end.")
    void skipLast(String lines) {
        parameters.put("skip-last", lines);
    }

    @Option(names = "--ragged", arity = "0", description = "Allow rows with fewer or more fields than the header.")
    void ragged(boolean given) {
        parameters.put("ragged", String.valueOf(given));
    }

    @Option(
            names = "--exact",
            arity = "0",
            description = "The file was exported with --exact: take each value as it is.")
    void exact(boolean given) {
        parameters.put("exact", String.valueOf(given));
    }

    @Option(
            names = "--dry-run",
            arity = "0",
            description = "Show the decisions and the first rows, and change nothing.")
    void dryRun(boolean given) {
        if (given) {
            parameters.put(DRY_RUN, "true");
        }
    }

    @Option(names = "--header", arity = "0", description = "The first row names the columns.")
    void header(boolean given) {
        parameters.put("header", String.valueOf(given));
    }

    @Option(names = "--no-header", arity = "0", description = "The first row is data.")
    void noHeader(boolean given) {
        header(!given);
    }

    @Option(
            names = "--decimal",
            paramLabel = "MARK",
            description = "The decimal mark: point for 1,234.5, or comma for 1.234,5.")
    void decimal(String mark) {
        parameters.put("decimal", mark);
    }

    @Option(names = "--null", paramLabel = "TEXT", description = "The text that means NULL. Default: an empty field.")
    void nullText(String text) {
        parameters.put("null", text);
    }

    @Option(names = "--text", paramLabel = "COLUMNS", description = "Keep these columns as text: a,b or '*'.")
    void text(String columns) {
        parameters.merge("text", columns, (before, more) -> before + "," + more);
    }

    @Option(
            names = "--key",
            paramLabel = "KEY",
            description =
                    "The JSON key that holds the array of rows, such as result.records; users.* for a row per key.")
    void key(String key) {
        parameters.put("key", key);
    }

    @Option(names = "--ignore-unknown", arity = "0", description = "Leave out columns that the table lacks.")
    void ignoreUnknown(boolean given) {
        if (given) {
            parameters.put("ignore-unknown", "");
        }
    }

    /** Returns the options as parameters of {@code /db/import}. */
    public Map<String, String> parameters() {
        return Collections.unmodifiableMap(parameters);
    }

    /** Whether an option was given that only a JDBC URL takes. */
    public boolean hasDatabaseOptions() {
        return database.hasOptions();
    }

    @Override
    void run(Transfers node, String argument) throws IOException {
        if (argument.startsWith("jdbc:")) {
            Map<String, String> options = new LinkedHashMap<>(parameters);
            options.replace("table", String.join(",", tables));
            database.run(node, argument, options, out, errors);
        } else if (hasDatabaseOptions()) {
            throw usageError("Expected a URL that begins with jdbc:, because the options are for a database.");
        } else {
            super.run(node, argument);
        }
    }

    @Override
    void run(Transfers node, Path file) throws IOException {
        JsonNode result = send(node, file, parameters(), errors);
        ImportReport report = new ImportReport(result);
        report.lines().forEach(out::println);
        report.notes().forEach(errors::println);
    }

    /**
     * Imports a file, or standard input for {@code -}.
     *
     * @param options the parameters of {@code /db/import}
     * @return the node's answer, with {@code tables} and {@code notes}
     * @throws IOException with a message for the user
     */
    public static JsonNode send(Transfers node, Path file, Map<String, String> options, PrintStream progress)
            throws IOException {
        StringBuilder url = new StringBuilder("/db/import?progress");
        options.forEach((name, value) -> url.append(parameter(name, value)));
        if (file.toString().equals(STANDARD_INPUT)) {
            return ImportUpload.send(node, url.toString(), StandardStreams.input(), Transfers.UNKNOWN_LENGTH, progress);
        } else if (Files.isDirectory(file)) {
            throw new IOException(file + " is a directory");
        } else if (!Files.isRegularFile(file)) {
            // A pipe's name says nothing.
            return ImportUpload.send(
                    node, url.toString(), Files.newInputStream(file), Transfers.UNKNOWN_LENGTH, progress);
        }
        url.append(parameter("name", String.valueOf(file.getFileName())));
        try (DatabaseSnapshot snapshot = DatabaseSnapshot.isDatabase(file) ? DatabaseSnapshot.take(file) : null) {
            Path content = snapshot == null ? file : snapshot.file();
            return ImportUpload.send(node, url.toString(), content, progress);
        }
    }

    private static String parameter(String name, String value) {
        return "&" + name + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8);
    }
}
