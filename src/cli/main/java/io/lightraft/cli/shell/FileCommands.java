package io.lightraft.cli.shell;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.lightraft.backup.dump.BackupFile;
import io.lightraft.cli.remote.BackupDownload;
import io.lightraft.cli.remote.ImportCommand;
import io.lightraft.cli.remote.ImportReport;
import io.lightraft.cli.remote.Transfers;
import io.lightraft.common.PrivateFiles;
import io.lightraft.jdbc.hrana.NodeResponse;
import io.lightraft.load.imports.ImportOptions;
import io.lightraft.server.format.OutputMode;
import io.lightraft.server.shell.ShellOutput;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.schema.ClusterSchema;
import io.lightraft.sql.schema.SchemaObject;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.Writer;
import java.net.URLEncoder;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;

/** Runs the dot commands that move data between the cluster and the client's files. Failures are thrown. */
final class FileCommands {

    private static final String IMPORT_USAGE = "Usage: .import [--csv] [--skip N] FILE TABLE";

    private final ClusterConnection connection;
    private final RemoteBackend backend;
    private final ShellOutput out;
    private final PrintStream progress;

    FileCommands(ClusterConnection connection, RemoteBackend backend, ShellOutput out, PrintStream progress) {
        this.connection = connection;
        this.backend = backend;
        this.out = out;
        this.progress = progress;
    }

    static Path path(String name) throws IOException {
        if (name.startsWith("|")) {
            throw new IOException("pipes are not supported. Use a file, or pipe the output of lightraft sql.");
        }
        return name.startsWith("~/") ? home().resolve(name.substring(2)) : Path.of(name);
    }

    static Path home() {
        return Path.of(Objects.requireNonNullElse(System.getenv("HOME"), System.getProperty("user.home")));
    }

    /** Runs {@code .output} and {@code .once}. */
    void redirect(List<String> words, boolean once) throws IOException {
        List<String> names =
                words.stream().filter(word -> !word.matches("--?bom")).toList();
        boolean lacksFile = once && names.isEmpty();
        if (names.size() > 1 || lacksFile || names.stream().anyMatch(name -> name.startsWith("-"))) {
            throw new IOException(
                    "expected one file. Usage: " + (once ? ".once [--bom] FILE" : ".output [--bom] [FILE]"));
        }
        out.close(); // the new file may be the same one
        String name = names.isEmpty() ? "stdout" : names.get(0);
        if (name.equals("stdout")) {
            return;
        }
        Writer file = name.equals("off")
                ? Writer.nullWriter()
                : new BufferedWriter(new OutputStreamWriter(
                        Files.newOutputStream(PrivateFiles.ensure(path(name))), StandardCharsets.UTF_8));
        out.redirect(file, name, once ? ShellOutput.Lifetime.NEXT_RESULT : ShellOutput.Lifetime.UNTIL_CLOSED);
        boolean wantsByteOrderMark = names.size() < words.size();
        if (wantsByteOrderMark) {
            out.writeByteOrderMark();
        }
    }

    void backup(List<String> words) throws IOException {
        List<String> names = words.size() == 2 && words.get(0).equals("main") ? words.subList(1, 2) : words;
        if (names.size() != 1 || names.get(0).startsWith("-")) {
            throw new IOException("expected one file. Usage: .backup FILE");
        }
        Path file = path(names.get(0));
        try (Transfers node = node();
                NodeResponse response = node.download(BackupDownload.FILE.path())) {
            InputStream body = Transfers.body(response);
            BackupFile.write(file, target -> BackupDownload.FILE.copy(response, body, target));
        }
    }

    void dump(List<String> patterns) throws IOException {
        if (patterns.stream().anyMatch(pattern -> pattern.startsWith("--"))) {
            throw new IOException("options are not supported. Usage: .dump [PATTERN...]");
        }
        String tables = patterns.isEmpty()
                ? ""
                : "&tables=" + URLEncoder.encode(String.join(",", tablesLike(patterns)), StandardCharsets.UTF_8);
        // A file holds it until it is known to be whole, as the output may be piped into another database.
        try (FileChannel dump =
                FileChannel.open(Files.createTempFile("lightraft-dump-", ""), READ, WRITE, DELETE_ON_CLOSE)) {
            try (Transfers node = node();
                    NodeResponse response = node.download(BackupDownload.SQL.path() + tables)) {
                BackupDownload.SQL.copy(response, Transfers.body(response), Channels.newOutputStream(dump));
            }
            new InputStreamReader(Channels.newInputStream(dump.position(0)), StandardCharsets.UTF_8).transferTo(out);
        }
    }

