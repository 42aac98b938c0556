package io.lightraft.sql.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.text.SqlText.Kind;
import org.junit.jupiter.api.Test;

class SqlTextsTests {

    private final SqlTexts texts = new SqlTexts();

    @Test
    void tellsWhatEachStatementOfATextIs() {
        assertThat(texts.statements("INSERT INTO t VALUES(1); -- one\nSELECT 2;"))
                .extracting(SqlText::kind)
                .containsExactly(Kind.WRITE, Kind.READ);
        assertThat(texts.statements(" ;; -- nothing")).isEmpty();
    }

    @Test
    void readsATextOnceThatIsSentAgain() {
        String sql = "SELECT 1";

        assertThat(texts.statements(new String(sql))).isSameAs(texts.statements(sql));
    }

    @Test
    void keepsNoTextThatIsLong() {
        String sql = "SELECT '" + "x".repeat(10_000) + "'";

        assertThat(texts.statements(sql)).isNotSameAs(texts.statements(sql)).isEqualTo(texts.statements(sql));
    }
}
