package io.lightraft.cli.backup;

import io.lightraft.app.config.BackupConfig;
import io.lightraft.app.config.ClusterConfig;
import io.lightraft.app.config.ConfigFile;
import io.lightraft.app.config.StartupException;
import io.lightraft.backup.store.api.PlaceSettings;
import io.lightraft.cli.command.CommandLine;
import java.util.Arrays;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the place of the backup: from the command line, or else from {@code lightraft.toml}. */
final class PlaceOfCluster {

    private static final String ENDPOINT = "--endpoint";
    private static final String REGION = "--region";
    private static final String KEY_FILE = "--key-file";

    private PlaceOfCluster() {}

    /** Returns the options that describe a place, plus the given options of a command. */
    static Set<String> withOptions(String... ofCommand) {
        return Stream.concat(Stream.of(ENDPOINT, REGION, KEY_FILE), Arrays.stream(ofCommand))
                .collect(Collectors.toSet());
    }

    /**
     * Returns the place named on the command line, or else the one in {@code lightraft.toml}.
     *
     * @param word the argument that names the place, or null
     */
    static PlaceSettings of(
            @Nullable String word, CommandLine line, UnaryOperator<@Nullable String> properties, String usage) {
        if (word != null) {
            return of(word, line);
        }
        ClusterConfig cluster = ConfigFile.load(line.config(properties));
        BackupConfig backup = cluster.backup();
        if (backup == null) {
            throw new StartupException(
                    "name the place of the backup: " + cluster.file() + " has no block [backup]\n" + usage);
        }
        return applyOptions(backup.place(), line);
    }

    static PlaceSettings of(String word, CommandLine line) {
        return applyOptions(new PlaceSettings(word, null, null, null), line);
    }

    /** Replaces each setting for which the command line has an option. */
    private static PlaceSettings applyOptions(PlaceSettings place, CommandLine line) {
        String endpoint = line.value(ENDPOINT);
        String region = line.value(REGION);
        String keyFile = line.value(KEY_FILE);
        return new PlaceSettings(
                place.to(),
                endpoint == null ? place.endpoint() : endpoint,
                region == null ? place.region() : region,
                keyFile == null ? place.keyFile() : CommandLine.path(keyFile));
    }

    /** Returns the cluster's name from {@code lightraft.toml}, or "" if the command line names the place. */
    static String cluster(@Nullable String word, CommandLine line, UnaryOperator<@Nullable String> properties) {
        return word == null ? ConfigFile.load(line.config(properties)).name() : "";
    }
}
