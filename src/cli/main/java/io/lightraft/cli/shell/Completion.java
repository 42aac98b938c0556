package io.lightraft.cli.shell;

import io.lightraft.cli.remote.NodeClient;
import io.lightraft.server.format.OutputMode;
import io.lightraft.sql.schema.ClusterSchema;
import io.lightraft.sql.schema.SchemaObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jline.reader.Candidate;
import org.jline.reader.Completer;
import org.jline.reader.LineReader;
import org.jline.reader.ParsedLine;
import org.jspecify.annotations.Nullable;

/** Completes keywords, tables and columns in SQL; commands, modes and files in dot commands. */
final class Completion implements Completer {

    private static final List<String> KEYWORDS = List.of("""
            ABORT ADD AFTER ALL ALTER ANALYZE AND AS ASC AUTOINCREMENT BEFORE BEGIN BETWEEN BLOB BY CASCADE CASE CAST CHECK
            COLLATE COLUMN COMMIT CONCURRENT CONFLICT CONSTRAINT CREATE CROSS CURRENT_DATE CURRENT_TIME CURRENT_TIMESTAMP
            DEFAULT DEFERRED DELETE DESC DISTINCT DO DROP EACH ELSE END ESCAPE EXCEPT EXISTS EXPLAIN FILTER FOR FOREIGN FROM
            FULL GENERATED GLOB GROUP HAVING IF IGNORE IMMEDIATE IN INDEX INNER INSERT INSTEAD INTEGER INTERSECT INTO IS JOIN
            KEY LEFT LIKE LIMIT MATCH NATURAL NOT NOTHING NULL OFFSET ON OR ORDER OUTER OVER PARTITION PLAN PRAGMA PRIMARY
            QUERY REAL RECURSIVE REFERENCES REGEXP REINDEX RELEASE RENAME REPLACE RESTRICT RETURNING RIGHT ROLLBACK ROW
            SAVEPOINT SELECT SET STRICT TABLE TEMP TEXT THEN TO TRANSACTION TRIGGER UNION UNIQUE UPDATE USING VACUUM VALUES
            VIEW VIRTUAL WHEN WHERE WINDOW WITH WITHOUT
            """.split("\\s+"));

    private static final Pattern BEFORE_TABLE = Pattern.compile("(?i)\\b(FROM|JOIN|INTO|UPDATE)\\s+\\z");
    private static final Pattern QUALIFIER = Pattern.compile("(\\w*)\"?\\.\\z");
    private static final Pattern TAKES_FILE =
            Pattern.compile("\\.(backup|import|once|output|read)(\\s+(-\\S+|\\d+))*\\s+");

    private final ClusterConnection connection;
    private final List<String> commands;
    /** The columns of each table; null until they are needed. */
    private @Nullable Map<String, List<String>> schema;

    Completion(ClusterConnection connection, List<String> commands) {
        this.connection = connection;
        this.commands = commands;
    }

    void forgetSchema() {
        schema = null;
    }

    @Override
    public void complete(LineReader reader, ParsedLine line, List<Candidate> candidates) {
        InputParser.Word word = (InputParser.Word) line;
        Stream<String> names = word.isInCommand() ? inCommand(word) : inSql(word);
        names.filter(name ->
                        name.regionMatches(true, 0, word.word(), 0, word.word().length()))
                .filter(name -> name.chars().noneMatch(Character::isISOControl))
                .distinct()
                .forEach(
                        name -> candidates.add(new Candidate(name, name, null, null, null, null, !name.endsWith("/"))));
    }

    private Stream<String> inCommand(InputParser.Word word) {
        String before = word.before().stripLeading();
        if (before.isEmpty()) {
            return commands.stream();
        } else if (before.startsWith(".mode")) {
            return Stream.of(OutputMode.values()).map(OutputMode::toString);
        }
        return TAKES_FILE.matcher(before).matches() ? files(word.word()) : schema().keySet().stream();
    }

    private static Stream<String> files(String typed) {
        String folder = typed.substring(0, typed.lastIndexOf('/') + 1);
        try (Stream<Path> files = Files.list(FileCommands.path(folder))) {
            return files
                    .map(file -> folder + file.getFileName() + (Files.isDirectory(file) ? "/" : ""))
                    .toList()
                    .stream();
        } catch (IOException | InvalidPathException e) {
            return Stream.of();
        }
    }

    private Stream<String> inSql(InputParser.Word word) {
        Map<String, List<String>> tables = schema();
        if (BEFORE_TABLE.matcher(word.before()).find()) {
            return tables.keySet().stream();
        }
        Matcher qualifier = QUALIFIER.matcher(word.before());
        boolean qualified = qualifier.find();
        if (qualified && tables.containsKey(qualifier.group(1))) {
            return tables.getOrDefault(qualifier.group(1), List.of()).stream();
        }
        Stream<String> columns = columnsFor(word.line(), tables);
        if (qualified) {
            return columns;
        }
        Stream<String> keywords = keywordsInCaseOf(word.word());
        return word.before().isBlank()
                ? keywords
                : Stream.of(keywords, tables.keySet().stream(), columns).flatMap(all -> all);
    }

    /** Returns the columns of the tables that the statement names, or of all if it names none yet. */
    private static Stream<String> columnsFor(String sql, Map<String, List<String>> tables) {
        Map<String, List<String>> named = new HashMap<>(tables);
        named.keySet().removeIf(table -> !mentions(sql, table));
        return (named.isEmpty() ? tables : named).values().stream().flatMap(List::stream);
    }

    private static boolean mentions(String sql, String table) {
        Pattern wholeWord = Pattern.compile("(?i)(?<!\\w)" + Pattern.quote(table) + "(?!\\w)");
        return wholeWord.matcher(sql).find();
    }

    private static Stream<String> keywordsInCaseOf(String typed) {
        boolean lowerCase = !typed.isEmpty() && Character.isLowerCase(typed.charAt(0));
        return KEYWORDS.stream().map(keyword -> lowerCase ? keyword.toLowerCase(Locale.ROOT) : keyword);
    }

    private Map<String, List<String>> schema() {
        if (schema == null) {
            schema = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
            // Views are read separately, because one whose table is gone makes the whole query fail.
            schema.putAll(columnNames(SchemaObject.Type.TABLE));
            schema.putAll(columnNames(SchemaObject.Type.VIEW));
        }
        return schema;
    }

    private Map<String, List<String>> columnNames(SchemaObject.Type type) {
        try {
            return ClusterSchema.read((sql, noParameters) -> queryLocally(sql), reader -> reader.columnNames(type));
        } catch (IOException e) {
            return Map.of(); // a broken view, or a lost node. The other names and the keywords are still completed
        }
    }

    /** Reads the node's own data, outside the session: a key press must neither wait for a quorum nor end a transaction. */
    private List<List<@Nullable Object>> queryLocally(String sql) throws IOException {
        List<List<@Nullable Object>> rows = new ArrayList<>();
        for (Object row : ClusterConnection.queryLocally(connection.node(), sql, NodeClient.brief())) {
            rows.add(new ArrayList<>((List<?>) row));
        }
        return rows;
    }
}
