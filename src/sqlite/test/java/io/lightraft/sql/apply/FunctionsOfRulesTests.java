package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.command.Rules;
import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.text.SqlText;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Pins the functions and collations that a write can use beyond SQLite's own. If a released version of the rules got a new
 * one, a write would succeed on the upgraded nodes and fail on the others.
 */
class FunctionsOfRulesTests {

    /** What each version adds, as name/number of arguments. Only the newest version's line may change. */
    private static final Map<Integer, String> ADDED =
            Map.of(4, """
            vector/1 vector16/1 vector1bit/1 vector32/1 vector64/1 vector8/1 vector_distance_cos/2 vector_distance_l2/2
            vector_extract/1 vectorb16/1""", 5, """
            collation:UNICODE_NOCASE regexp/2 regexp_replace/3 regexp_substr/2 sha256/1 unicode_lower/1 unicode_upper/1
            uuid4/0 uuid7/0""", 11, "session_offset/0 session_offset/1 session_offset_of_local/1");

    private static final String LIST = "SELECT name || '/' || narg FROM pragma_function_list"
            + " UNION SELECT 'collation:' || name FROM pragma_collation_list";

    @TempDir
    Path directory;

    static IntStream versions() {
        return IntStream.rangeClosed(1, Rules.NEWEST.version());
    }

    @ParameterizedTest
    @MethodSource("versions")
    void writesHaveTheFunctionsOfTheirVersionOfTheRules(int version) throws SQLException {
        Set<String> pinned = new TreeSet<>();
        ADDED.forEach((since, names) -> {
            if (since <= version) {
                pinned.addAll(Arrays.asList(names.trim().split("\\s+")));
            }
        });

        assertThat(addedUnder(version))
                .as("define a new function only if a method of Rules says so; see docs/contributing.md")
                .isEqualTo(pinned);
    }

    private Set<String> addedUnder(int version) throws SQLException {
        Path file = directory.resolve("node");
        SqliteStateMachine.open(file, Log.ROOMY).close();
        try (Connection plain = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement edit = plain.createStatement()) {
            edit.execute("UPDATE _lightraft_state SET format_version = " + version);
            try (SqliteStateMachine node = SqliteStateMachine.open(file, Log.ROOMY)) {
                Set<String> added = namesOn(node.database().writer().connection());
                added.removeAll(namesOn(plain));
                added.removeIf(name -> name.startsWith(SqlText.RESERVED_PREFIX)); // no statement may name these
                return added;
            }
        }
    }

    private static Set<String> namesOn(Connection connection) throws SQLException {
        return new TreeSet<>(Queries.list(connection, LIST, row -> row.getString(1)));
    }
}
