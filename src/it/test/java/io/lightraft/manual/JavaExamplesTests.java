package io.lightraft.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compiles the manual's Java. An example that is not a whole file goes into {@link #SURROUNDINGS}. */
@Tag("thorough")
class JavaExamplesTests {

    private static final Path SURROUNDINGS = Path.of("src/it/test/resources/manual/Surroundings.java.txt");

    static List<Example> examples() throws IOException {
        return Example.pages().stream()
                .flatMap(page -> Example.of(page).stream())
                .filter(example -> example.language().equals("java"))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("examples")
    void everyExampleCompiles(Example example, @TempDir Path classes) throws IOException {
        String source = wholeFile(example.code().replace("{ … }", "{}"));
        JavaFileObject file =
                new SimpleJavaFileObject(URI.create("string:///Example.java"), JavaFileObject.Kind.SOURCE) {
                    @Override
                    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                        return source;
                    }
                };
        StringWriter errors = new StringWriter();
        List<String> options = List.of("-proc:none", "-d", classes.toString());

        boolean compiles = ToolProvider.getSystemJavaCompiler()
                .getTask(errors, null, null, options, null, List.of(file))
                .call();

        assertThat(compiles)
                .as("%s, with the imports and variables of %s: %s", example, SURROUNDINGS, errors)
                .isTrue();
    }

    private static String wholeFile(String code) throws IOException {
        if (code.lines().anyMatch(line -> line.startsWith("package "))) {
            return code;
        }
        boolean isMember = code.matches("(?s)(@|public |private |class |record ).*");
        return Files.readString(SURROUNDINGS)
                .replace("EXAMPLE", isMember ? code : "void run() throws Exception {\n" + code + "\n}");
    }
}
