package io.lightraft.load.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EscapeCheckTests extends ImportTestBase {

    @ParameterizedTest
    @ValueSource(strings = {"one\\ntwo", "a\\tb", "C:\\\\Users", "\\\\x00ff", "nul\\0"})
    void escapedTextBetweenTabsIsStoredOnlyOnRequest(String text) throws IOException {
        String file = "id\tbody\n1\tplain\n2\t" + text + "\n";
        assertRefused(file, "line 3", "backslash escapes", "--text \"body\"");

        imported(file, "text=body");

        assertThat(rows()).isEqualTo("1,'plain' / 2,'" + text + "'");
    }

    @Test
    void aNullOfMySqlShowsThatTextBetweenCommasIsEscapedToo() {
        String file = "id,body\n1,\"C:\\\\Users\"\n2,\\N\n";

        assertThatThrownBy(() -> imported(file, "null=\\N")).hasMessageContainingAll("line 2", "backslash escapes");
    }

    @Test
    void anEscapedNullNeedsItsOption() throws IOException {
        String file = "id\tbody\n1\tplain\n2\t\\N\n";
        assertRefused(file, "line 3", "--null '\\N'");

        imported(file, "null=\\N");

        assertThat(rows()).isEqualTo("1,'plain' / 2,NULL");
    }

    @Test
    void oneBackslashThatEscapesNothingShowsThatNoneDoes() throws IOException {
        imported("id\tpath\n" + "1\tC:\\new\n".repeat(20_000) + "2\tC:\\Users\n");

        assertThat(rows("SELECT DISTINCT path FROM t")).isEqualTo("'C:\\new' / 'C:\\Users'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"one\\ntwo", "C:\\\\dir", "\"one\\\ntwo\""})
    void escapedTextBetweenCommasIsRefusedToo(String field) {
        assertRefused("id,body\n1,plain\n2," + field + "\n", "line 3", "backslash escapes");
    }

    @Test
    void anEscapedDelimiterIsRefused() {
        assertRefused("id,a,b\n1,x\\,y\n", "line 2", "backslash escapes");
    }

    @Test
    void quotedBackslashesAndApostrophesAreOrdinaryTextInCsv() throws IOException {
        imported("id,a,b\n1,\"C:\\new\",'+49\n");

        assertThat(rows()).isEqualTo("1,'C:\\new',''+49'");
    }
}
