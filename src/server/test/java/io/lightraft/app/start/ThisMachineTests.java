package io.lightraft.app.start;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ThisMachineTests {

    /** A systemd service has no HOSTNAME, and its machine may be in neither /etc/hosts nor DNS. */
    @Test
    void hasItsNameThoughNobodyCanLookItUp(@TempDir Path directory) throws IOException {
        Path kernel = Files.writeString(directory.resolve("hostname"), "db-1.nowhere.invalid\n");
        assertThat(ThisMachine.name(null, kernel)).isEqualTo("db-1.nowhere.invalid");
        assertThat(ThisMachine.name(" ", kernel)).isEqualTo("db-1.nowhere.invalid");
        assertThat(ThisMachine.name("db-2", kernel)).isEqualTo("db-2");
    }
}
