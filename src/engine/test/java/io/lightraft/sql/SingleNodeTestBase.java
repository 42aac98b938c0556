package io.lightraft.sql;

import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.apply.Log;
import io.lightraft.sql.command.Statement;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test an empty {@link SingleNode} on which no write is too heavy for an entry. */
abstract class SingleNodeTestBase {

    SingleNode node;

    @BeforeEach
    void open(@TempDir Path directory) {
        node = new SingleNode(directory, 2, Log.ROOMY);
    }

    @AfterEach
    void close() {
        node.close();
    }

    /** Returns the lines of a {@link RecordingSink}. Each call has its own session. */
    List<String> run(String sql) throws IOException {
        RecordingSink sink = new RecordingSink();
        node.database.run(new Session(), Statement.of(sql), ReadOptions.DEFAULT, sink);
        return sink.lines;
    }

    static String pick(Random random, List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
