package io.lightraft.node.storage.segment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lightraft.ChildJvm;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** A full disk is recognized by the C library's error message, which depends on the locale of the process. */
class DiskFullExceptionTests {

    /** A program that writes to a full disk and prints the error it gets. */
    public static final class FullDisk {

        private FullDisk() {}

        public static void main(String[] args) {
            try (FileOutputStream full = new FileOutputStream("/dev/full")) {
                full.write(1);
            } catch (IOException e) {
                System.out.println(
                        (DiskFullException.of(e) instanceof DiskFullException ? "full: " : "other: ") + e.getMessage());
            }
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX) // needs /dev/full
    void aFullDiskIsRecognisedWhateverLanguageTheProcessSpeaks() throws Exception {
        assertThat(meet("C")).isEqualTo("full: No space left on device");
        String german = meet("de_DE.UTF-8");
        assumeTrue(!german.endsWith("No space left on device"), "there is no German here");
        assertThat(german).startsWith("full: ");
    }

    @Test
    void aQuotaThatIsUsedUpIsAFullDiskAndABadDiskIsNot() {
        assertThat(DiskFullException.meansFull("data/x: Disk quota exceeded")).isTrue();
        assertThat(DiskFullException.meansFull("Input/output error")).isFalse();
        assertThat(DiskFullException.meansFull(null)).isFalse();
    }

    private static String meet(String locale) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(
                ChildJvm.java("-cp", System.getProperty("java.class.path"), FullDisk.class.getName()));
        builder.environment().put("LC_ALL", locale);
        builder.environment().remove("LANGUAGE");
        Process process = builder.redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return said.strip();
    }
}
