package io.lightraft.jdbc.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("all connections share the cache")
class ParsedSqlTests {

    @Test
    void aTextThatComesAgainIsNotParsedAgain() {
        ParsedSql.of("SELECT 'again'");
        ParsedSql first = ParsedSql.of("SELECT 'again'");

        assertThat(ParsedSql.of(String.join(" ", "SELECT", "'again'"))).isSameAs(first);
    }

    @Test
    void theCacheKeepsNeitherLongTextsNorEveryText() {
        String longText = "SELECT '" + "x".repeat(100_000) + "'";
        assertThat(ParsedSql.of(longText)).isNotSameAs(ParsedSql.of(longText));

        ParsedSql first = ParsedSql.of("SELECT 'first'");
        for (int i = 0; i < 20_000; i++) {
            ParsedSql.of("SELECT " + i);
        }

        assertThat(ParsedSql.of("SELECT 'first'")).isNotSameAs(first);
    }
}
