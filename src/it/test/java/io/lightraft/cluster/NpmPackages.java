package io.lightraft.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.springframework.util.FileSystemUtils;

/** Real, unmodified clients and tools from npm, and the scripts that use them. */
final class NpmPackages {

    private final Path directory;

    private NpmPackages(Path directory) {
        this.directory = directory;
    }

    /**
     * Installs the packages, or skips the test if npm is not installed.
     *
     * @param name a directory of scripts, with a package.json that lists their dependencies
     */
    static NpmPackages install(String name) throws Exception {
        // The directory is kept, so that npm can reuse what it installed before.
        NpmPackages packages = new NpmPackages(Path.of("target", name));
        FileSystemUtils.copyRecursively(Path.of("src/it/test/resources", name), packages.directory);
        assumeThat(packages.isThere("npm")).as("npm is there").isTrue();
        packages.run(Map.of(), "npm", "install", "--no-audit", "--no-fund");
        return packages;
    }

    private boolean isThere(String program) throws InterruptedException {
        try {
            return start(Map.of(), program, "--version").waitFor() == 0;
        } catch (IOException e) {
            return false;
        }
    }

    /** Runs a program and asserts that it exits with code 0. */
    void run(Map<String, String> environment, String... command) throws Exception {
        assertThat(start(environment, command).waitFor())
                .as("%s %s: %s", String.join(" ", command), environment, output())
                .isZero();
    }

    Process start(Map<String, String> environment, String... command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("output").toFile());
        builder.environment().putAll(environment);
        return builder.start();
    }

    /** Returns the output of the last program. */
    String output() throws IOException {
        return Files.readString(directory.resolve("output"));
    }
}
