package io.lightraft.sql.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WrittenSqlTests {

    private static String shape(String sql) {
        return StatementShape.of(sql, name -> false).sql();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE item SET a = 1",
                "UPDATE /*schema item=5d1c0f3a a*b=1 */ item SET a = 1",
                "UPDATE /* nested */ /*schema item=5d1c0f3a */  /*lock_timeout 200*/ item SET a = 1"
            })
    void theCommentsOfEarlierDriversAreLeftOut(String sql) {
        assertThat(WrittenSql.of(sql).shown()).isEqualTo("UPDATE item SET a = 1");
    }

    @Test
    void anApplicationsOwnCommentsStay() {
        String sql = "UPDATE /* monthly run */ item /*driver*/ SET a = '/*written x */'";
        assertThat(WrittenSql.of(sql)).isEqualTo(new WrittenSql(WrittenSql.Author.APPLICATION, sql, sql));
        assertThat(WrittenSql.withoutNote(sql)).isEqualTo(sql);
    }

    /** A search that began again at each mark would take hours. */
    @ParameterizedTest
    @ValueSource(strings = {"/*written ", "/*step of ", " /*schema ", "/*lock_timeout 1", "* ", "-- "})
    void aLongCommentWithTheDriversMarksIsReadOnce(String mark) {
        for (String start : List.of("/* ", "/*written ", "-- ")) {
            String sql = "SELECT " + start + mark.repeat(100_000) + "x*/\n1";

            assertThat(WrittenSql.of(sql).text()).isEqualTo(sql);
            assertThat(WrittenSql.withoutNote(sql)).isEqualTo(sql);
        }
    }

    @Test
    void theWrittenTextIsUnescaped() {
        WrittenSql written = WrittenSql.of("SELECT /*schema t=1 */ /*written SELECT '*\\/ \\\\ $1'\n */2");
        assertThat(written.text()).isEqualTo("SELECT '*/ \\ $1'\n");
        assertThat(written.sent()).isEqualTo("SELECT 2");
    }

    @Test
    void theDriversQueryOfTheSchemaIsKnownAfterTheNodeHasRewrittenIt() {
        SqlText text = SqlText.parse("SELECT /*driver*/sql FROM sqlite_schema WHERE name = 'a'");
        assertThat(shape(text.sql())).isEqualTo("/*driver*/ SELECT sql FROM sqlite_schema WHERE name = ?");
    }

    @Test
    void aShapeKeepsTheCastsOfPostgresqlAndHidesItsConstants() {
        assertThat(shape("SELECT 'secret'::date, a::int FROM t WHERE b = ANY(ARRAY['secret', 'b']) AND c = :c"))
                .isEqualTo("SELECT ?::date, a::int FROM t WHERE b = ANY(ARRAY[?]) AND c = ?");
    }

    @Test
    void aTextThatTheDriverHasCutIsNotWhole() {
        assertThat(StatementShape.of("SELECT /*written SELECT a, 'sec… */a, 'secret'", name -> false))
                .isEqualTo(new StatementShape("SELECT a, ?", false));
    }
}
