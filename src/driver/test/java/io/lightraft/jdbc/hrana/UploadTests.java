package io.lightraft.jdbc.hrana;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import org.junit.jupiter.api.Test;

class UploadTests {

    @Test
    void aFileThatHasGrownNeverArrivesAsACompleteBody() {
        int declared = 64 << 10;
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        Upload upload = new Upload(sent, declared);

        assertThatThrownBy(() -> upload.send("", new ByteArrayInputStream(new byte[declared + 1])))
                .hasMessageContaining("size changed");
        assertThat(sent.size()).isLessThan(declared);
    }
}
