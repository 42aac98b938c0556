package io.lightraft.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Lightraft;
import io.lightraft.TestOutput;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;

@ExtendWith(TestOutput.class)
class CommandsTests {

    @ParameterizedTest
    @ValueSource(
            strings = {"sql", "backup", "changes", "load", "import", "backups", "restore", "recover", "skip", "train"})
    void everyCommandHasHelpAndIsListed(String command, CapturedOutput output) throws Exception {
        Lightraft.main(new String[] {command, "--unknown", "--help"});

        assertThat(output.getOut()).startsWith("Usage: lightraft " + command + " ");
        assertThat(output.getErr()).isEmpty();
        assertThat(Commands.help("-h")).contains("--node.index=N", "  " + command + " ");
    }

    /** Compares every field, so that an option whose default only picocli knows fails here. */
    @Test
    void sqlWithoutOptionsIsTheCommandThatPicocliWouldMake() {
        List<String> words = List.of(
                "http://ann@host:4001",
                "SELECT 1 -- a",
                "",
                " ",
                "@file",
                "\"quoted\"",
                "'a'",
                "a,b",
                "a=b",
                "${user.name}",
                ".mode csv",
                "sql",
                "backup",
                "help",
                "null",
                "さくら");
        List<List<String>> lines = new ArrayList<>(List.of(List.of("sql")));
        for (String word : words) {
            lines.add(List.of("sql", word));
            lines.add(List.of("sql", "localhost:4001", word, word));
        }

        for (List<String> line : lines) {
            assertThat(Commands.parse(line, System.err))
                    .as("%s", line)
                    .isNotNull()
                    .usingRecursiveComparison()
                    .ignoringFieldsOfTypes(PrintStream.class, UnaryOperator.class)
                    .isEqualTo(Commands.Parser.parse(line, System.err));
        }
    }

    @Test
    void printsTheVersion(CapturedOutput output) throws Exception {
        Lightraft.main(new String[] {"--version"});

        assertThat(output.getOut()).matches("Lightraft .*\\Rcommit (\\p{XDigit}{40}|unknown)\\R");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bakup x                       | bakup
            backup                        | Expected one file name
            backup a b c                  | Expected one file name
            backup x --ca                 | --ca
            load --replace=false x        | --replace
            backups a b                   | Usage: lightraft backups
            restore --unknown x           | --unknown
            restore --to x --index 1 file | --to
            recover --yes=no              | --yes
            recover --unknown             | --unknown
            skip --index=0 --node.index=0 | --index=N
            train abc                     | abc
            train 1.5                     | 1.5
            """)
    void rejectsInvalidArgumentsWithExitCode1(String line, String phrase) {
        ByteArrayOutputStream errors = new ByteArrayOutputStream();

        int code = Commands.run(System.out, new PrintStream(errors, true, UTF_8), name -> null, line.split(" "));

        assertThat(code).isEqualTo(1);
        assertThat(errors.toString(UTF_8)).contains(phrase);
    }
}
