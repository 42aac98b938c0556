package io.lightraft;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
class UsageTests {

    /** Each command has its name in a constant. With {@code --help} it must print its usage and not run. */
    @Test
    @Tag("thorough")
    void everyCommandTellsHowItIsTyped(CapturedOutput output) throws Exception {
        List<String> commands = new ClassFileImporter()
                .importPackages("io.lightraft.app").stream()
                        .filter(type -> type.tryGetField("NAME").isPresent())
                        .map(UsageTests::name)
                        .toList();
        assertThat(commands).contains("backup", "restore", "skip");

        for (String command : commands) {
            int before = output.getOut().length();
            Lightraft.main(new String[] {command, "--help"});
            assertThat(output.getOut().substring(before)).startsWith(command + " ");
        }
        int before = output.getOut().length();
        Lightraft.main(new String[] {"--help"});
        assertThat(output.getOut().substring(before).lines().map(line -> line.split(" ")[0]))
                .contains("--node.index=N")
                .containsAll(commands);
        assertThat(output.getErr()).isEmpty();
    }

    private static String name(JavaClass type) {
        try {
            return String.valueOf(type.reflect().getField("NAME").get(null));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(e.getMessage(), e);
        }
    }
}
