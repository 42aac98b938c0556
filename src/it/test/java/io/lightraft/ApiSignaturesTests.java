package io.lightraft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Programs that were compiled against an earlier release still link: the classes of {@code docs/api.md} have every
 * signature that is recorded in {@code src/it/test/resources/api}. {@link #main} records those of a release.
 */
class ApiSignaturesTests {

    private static final Pattern API_CLASS = Pattern.compile("`(io\\.lightraft\\.[\\w.]+)`");

    /** What the page excludes from the API, and the methods that the dialect merely overrides. */
    private static final Pattern INTERNAL = Pattern.compile(
            "SqlEngine: .*\\(|Changes: new|Changes\\$Connector|EmbeddedNode: \\S+ part\\(|LightraftDialect: (?!new|class|is a)");

    static List<Path> releases() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/it/test/resources/api"))) {
            return files.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void everyRecordedSignatureIsStillThere(Path release) throws IOException {
        Set<String> missing = new TreeSet<>(Files.readAllLines(release));
        assertThat(missing).isNotEmpty();

        missing.removeAll(signatures());

        assertThat(missing).as("signatures of %s that no longer link", release).isEmpty();
    }

    /** Prints the signatures of the release that is on the class path. */
    public static void main(String[] arguments) throws IOException {
        signatures().forEach(System.out::println);
    }

    private static Set<String> signatures() throws IOException {
        Set<String> lines = new TreeSet<>();
        for (String name : API_CLASS
                .matcher(Files.readString(Path.of("docs/api.md")))
                .results()
                .map(found -> found.group(1))
                .toList()) {
            try {
                describe(Class.forName(name, false, ApiSignaturesTests.class.getClassLoader()), lines);
            } catch (ClassNotFoundException e) {
                System.err.println(name + " is not in this release");
            }
        }
        lines.removeIf(line -> INTERNAL.matcher(line).find());
        return lines;
    }

    private static void describe(Class<?> type, Set<String> lines) {
        if (!Modifier.isPublic(type.getModifiers())) {
            return;
        }
        String prefix = name(type) + ": ";
        lines.add(prefix + (type.isInterface() ? "interface" : "class"));
        supertypes(type).forEach(supertype -> lines.add(prefix + "is a " + name(supertype)));
        for (Executable constructor : type.getConstructors()) {
            lines.add(prefix + "new" + parameters(constructor));
        }
        for (Method method : type.getMethods()) {
            if (isOurs(method.getDeclaringClass())) {
                lines.add(prefix + head(method, method.getReturnType()) + parameters(method));
            }
        }
        for (Field field : type.getFields()) {
            if (isOurs(field.getDeclaringClass())) {
                lines.add(prefix + head(field, field.getType()));
            }
        }
        for (Class<?> nested : type.getDeclaredClasses()) {
            describe(nested, lines);
        }
    }

    private static Stream<Class<?>> supertypes(Class<?> type) {
        return Stream.<Class<?>>concat(Stream.ofNullable(type.getSuperclass()), Arrays.stream(type.getInterfaces()))
                .flatMap(parent -> Stream.concat(Stream.of(parent), supertypes(parent)))
                .filter(parent -> parent != Object.class && Modifier.isPublic(parent.getModifiers()));
    }

    private static boolean isOurs(Class<?> type) {
        return type.getName().startsWith("io.lightraft.");
    }

    private static String head(Member member, Class<?> type) {
        return (Modifier.isStatic(member.getModifiers()) ? "static " : "") + name(type) + " " + member.getName();
    }

    private static String parameters(Executable executable) {
        return Arrays.stream(executable.getParameterTypes())
                .map(ApiSignaturesTests::name)
                .collect(Collectors.joining(", ", "(", ")"));
    }

    private static String name(Class<?> type) {
        return type.getTypeName().replace("io.lightraft.", "");
    }
}
