package io.lightraft.sql.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.text.SqlText.Kind;
import org.junit.jupiter.api.Test;

class SqlTextsTests {

    @Test
    void tellsWhatEachStatementOfATextIs() {
        assertThat(SqlTexts.statements("INSERT INTO t VALUES(1); -- one\nSELECT 2;"))
                .extracting(SqlText::kind)
                .containsExactly(Kind.WRITE, Kind.READ);
        assertThat(SqlTexts.statements(" ;; -- nothing")).isEmpty();
    }

    @Test
    void readsATextOnceThatIsSentAgain() {
        String sql = "SELECT 1";

        assertThat(SqlTexts.statements(new String(sql))).isSameAs(SqlTexts.statements(sql));
    }

    @Test
    void keepsNoTextThatIsLong() {
        String sql = "SELECT '" + "x".repeat(TextCache.MAX_TEXT_CHARS) + "'";

        assertThat(SqlTexts.statements(sql))
                .isNotSameAs(SqlTexts.statements(sql))
                .isEqualTo(SqlTexts.statements(sql));
    }
}
