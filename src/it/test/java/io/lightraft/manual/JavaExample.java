package io.lightraft.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/** Compiles a block of the manual's Java. One that is not a whole file goes into {@link #SURROUNDINGS}. */
final class JavaExample {

    private static final Path SURROUNDINGS = Path.of("src/it/test/resources/manual/Surroundings.java.txt");

    private JavaExample() {}

    /**
     * Returns a loader for its classes. They, and the example's data folder, go into the directory. The loader must stay
     * open, as closing it would close the jars that it has read resources from, which other tests share.
     */
    static ClassLoader compile(Example example, Path directory) throws IOException {
        String data = directory.resolve("embedded").toUri().toString();
        String source = wholeFile(example.code()
                .replace("{ … }", "{}")
                .replace("Path.of(\"data\")", "Path.of(java.net.URI.create(\"" + data + "\"))"));
        JavaFileObject file =
                new SimpleJavaFileObject(URI.create("string:///Example.java"), JavaFileObject.Kind.SOURCE) {
                    @Override
                    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                        return source;
                    }
                };
        Path classes = Files.createDirectories(directory.resolve("classes"));
        StringWriter errors = new StringWriter();
        List<String> options = List.of("-proc:none", "-d", classes.toString());

        boolean compiles = ToolProvider.getSystemJavaCompiler()
                .getTask(errors, null, null, options, null, List.of(file))
                .call();

        assertThat(compiles)
                .as("%s, with the imports and variables of %s: %s", example, SURROUNDINGS, errors)
                .isTrue();
        return new URLClassLoader(new URL[] {classes.toUri().toURL()}, JavaExample.class.getClassLoader());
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
