package io.lightraft;

import static org.assertj.core.api.Assertions.assertThat;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.filter.BehaviorFilter;
import japicmp.filter.JavaDocLikeClassFilter;
import japicmp.model.JApiClass;
import japicmp.output.stdout.StdoutOutputGenerator;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javassist.CtBehavior;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares what the previous release's {@code docs/api.md} offers with this build. */
@Tag("thorough")
class PublicApiIT {

    private static final Pattern CLASS_NAME = Pattern.compile("io\\.lightraft\\.[\\w.]+");

    /** A class in a signature of the JVM, without the name of a nested class. */
    private static final Pattern USED_CLASS = Pattern.compile("io/lightraft/[\\w/]+");

    /** What that page sets apart. It offers {@code SqlEngine} only as something to pass to a session. */
    private static final Pattern NOT_OFFERED = Pattern.compile(
            "io\\.lightraft\\.("
                    + "sql\\.SqlEngine[.(].*|embedded\\.EmbeddedNode\\.part\\(.*|jdbc\\.changes\\.Changes(\\(|\\$Connector).*)");

    @Test
    void programsForThePreviousReleaseStillLinkAndCompile() throws IOException {
        List<String> promised = CLASS_NAME
                .matcher(Files.readString(Oracles.folder("previous-release", "docs/api.md")))
                .results()
                .map(MatchResult::group)
                .toList();
        JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        promised.forEach(name -> options.getFilters().getIncludes().add(new JavaDocLikeClassFilter(name)));
        options.getFilters().getExcludes().add((BehaviorFilter) member -> isInternal(member, promised));

        List<JApiClass> compared = new JarArchiveComparator(options)
                .compare(jars(Oracles.folder("previous-release", "target")), jars(Path.of("target")));

        assertThat(compared).extracting(JApiClass::getFullyQualifiedName).containsAll(promised);
        List<JApiClass> broken = compared.stream()
                .filter(type -> !type.isBinaryCompatible() || !type.isSourceCompatible())
                .toList();
        assertThat(broken).withFailMessage(() -> describe(broken)).isEmpty();
    }

    /** A method or constructor that takes or returns an internal class is internal too. */
    private static boolean isInternal(CtBehavior member, List<String> promised) {
        String signature = Objects.requireNonNullElse(member.getGenericSignature(), member.getSignature());
        return NOT_OFFERED.matcher(member.getLongName()).matches()
                || USED_CLASS
                        .matcher(signature)
                        .results()
                        .anyMatch(used -> !promised.contains(used.group().replace('/', '.')));
    }

    private static List<JApiCmpArchive> jars(Path target) throws IOException {
        List<Path> jars = new ArrayList<>(List.of(target.resolve("modules/lightraft/lightraft-classes.jar")));
        try (DirectoryStream<Path> libraries = Files.newDirectoryStream(target, "lightraft-*.jar")) {
            libraries.forEach(jars::add);
        }
        return jars.stream()
                .map(jar -> new JApiCmpArchive(jar.toFile(), "n.a."))
                .toList();
    }

    private static String describe(List<JApiClass> classes) {
        Options options = Options.newDefault();
        options.setOutputOnlyModifications(true);
        return new StdoutOutputGenerator(options, new ArrayList<>(classes)).generate();
    }
}
