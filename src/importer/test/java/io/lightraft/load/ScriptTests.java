package io.lightraft.load;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class ScriptTests {

    @Test
    void aStatementThatIsTooLongIsReportedWithItsOwnLine() throws IOException {
        String text = "SELECT 1;\n\n-- next\nSELECT '" + "x".repeat(100) + "';";
        Script script = new Script(new ByteArrayInputStream(text.getBytes(UTF_8)), 50);

        assertThat(script.next()).isEqualTo("SELECT 1");
        assertThatThrownBy(script::next).hasMessageContaining("longer than 50 bytes (statementBytes) (line 4)");
    }

    @Test
    void aCommentLineMayBeLongerThanAnyStatement() throws IOException {
        String text = "#" + "x".repeat(200_000) + "\nSELECT 1;";
        Script script = new Script(new ByteArrayInputStream(text.getBytes(UTF_8)), 50);

        assertThat(script.next()).isEqualTo("SELECT 1");
    }
}
