package io.lightraft.jdbc;

import static net.bytebuddy.matcher.ElementMatchers.isConstructor;
import static net.bytebuddy.matcher.ElementMatchers.named;
import static net.bytebuddy.matcher.ElementMatchers.takesArguments;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.asm.AsmVisitorWrapper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts how often the driver parses a statement, resolves its names, and prints it. */
public class OnePassTests {

    private static final String SYNTAX = "io.lightraft.jdbc.syntax.";

    /** What the counting driver has made. Keeping the trees here keeps them in its cache, whose references are weak. */
    public static final List<Object> MADE = new ArrayList<>();

    private static final Map<String, AsmVisitorWrapper> COUNTERS = Map.of(
            SYNTAX + "SyntaxTree", Advice.to(NoteResult.class).on(named("parse").and(takesArguments(3))),
            SYNTAX + "Names", Advice.to(NoteObject.class).on(isConstructor().and(takesArguments(4))),
            SYNTAX + "Rewriter", Advice.to(NoteObject.class).on(isConstructor()));

    private static final String REPORT =
            "SELECT d.name, sum(e.pay) / count(*) FROM employee e JOIN department d ON d.id = e.department"
                    + " WHERE e.hired >= ? AND e.seen < CAST('2026-03-01' AS timestamp) GROUP BY d.name ORDER BY 2";

    private record Work(long parses, long bindings, long printings) {}

    private final OneNode node = OneNode.shared();
    private final CountingDriver classes = new CountingDriver();

    @AfterEach
    void close() throws Exception {
        classes.close();
        node.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"types=declared", "compatibility=postgresql-15"})
    void aStatementIsParsedBoundAndPrintedOnce(String option) throws Exception {
        try (Connection connection = connect(option)) {
            for (String sql : List.of(
                    REPORT,
                    "SELECT * FROM department JOIN employee USING (id) JOIN (SELECT 1 AS pay) AS p USING (pay) WHERE hired > ?",
                    "SELECT id FROM employee WHERE EXISTS (SELECT 1 AS hired FROM department WHERE hired > ?)",
                    "UPDATE employee SET pay = pay * 1.1, seen = hired WHERE hired > ?",
                    "INSERT INTO employee(hired, pay) SELECT seen, pay / 2 FROM employee WHERE hired = ?")) {
                assertThat(workFor(connection, sql, "2026-01-01")).as(sql).isEqualTo(new Work(1, 1, 1));
                assertThat(workFor(connection, sql, "2026-01-02"))
                        .as("again: " + sql)
                        .isEqualTo(new Work(0, 0, 0));
            }
        }
    }

    @Test
    void sqlThatDependsOnTheClassOfAValueIsBoundOnceMore() throws Exception {
        String sql = "SELECT id FROM employee WHERE hired + 365 <= ?";
        try (Connection connection = connect("compatibility=postgresql-15")) {
            assertThat(workFor(connection, sql, LocalDate.of(2026, 1, 1))).isEqualTo(new Work(1, 2, 2));
            assertThat(workFor(connection, sql, LocalDate.of(2026, 1, 2))).isEqualTo(new Work(0, 0, 0));
        }
    }

    private Connection connect(String option) throws Exception {
        java.sql.Driver driver = (java.sql.Driver)
                classes.loadClass(Driver.class.getName()).getConstructor().newInstance();
        Connection connection = driver.connect(node.url + "?" + option, null);
        try (Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE department(id int, name text)");
            statement.execute(
                    "CREATE TABLE employee(id int, department int, pay numeric(9, 2), hired date, seen timestamp)");
            statement.execute(
                    "SELECT * FROM department, employee WHERE name = '' AND hired = seen"); // reads their definitions
        }
        return connection;
    }

    private static Work workFor(Connection connection, String sql, Object value) throws SQLException {
        MADE.clear();
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setObject(1, value);
            statement.execute();
        }
        return new Work(count("Optional"), count("Names"), count("Rewriter"));
    }

    private static long count(String type) {
        return MADE.stream()
                .filter(made -> made.getClass().getSimpleName().equals(type))
                .count();
    }

    private static final class NoteResult {
        @Advice.OnMethodExit
        static void note(@Advice.Return Object tree) {
            MADE.add(tree);
        }
    }

    private static final class NoteObject {
        @Advice.OnMethodExit
        static void note(@Advice.This Object made) {
            MADE.add(made);
        }
    }

    /** Loads another copy of the driver, whose caches no other test fills or empties. */
    private static final class CountingDriver extends URLClassLoader {
        CountingDriver() {
            super(
                    new URL[] {
                        Driver.class.getProtectionDomain().getCodeSource().getLocation()
                    },
                    ClassLoader.getPlatformClassLoader());
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            if (name.equals(OnePassTests.class.getName())) {
                return OnePassTests.class;
            } else if (!COUNTERS.containsKey(name)) {
                return super.findClass(name);
            }
            byte[] counting = new ByteBuddy()
                    .redefine(Class.forName(name))
                    .visit(COUNTERS.get(name))
                    .make()
                    .getBytes();
            return defineClass(name, counting, 0, counting.length);
        }
    }
}
