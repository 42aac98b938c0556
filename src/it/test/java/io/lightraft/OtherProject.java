package io.lightraft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A user's Maven project that depends on the artifacts of this build. */
public final class OtherProject {

    private static final Path BASE = Path.of("").toAbsolutePath();

    public final Path folder;
    private final Path repository;
    private final String version;

    /** Sets up the project in the given folder. */
    public OtherProject(Path folder) throws IOException {
        this.folder = folder;
        repository = repositoryWithoutThis();
        install("lightraft-raft");
        install("lightraft-node");
        install("lightraft-sqlite");
        install("lightraft-sqlite-jdbc");
        install("lightraft-core");
        install("lightraft-jdbc");
        version = install("lightraft-spring-boot-starter");
    }

    /** Copies a module's jar and published pom into the repository, and returns its version. */
    private String install(String artifact) throws IOException {
        Path pom = BASE.resolve("target/modules/" + artifact + "/published.pom");
        String version = firstIn(pom, "<version>(.*?)</version>");
        Path installed = Files.createDirectories(repository.resolve("io/lightraft/" + artifact + "/" + version));
        String name = artifact + "-" + version;
        Files.copy(pom, installed.resolve(name + ".pom"));
        Files.copy(BASE.resolve("target/" + name + ".jar"), installed.resolve(name + ".jar"));
        return version;
    }

    /**
     * Writes the project's pom and returns its class path.
     *
     * @param artifacts the artifacts of this build that it depends on
     * @param dependencies other dependencies, as XML for the pom
     */
    public String classPath(List<String> artifacts, String dependencies) throws Exception {
        StringBuilder all = new StringBuilder(dependencies);
        for (String artifact : artifacts) {
            all.append("<dependency><groupId>io.lightraft</groupId><artifactId>")
                    .append(artifact)
                    .append("</artifactId><version>")
                    .append(version)
                    .append("</version></dependency>");
        }
        Files.writeString(folder.resolve("pom.xml"), """
                <project xmlns="http://maven.apache.org/POM/4.0.0">
                  <modelVersion>4.0.0</modelVersion>
                  <parent><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-parent</artifactId>
                    <version>%s</version><relativePath/></parent>
                  <groupId>shop</groupId><artifactId>shop</artifactId><version>1</version>
                  <dependencies>%s</dependencies>
                </project>
                """.formatted(
                        firstIn(BASE.resolve("pom.xml"), "<parent>.*?<version>(.*?)</version>"), all));

        maven("dependency:build-classpath", "-Dmdep.outputFile=classpath.txt");
        String classPath = Files.readString(folder.resolve("classpath.txt")).strip();
        assertThat(classPath).contains(repository.toString());
        return classPath;
    }

    /** Runs Java and returns its standard output, without its standard error. */
    public String java(String... arguments) throws IOException, InterruptedException {
        return run(ChildJvm.java(arguments));
    }

    private String run(List<String> command) throws IOException, InterruptedException {
        File errors = folder.resolve("errors.txt").toFile();
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(folder.toFile()).redirectError(errors);
        builder.environment().merge("MAVEN_OPTS", " -XX:TieredStopAtLevel=1", String::concat);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor())
                .as("%s: %s%s", command, output, Files.readString(errors.toPath()))
                .isZero();
        return output.strip();
    }

    /** Creates a local Maven repository with everything in this machine's repository except this project. */
    private static Path repositoryWithoutThis() throws IOException {
        Path usual = Path.of(System.getProperty(
                "maven.repo.local",
                Path.of(System.getProperty("user.home"), ".m2/repository").toString()));
        Path repository = Files.createTempDirectory(BASE.resolve("target"), "repository-");

        link(usual, repository, "io");
        link(usual.resolve("io"), repository.resolve("io"), "lightraft");
        return repository;
    }

    private static void link(Path usual, Path folder, String without) throws IOException {
        Files.createDirectories(folder);
        try (DirectoryStream<Path> children = Files.newDirectoryStream(usual)) {
            for (Path child : children) {
                if (!child.getFileName().toString().equals(without)) {
                    Files.createSymbolicLink(folder.resolve(child.getFileName()), child);
                }
            }
        }
    }

    /** Runs Maven. It may have to download: Boot's parent names other versions of some libraries than this build. */
    private void maven(String... goals) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                BASE.resolve("mvnw").toString(),
                "--no-snapshot-updates",
                "-q",
                "-f",
                folder.resolve("pom.xml").toString(),
                "-Dmaven.repo.local=" + repository));
        command.addAll(List.of(goals));
        run(command);
    }

    private static String firstIn(Path file, String pattern) throws IOException {
        Matcher found = Pattern.compile(pattern, Pattern.DOTALL).matcher(Files.readString(file));
        assertThat(found.find()).as("%s in %s", pattern, file).isTrue();
        return found.group(1);
    }
}
