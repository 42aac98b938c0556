package io.lightraft.sql.text;

import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.text.SqlText.Kind;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Decides what each pragma does in a cluster. Pragmas that change the meaning of statements are in {@link Setting}.
 * Those that would only tune a connection are accepted, as libraries send them on every connection, but report the real
 * value. Unknown ones do nothing, as in SQLite. A pragma that sets something never goes to SQLite unchanged, because
 * preparing it would already set it.
 */
final class Pragmas {

    /**
     * Pragmas that read only the schema and the data, so all nodes answer alike. An argument only picks the subject.
     */
    private static final Set<String> OF_THE_DATA = words("""
            table_info table_xinfo index_list index_info index_xinfo foreign_key_list
            foreign_key_check""");

    /** Pragmas that report on this node's file or SQLite build. An argument only picks the subject. */
    private static final Set<String> OF_THE_NODE = words("""
            table_list database_list collation_list function_list module_list pragma_list
            compile_options integrity_check quick_check""");

    /** Pragmas that return the current value even when they are given a new one. */
    private static final Set<String> ANSWERING_WHEN_SET = words("""
            analysis_limit busy_timeout freelist_count hard_heap_limit journal_mode
            journal_size_limit locking_mode max_page_count mmap_size page_count secure_delete
            soft_heap_limit threads wal_autocheckpoint""");

    /** Pragmas that return a value without an argument, and nothing with one. */
    private static final Set<String> SILENT_WHEN_SET = words("""
            auto_vacuum automatic_index cache_size cache_spill cell_size_check checkpoint_fullfsync
            count_changes default_cache_size empty_result_callbacks encoding full_column_names
            fullfsync page_size read_uncommitted schema_version short_column_names synchronous
            temp_store temp_store_directory trusted_schema""");

    /**
     * Pragmas that do nothing but return a fixed answer. Nodes make their own checkpoints.
     */
    private static final Map<String, String> WITHOUT_EFFECT = Map.of(
            "optimize", "SELECT NULL AS optimize WHERE false",
            "wal_checkpoint", "SELECT 0 AS busy, 0 AS log, 0 AS checkpointed");

    /**
     * The query that replaces PRAGMA data_version. SQLite's own value is per connection, and each statement may get a
     * different connection.
     */
    private static final String DATA_VERSION =
            "SELECT last_sql_index AS data_version FROM main." + SqlText.RESERVED_PREFIX + "_state";

    /** The query that replaces PRAGMA rules_version, by which the driver learns what all nodes can do. */
    private static final String RULES_VERSION =
            "SELECT format_version AS rules_version FROM main." + SqlText.RESERVED_PREFIX + "_state";

    /** The query that replaces PRAGMA index_builds. The definition of an unfinished index has its progress. */
    private static final String INDEX_BUILDS = """
            SELECT name, tbl_name AS "table", CAST(progress AS INTEGER) AS "rows",
              CAST(substr(progress, instr(progress, ',') + 1) AS INTEGER) AS percent
            FROM (SELECT name, tbl_name, substr(sql, instr(sql, '%1$s') + length('%1$s')) AS progress
              FROM main.sqlite_schema WHERE type = 'index' AND instr(sql, '%1$s') AND name NOT GLOB '%2$s*')
            ORDER BY name""".formatted(SchemaText.UNFINISHED, SqlText.RESERVED_PREFIX);

    private static final Set<String> IN_THE_FILE = Set.of("user_version", "application_id");
    private static final Set<String> ON = Set.of("on", "yes", "true");

    /** The forms that may follow a pragma's name, with {@code n} for a word and {@code 1} for a number. */
    private static final Pattern ARGUMENT = Pattern.compile("(==?([+-]?1|n)|\\(([+-]?1|n)\\))?");

    /** More than any valid pragma has. */
    private static final int MAX_TOKENS = 32;

    /** A pragma name that SQLite doesn't know, so that it only checks the syntax. */
    private static final String UNKNOWN = "no_such_pragma";

    private Pragmas() {}

