package io.lightraft;

import static org.assertj.core.api.Assertions.assertThat;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.filter.JavaDocLikeClassFilter;
import japicmp.model.JApiClass;
import japicmp.output.stdout.StdoutOutputGenerator;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the classes that the previous release's {@code docs/api.md} promises with those of this build. */
@Tag("thorough")
class PublicApiIT {

    private static final Pattern CLASS_NAME = Pattern.compile("io\\.lightraft\\.[\\w.]+");

    @Test
    void programsForThePreviousReleaseStillLinkAndCompile() throws IOException {
        List<String> promised = CLASS_NAME
                .matcher(Files.readString(Oracles.folder("previous-release", "docs/api.md")))
                .results()
                .map(MatchResult::group)
                .toList();
        JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        promised.forEach(name -> options.getFilters().getIncludes().add(new JavaDocLikeClassFilter(name)));

        List<JApiClass> compared = new JarArchiveComparator(options)
                .compare(jars(Oracles.folder("previous-release", "target")), jars(Path.of("target")));

        assertThat(compared).extracting(JApiClass::getFullyQualifiedName).containsAll(promised);
        List<JApiClass> broken = compared.stream()
                .filter(type -> !type.isBinaryCompatible() || !type.isSourceCompatible())
                .toList();
        assertThat(broken).withFailMessage(() -> describe(broken)).isEmpty();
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
