package io.lightraft.jdbc.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ResourceLock("the driver's logger")
class CastWarningsTests {

    private static List<String> warnings(String... statements) {
        Logger logger = Logger.getLogger("io.lightraft.jdbc");
        List<String> messages = new CopyOnWriteArrayList<>();
        logger.setFilter(entry -> !messages.add(entry.getMessage()));
        try {
            List.of(statements).forEach(ParsedSql::ofProgram);
        } finally {
            logger.setFilter(null);
        }
        return messages;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "date",
                "TIME",
                "timestamp(6) with time zone",
                "timestamptz",
                "datetime",
                "interval",
                "uuid",
                "Boolean",
                "jsonb",
                "bytea"
            })
    void aStatementIsReportedOnceAndWithoutItsValues(String type) {
        String sql = "SELECT Cast /* two */ (f(a) AS " + type + "), cast(b AS date) FROM t WHERE name = ";

        assertThat(warnings(sql + "'private'", sql + "'private'", sql + "'other'", sql + "7"))
                .singleElement()
                .asString()
                .contains("Coming from PostgreSQL or H2", "FROM t")
                .doesNotContain("private");
    }

    @Test
    void otherCastsAndOtherUsesOfTheWordsAreNot() {
        assertThat(warnings(
                        "SELECT CAST(date AS TEXT) AS date, 'cast(a as date)' -- cast(a as date)",
                        "SELECT CAST(NULL AS timestamp)",
                        "SELECT CAST((SELECT a AS date) AS INTEGER) FROM broadcast AS time"))
                .isEmpty();
    }
}
