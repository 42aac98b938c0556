package io.lightraft.linearizability;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Oracles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Compares the checker's verdicts with porcupine's, on the histories in porcupine's test data. */
class PorcupineTests {

    /** Matches the number of a history and its verdict in porcupine's own test. */
    private static final Pattern JUDGED = Pattern.compile("checkJepsen\\(t, (\\d+), (true|false)\\)");

    /** These histories were recorded from a register in etcd. */
    @TestFactory
    Stream<DynamicTest> agreesOnEveryRegisterOfEtcd() throws IOException {
        Path directory = Oracles.folder("porcupine", "test_data/jepsen", "jepsen");
        Map<String, Boolean> verdicts = verdicts(directory);
        return files(directory, ".log").stream().map(file -> {
            String name = file.getFileName().toString();
            return DynamicTest.dynamicTest(name, file.toUri(), () -> {
                var history = RecordedHistories.register(file);
                if (verdicts.containsKey(name)) {
                    assertVerdict(new Checker().check(new RegisterModel<>(), history), verdicts.get(name));
                } else {
                    // The cluster of that run did not start, so there is no history and no verdict.
                    assertThat(history).isEmpty();
                }
            });
        });
    }

    /** These histories are of stores with 1, 10 and 50 clients. Each file's name gives the verdict. */
    @TestFactory
    Stream<DynamicTest> agreesOnEveryKeyValueStore() throws IOException {
        Path directory = Oracles.folder("porcupine", "test_data/kv", "kv");
        return files(directory, ".txt").stream()
                .map(file -> DynamicTest.dynamicTest(file.getFileName().toString(), file.toUri(), () -> {
                    var history = RecordedHistories.keyValue(file);
                    assertVerdict(
                            new Checker().check(new KeyValueModel().perKey(), history),
                            file.toString().endsWith("-ok.txt"));
                }));
    }

    private static void assertVerdict(Result<?, ?, ?> result, boolean linearizable) {
        assertThat(result.verdict())
                .as(result.describe())
                .isEqualTo(linearizable ? Verdict.OK : Verdict.NOT_LINEARIZABLE);
    }

    /** Returns whether each file is linearizable, according to porcupine's test or to a list next to the files. */
    private static Map<String, Boolean> verdicts(Path directory) throws IOException {
        Map<String, Boolean> verdicts = new TreeMap<>();
        Path list = directory.resolve("verdicts.txt");
        if (!Files.exists(list)) {
            Matcher judged = JUDGED.matcher(Files.readString(directory.resolve("../../porcupine_test.go")));
            while (judged.find()) {
                String file = "etcd_%03d.log".formatted(Integer.parseInt(judged.group(1)));
                verdicts.put(file, Boolean.valueOf(judged.group(2)));
            }
            return verdicts;
        }
        for (String line : Files.readAllLines(list)) {
            if (!line.startsWith("#") && !line.isBlank()) {
                String[] words = line.trim().split("\\s+");
                verdicts.put(words[0], Boolean.valueOf(words[1]));
            }
        }
        return verdicts;
    }

    private static List<Path> files(Path directory, String suffix) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(suffix))
                    .sorted()
                    .collect(Collectors.toCollection(ArrayList::new));
        }
    }
}
