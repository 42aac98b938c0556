package io.lightraft.cli.remote;

import io.lightraft.cli.command.ProgressLine;
import io.lightraft.load.source.Baseline;
import io.lightraft.load.source.CopyOptions;
import io.lightraft.load.source.DatabaseCopy;
import io.lightraft.load.source.Report;
import io.lightraft.load.source.Source;
import io.lightraft.server.format.CellText;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** The part of {@code import} that takes a JDBC URL: copies that database to a temporary SQLite file, and sends it. */
final class DatabaseImport {

    /** The options for files that apply to a database too. */
    private static final Set<String> SHARED_OPTIONS = Set.of("table", "text", "dry-run");

    @Option(names = "--driver", paramLabel = "JAR", description = "The source's JDBC driver.")
    private List<Path> driverJars = new ArrayList<>();

    @Option(names = "--source-user", paramLabel = "NAME", description = "The user in the source.")
    private @Nullable String user;

    @Option(names = "--source-password-file", paramLabel = "FILE", description = "Read that user's password from FILE.")
    private @Nullable Path passwordFile;

    @Option(names = "--schema", paramLabel = "NAME", description = "The schema to copy. Default: the current one.")
    private @Nullable String schema;

    @Option(
            names = "--approximate",
            paramLabel = "COLUMNS",
            split = ",",
            hideParamSyntax = true,
            description = "Store the nearest value, or NULL, for what SQLite can't store exactly: t.a,t.b.")
    private List<String> approximate = new ArrayList<>();

    @Option(
            names = "--large-objects",
            paramLabel = "COLUMNS",
            split = ",",
            hideParamSyntax = true,
            description = "These text columns hold ids of PostgreSQL's large objects; store their text: t.a,t.b.")
    private List<String> largeObjects = new ArrayList<>();

    @Option(names = "--zone", paramLabel = "ZONE", description = "The zone in the application's URL. Default: UTC.")
    private @Nullable ZoneId zone;

    @Option(
            names = "--baseline",
            paramLabel = "FOLDER",
            description = "Write the schema there, as a baseline migration.")
    private @Nullable Path baselineFolder;

    /**
     * Imports a database, and prints the report.
     *
     * @param options the options that the command shares with files
     */
    void run(Transfers node, String url, Map<String, String> options, PrintStream out, PrintStream errors)
            throws IOException {
        CopyOptions copyOptions = copyOptions(options);
        Source source = new Source(url, login(), driverJars);
        HttpQueries cluster = new HttpQueries(node, "/db/query");
        Path file = Files.createTempFile("lightraft-import-", ".db"); // only this user can read it
        file.toFile().deleteOnExit(); // in case the process is interrupted
        Closeable deletion = () -> Files.deleteIfExists(file);
        try (deletion) {
            DatabaseCopy.Result copy;
            try (ProgressLine progress = new ProgressLine(errors)) {
                copy = new DatabaseCopy(source, copyOptions, progress::show).writeTo(file, cluster);
            }
            Report report = copy.report();
            if (baselineFolder != null) {
                write(copy.baseline(), baselineFolder, errors);
            }
            if (options.containsKey("dry-run")) {
                print(report.lines(Map.of()), out);
                errors.println("note: this was a dry run. Nothing was imported.");
            } else {
                send(node, file, report, out, errors);
            }
        }
    }

    /** Keeps a file that differs, since it may have been edited or applied. */
    private static void write(Baseline baseline, Path folder, PrintStream errors) throws IOException {
        Path file = Files.createDirectories(folder).resolve(baseline.fileName());
        if (Files.exists(file) && !Files.readString(file).equals(baseline.sql())) {
            throw new IOException(file
                    + " exists, and has another schema. Remove it, or choose another folder. Nothing was imported");
        }
        Files.writeString(file, baseline.sql());
        errors.println("note: wrote the baseline migration " + file);
    }

    private CopyOptions copyOptions(Map<String, String> options) throws IOException {
        for (String name : options.keySet()) {
            if (!SHARED_OPTIONS.contains(name)) {
                throw new IOException("--" + name + " is an option for files, not for a JDBC URL");
            }
        }
        return new CopyOptions(
                schema,
                split(options.get("table")),
                split(options.get("text")),
                approximate,
                largeObjects,
                Objects.requireNonNullElse(zone, ZoneOffset.UTC));
    }

    private static List<String> split(@Nullable String names) {
        return names == null ? List.of() : List.of(names.split("\\s*,\\s*", -1));
    }

    private Properties login() throws IOException {
        Properties login = new Properties();
        if (user != null) {
            login.setProperty("user", user);
        }
        if (passwordFile != null) {
            login.setProperty("password", Files.readString(passwordFile).replaceFirst("\\R\\z", ""));
        }
        return login;
    }

    private static void send(Transfers node, Path file, Report report, PrintStream out, PrintStream errors)
            throws IOException {
        JsonNode result = ImportUpload.send(node, "/db/import?progress", file, errors);
        Map<String, Long> imported = new HashMap<>();
        for (JsonNode table : result.path("tables")) {
            imported.put(table.path("name").asString(), table.path("rows").asLong());
        }
        print(report.lines(imported), out);
        result.path("notes").forEach(note -> errors.println("note: " + note.asString()));
        if (!imported.entrySet().containsAll(report.sourceRows().entrySet())) {
            throw new IOException("the imported tables don't have as many rows as the source's. Don't use them");
        }
    }

    /** Whether any of these options was given. */
    boolean hasOptions() {
        boolean hasLogin = user != null || passwordFile != null;
        boolean namesColumns = !approximate.isEmpty() || !largeObjects.isEmpty();
        return hasLogin
                || namesColumns
                || !driverJars.isEmpty()
                || schema != null
                || zone != null
                || baselineFolder != null;
    }

    private static void print(List<String> lines, PrintStream out) {
        lines.stream().map(CellText::onOneLine).forEach(out::println);
    }
}