    private Set<String> tablesLike(List<String> patterns) throws IOException {
        Set<String> tables = new TreeSet<>();
        for (String pattern : patterns) {
            List<SchemaObject> found = ClusterSchema.read(this::rows, schema -> schema.tablesAndViewsLike(pattern));
            if (found.isEmpty()) {
                throw new IOException("no such table: " + pattern);
            }
            found.forEach(table -> tables.add(table.name()));
        }
        if (tables.stream().anyMatch(table -> table.contains(","))) {
            throw new IOException("a table with a comma in its name can't be selected. Use .dump without a pattern.");
        }
        return tables;
    }

    /** Takes the options of {@code lightraft import}, and those of sqlite3. */
    void importFile(List<String> words) throws IOException {
        ImportCommand options = new ImportCommand();
        List<String> operands = parseImport(words, options);
        if (operands.size() != 2) {
            throw new IOException("expected a file and a table. " + IMPORT_USAGE);
        }
        if (options.hasDatabaseOptions()) {
            throw new IOException("options for a database, such as --schema, need lightraft import. " + IMPORT_USAGE);
        }
        Map<String, String> parameters = new HashMap<>(options.parameters());
        parameters.put("table", operands.get(1));
        parameters.putIfAbsent("header", "match");
        String delimiter = delimiter(words, parameters.containsKey("format"));
        if (delimiter != null) {
            parameters.putIfAbsent("delimiter", delimiter);
        }
        addSessionSettings(parameters);
        out.flush();
        try (Transfers node = node()) {
            printImport(ImportCommand.send(node, path(operands.get(0)), parameters, progress));
        }
    }

    /** Sets the options, and returns the other words. */
    private static List<String> parseImport(List<String> words, ImportCommand options) throws IOException {
        String[] arguments = words.stream()
                .filter(word -> !word.equals("-v"))
                .map(word -> word.replaceFirst("^--?csv$", "--format=csv"))
                .map(word -> word.replaceFirst("^-skip$", "--skip"))
                .toArray(String[]::new);
        try {
            return new CommandLine(options)
                    .setExpandAtFiles(false)
                    .setOverwrittenOptionsAllowed(true)
                    .parseArgs(arguments)
                    .matchedPositionalValue(0, List.of());
        } catch (CommandLine.ParameterException e) {
            throw new IOException(e.getMessage() + ". " + IMPORT_USAGE, e);
        }
    }

    /** An import runs outside the session, but has to follow its PRAGMAs. */
    private void addSessionSettings(Map<String, String> parameters) throws IOException {
        if (isOn(Setting.QUERY_ONLY) && !parameters.containsKey("dry-run")) {
            throw new IOException("attempt to write a readonly database: PRAGMA query_only is on");
        }
        for (Setting setting : ImportOptions.SESSION_SETTINGS) {
            parameters.put(setting.pragma(), String.valueOf(isOn(setting)));
        }
    }

    private void printImport(JsonNode reply) throws IOException {
        ImportReport report = new ImportReport(reply);
        for (String note : report.notes()) {
            out.notice(note + "\n");
        }
        if (report.isDryRun()) {
            out.write(String.join("\n", report.lines()) + "\n");
            return;
        }
        for (JsonNode table : reply.path("tables")) {
            long rows = table.path("rows").asLong();
            out.confirm(rows + (rows == 1 ? " row" : " rows") + " imported into "
                    + table.path("name").asString() + "\n");
        }
    }

    /** As in sqlite3, --csv, the mode and .separator describe the file. Returns null if it is to be detected. */
    private @Nullable String delimiter(List<String> words, boolean namesFormat) {
        if (words.stream().anyMatch(word -> word.matches("--?csv"))) {
            return ",";
        }
        OutputMode mode = out.format().mode();
        boolean isChosen = out.format().hasOwnSeparator() || mode == OutputMode.CSV || mode == OutputMode.TSV;
        return isChosen && !namesFormat ? out.format().separator() : null;
    }

    private boolean isOn(Setting setting) throws IOException {
        return rows("PRAGMA " + setting.pragma()).stream()
                .anyMatch(row -> String.valueOf(row.get(0)).equals("1"));
    }

    private List<List<@Nullable Object>> rows(String sql, Object... parameters) throws IOException {
        List<List<@Nullable Object>> found = new ArrayList<>();
        List<String> errors = new ArrayList<>();
        backend.query(new Statement(sql, List.of(parameters), Map.of()), new ResultSink() {
            @Override
            public void row(@Nullable Object[] values) {
                found.add(Arrays.asList(values.clone()));
            }

            @Override
            public void failed(int code, String message) {
                errors.add(message);
            }
        });
        if (!errors.isEmpty()) {
            throw new IOException(errors.get(0));
        }
        return found;
    }

    private Transfers node() throws IOException {
        backend.leaveUnreachableNode();
        return connection.node().transfers(connection::newCall);
    }
}
