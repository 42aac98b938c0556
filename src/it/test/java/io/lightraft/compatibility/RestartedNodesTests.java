package io.lightraft.compatibility;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that loaded data is unchanged on a node that was restarted, and on a node that received a snapshot. */
@Tag("thorough")
class RestartedNodesTests {

    @TempDir
    Path directory;

    @Test
    void keepAllDumpsTogether() throws Exception {
        try (Comparison comparison = new Comparison(directory)) {
            List<Case> dumps = Stream.concat(
                            Stream.of(
                                            "every_kind_of_table",
                                            "every_kind_of_value",
                                            "full_text_search",
                                            "r_tree",
                                            "sequences",
                                            "analyzed")
                                    .flatMap(name -> Case.in("both/dumps/" + name + ".sql")),
                            Case.realDatabases())
                    .toList();
            for (Case dump : dumps) {
                comparison.pipe(dump);
            }
            comparison.restart(0, false);
            comparison.restart(1, true);
            for (Case more : Case.in("restarted").toList()) {
                comparison.pipe(more);
            }
            comparison.restart(2, false);
        }
    }

    @Test
    void haveTheDatabaseThatWasLoadedMeanwhile() throws Exception {
        try (Comparison comparison = new Comparison(directory)) {
            comparison.loadWithout(0, LongInputs.dump());
            comparison.restart(1, false);
            comparison.restart(2, true);
        }
    }
}
