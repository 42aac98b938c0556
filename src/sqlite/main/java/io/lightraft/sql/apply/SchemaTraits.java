package io.lightraft.sql.apply;

import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.guard.FullTextCalls;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What in a writer's schema makes a write do more than its text shows. Each fact is read when it is first needed, and
 * the object is replaced when the schema changes, or a change is undone.
 */
final class SchemaTraits {

    private static final String DEFINITIONS = """
            SELECT type = 'trigger', type = 'table' AND rootpage = 0, sql
            FROM (SELECT * FROM main.sqlite_schema UNION ALL SELECT * FROM temp.sqlite_schema)
            WHERE name NOT GLOB '_lightraft_*' AND sql IS NOT NULL
              AND name NOT IN ('sqlite_sequence', 'sqlite_stat1', 'sqlite_stat4')""";

    /** These read the session's counts, or can make a statement start again with a long pattern. */
    private static final List<String> FUNCTIONS = List.of("changes", "last_insert_rowid", "like", "glob");

    /** SQLite's own tables and pragmas. They may run SQL, or hide rows from the update hook. */
    private static final List<String> PREFIXES = List.of("sqlite_", "pragma_");

    private record Definition(boolean isTrigger, boolean isVirtual, String sql) {}

    private record Summary(boolean isPlain, boolean hasTriggers, boolean mayCallChanges) {}

    /** The tables that are named like shadow tables, but are known not to be. */
    final Set<String> ordinaryTables = new HashSet<>();

    private final WriteConnection writer;
    private @Nullable Summary summary;
    private @Nullable FullTextCalls fullTextCalls;

    SchemaTraits(WriteConnection writer) {
        this.writer = writer;
    }

    /**
     * Whether a write whose text {@linkplain #isPlain(String) is plain} can't see the session's counts, no virtual
     * table takes part in it, and the update hook tells which rowid it inserted last.
     */
    boolean keepsPlain(SqlHead head) throws SQLException {
        boolean triggersMayInsert = summary().hasTriggers && head.inserts();
        return summary().isPlain && !triggersMayInsert;
    }

    boolean mayCallChanges() throws SQLException {
        return summary().mayCallChanges;
    }

    /** Whether running a statement may call a function of full-text search. */
    boolean mayCallFullText(String sql, SqlHead head) throws SQLException {
        if (head.changesSchema() && !head.countsRows() && !head.word().equals("TABLE")) {
            return false; // views and triggers don't run when they are defined
        }
        if (fullTextCalls == null) {
            fullTextCalls = new FullTextCalls(writer);
        }
        return fullTextCalls.mayBeIn(sql);
    }

    private Summary summary() throws SQLException {
        if (summary == null) {
            List<Definition> all = Queries.list(
                    writer.connection(),
                    DEFINITIONS,
                    row -> new Definition(row.getBoolean(1), row.getBoolean(2), row.getString(3)));
            summary = new Summary(
                    all.stream().allMatch(definition -> !definition.isVirtual && isPlain(definition.sql)),
                    all.stream().anyMatch(Definition::isTrigger),
                    all.stream().anyMatch(definition -> AsciiCase.contains(definition.sql, "changes")));
        }
        return summary;
    }

    /** Whether a text names none of {@link #FUNCTIONS}, and nothing that begins with one of {@link #PREFIXES}. */
    static boolean isPlain(String sql) {
        SqlLexer lexer = new SqlLexer(sql);
        for (Token token = lexer.next(); token != null; token = lexer.next()) {
            if ((token.isName() || token.kind() == Token.Kind.STRING) && isSpecial(token.text())) {
                return false;
            }
        }
        return true;
    }

    private static boolean isSpecial(String name) {
        for (String function : FUNCTIONS) {
            if (name.equalsIgnoreCase(function)) {
                return true;
            }
        }
        for (String prefix : PREFIXES) {
            if (name.regionMatches(true, 0, prefix, 0, prefix.length())) {
                return true;
            }
        }
        return false;
    }
}