    /**
     * @param sql a statement that begins with PRAGMA
     */
    static SqlText parse(String sql) {
        List<Token> tokens = SqlLexer.tokens(sql).stream()
                .filter(token -> token.kind() != Token.Kind.SEMICOLON)
                .limit(MAX_TOKENS)
                .toList();
        boolean qualified = tokens.size() > 3 && tokens.get(2).isOther('.');
        String schema = qualified ? lower(tokens.get(1)) : "main";
        int at = qualified ? 3 : 1;
        if (tokens.size() <= at) {
            return SqlText.of(sql, Kind.READ); // lets SQLite report the syntax error
        }
        String name = lower(tokens.get(at));
        List<Token> argument = tokens.subList(at + 1, tokens.size());
        if (!ARGUMENT.matcher(form(argument)).matches()) {
            Token given = tokens.get(at);
            return SqlText.of(sql.substring(0, given.start()) + UNKNOWN + sql.substring(given.end()), Kind.READ);
        }
        boolean sets = !argument.isEmpty();
        if (!schema.equals("main") && !schema.equals("temp")) {
            return SqlText.of(sql, Kind.READ); // lets SQLite report "unknown database"
        }
        FeedPragma ofFeed = FeedPragma.named(name);
        if (ofFeed != null) {
            return ofFeed.parse(sql, sets ? value(argument).text() : null);
        }
        Setting setting = Setting.of(name);
        if (setting != null) {
            return sets
                    ? SqlText.setting(setting, isOn(argument))
                    : SqlText.of("PRAGMA " + setting.pragma(), Kind.READ);
        }
        if (isOfTheData(name) || !sets && IN_THE_FILE.contains(name)) {
            return SqlText.of(sql, Kind.READ);
        }
        if (name.equals("table_list") && !sets) {
            String ofSchema = qualified ? " WHERE schema = '" + schema + "'" : "";
            return SqlText.of(VisibleSchema.rewrite("SELECT * FROM pragma_table_list" + ofSchema), Kind.LOCAL_READ);
        }
        if (OF_THE_NODE.contains(name)) {
            return SqlText.of(sql, Kind.LOCAL_READ);
        }
        if (IN_THE_FILE.contains(name)) {
            return SqlText.of(sql, Kind.WRITE);
        }
        if (name.equals("schema_version") && sets) {
            return SqlText.refused(
                    sql, "PRAGMA schema_version can't be set: SQLite maintains it on each node; remove the statement");
        }
        if (name.equals("incremental_vacuum")) {
            return SqlText.refused(
                    sql,
                    "PRAGMA incremental_vacuum is not supported. Free pages are reused by later writes; to shrink a"
                            + " server's file, call POST /admin/vacuum on it");
        }
        if (name.equals("optimize") && (!sets || asksForAnalysis(argument))) {
            return SqlText.of(SqlText.OPTIMIZE, Kind.READ);
        }
        String answer = WITHOUT_EFFECT.get(name);
        if (answer != null) {
            return SqlText.of(answer, Kind.READ);
        }
        if (name.equals("changes")) {
            return SqlText.of(sql, Kind.CHANGES);
        }
        if (name.equals("rules_version")) {
            return SqlText.of(RULES_VERSION, Kind.READ);
        }
        if (name.equals("index_builds")) {
            return SqlText.of(INDEX_BUILDS, Kind.READ);
        }
        if (name.equals("data_version")) {
            return SqlText.of(DATA_VERSION, Kind.LOCAL_READ);
        }
        if (ANSWERING_WHEN_SET.contains(name) || !sets && SILENT_WHEN_SET.contains(name)) {
            return SqlText.of("PRAGMA " + name, Kind.LOCAL_READ);
        }
        return SqlText.of(sql, Kind.NOTHING);
    }

    /** Whether the mask of PRAGMA optimize has the bit for ANALYZE, and not the one for a dry run. */
    private static boolean asksForAnalysis(List<Token> argument) {
        try {
            return (Long.decode(argument.stream()
                                    .map(Token::text)
                                    .collect(Collectors.joining())
                                    .replaceAll("[=()]", ""))
                            & 3)
                    == 2;
        } catch (NumberFormatException e) {
            return false; // SQLite reads it as 0
        }
    }

    /** Whether a text is one of the queries on Lightraft's own tables that stand for a pragma. */
    static boolean isOwnQuery(String sql) {
        return sql.equals(DATA_VERSION) || sql.equals(RULES_VERSION) || sql.equals(FeedPragma.WATCHED);
    }

    /** Whether the pragma gives the same answer on every node. */
    static boolean isOfTheData(String name) {
        return OF_THE_DATA.contains(name.toLowerCase(Locale.ROOT));
    }

    private static Set<String> words(String text) {
        return Set.of(text.split("\\s"));
    }

    private static String form(List<Token> argument) {
        StringBuilder form = new StringBuilder();
        for (Token token : argument) {
            char first = token.source().charAt(token.start());
            form.append(
                    token.isName() || token.kind() == Token.Kind.STRING
                            ? "n"
                            : first >= '0' && first <= '9' ? "1" : token.text());
        }
        return form.toString();
    }

    /** Reads a boolean as SQLite does: true is a number of at least 1, or "on", "yes" or "true". */
    private static boolean isOn(List<Token> argument) {
        String text = lower(value(argument));
        return ON.contains(text)
                || text.matches("(0*[1-9]|0x0*[1-9a-f]).*") && argument.stream().noneMatch(token -> token.isOther('-'));
    }

    private static Token value(List<Token> argument) {
        return argument.get(argument.size() - (argument.get(0).isOther('(') ? 2 : 1));
    }

    private static String lower(Token token) {
        return token.text().toLowerCase(Locale.ROOT);
    }
}
