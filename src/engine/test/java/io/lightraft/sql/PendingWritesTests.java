package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.node.api.ReadPoint;
import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.sql.apply.PendingWrites;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.text.SqlText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PendingWritesTests {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @TempDir
    Path directory;

    private SingleNode node;
    private PendingWrites pending;

    @BeforeEach
    void open() {
        node = new SingleNode(directory, 2);
        pending = node.machine.pendingWrites();
        apply("CREATE TABLE a(v)", "CREATE TABLE b(v)");
    }

    @AfterEach
    void close() {
        node.close();
    }

    private void apply(String... statements) {
        node.commitElsewhere(statements);
        node.catchUp();
    }

    /** Also checks that the verdict for an application's thread, which only looks into the caches, is never bolder. */
    private boolean waits(String query) throws IOException {
        List<ReadPoint.Pending> entries = node.unapplied.stream()
                .map(entry -> new ReadPoint.Pending(entry.index(), entry.term(), entry.command()))
                .toList();
        ReadPoint point = new ReadPoint(entries.get(entries.size() - 1).index(), entries);
        List<SqlText> statements = ParsedStatement.parse(Statement.of(query)).stream()
                .map(ParsedStatement::text)
                .toList();
        boolean wasKnownNotTo = pending.isKnownNotToAffect(point, statements.get(0));

        boolean waits = pending.mayAffect(
                point,
                statements,
                work -> node.readers.read(
                        RequestContext.ofNode(TIMEOUT, TIMEOUT), reader -> work.apply(reader.connection)));

        assertThat(wasKnownNotTo && waits).as(query).isFalse();
        assertThat(pending.isKnownNotToAffect(point, statements.get(0)))
                .as(query)
                .isEqualTo(!waits);
        return waits;
    }

    @Test
    void aReadWaitsOnlyForWritesToItsTables() throws IOException {
        node.commitElsewhere("CREATE INDEX i ON b(v)", "ANALYZE");
        node.commitElsewhere("WITH replace AS (SELECT v FROM b) UPDATE a SET v = (SELECT v FROM replace)");

        assertThat(waits("SELECT * FROM a")).isTrue();
        assertThat(waits("SELECT * FROM b")).isFalse();
        assertThat(waits("PRAGMA index_list(b)")).isTrue();
    }

    @Test
    void anEntryThatReplacesAnUncommittedOneIsJudgedByItself() throws IOException {
        node.commitElsewhere("INSERT INTO a VALUES(1)");
        assertThat(waits("SELECT * FROM b")).isFalse();
        CommittedEntry replaced = node.unapplied.get(0);
        node.commitElsewhere("INSERT INTO b VALUES(1)");
        ByteBuffer command = node.unapplied.get(1).command();

        node.unapplied.clear();
        node.unapplied.add(new CommittedEntry(replaced.index(), replaced.term() + 1, replaced.header(), command, null));

        assertThat(waits("SELECT * FROM b")).isTrue();
    }

    @Test
    void anEntryIsJudgedAgainOnceTheSchemaBeforeItHasChanged() throws IOException {
        node.commitElsewhere("CREATE TRIGGER copy AFTER INSERT ON a BEGIN INSERT INTO b VALUES(1); END");
        node.commitElsewhere("INSERT INTO a VALUES(1)");
        assertThat(waits("SELECT * FROM b")).isTrue();

        node.machine.apply(List.of(node.unapplied.remove(0)));

        assertThat(waits("SELECT * FROM b")).isTrue();
        assertThat(waits("SELECT 1")).isFalse();
    }

    @Test
    void aFileWithTheSameSchemaVersionIsAnalyzedAnew() throws IOException {
        apply("CREATE VIEW v AS SELECT * FROM a");
        node.commitElsewhere("INSERT INTO b VALUES(1)");
        assertThat(waits("SELECT * FROM v")).isFalse();
        Path copy = directory.resolve("copy");
        try (SingleNode other = new SingleNode(directory.resolve("other"), 1)) {
            other.commitElsewhere("CREATE TABLE a(v)", "CREATE TABLE b(v)", "CREATE VIEW v AS SELECT * FROM b");
            other.catchUp();
            other.machine.copyTo(copy);
        }

        node.machine.replaceWith(copy);

        assertThat(waits("SELECT * FROM v")).isTrue();
        assertThat(waits("SELECT * FROM a")).isFalse();
    }

    /** If the schema's version changed without a new generation, every read would wait from then on. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "ANALYZE",
                "REINDEX",
                "PRAGMA user_version = 3",
                "PRAGMA watch = 'a'",
                "CREATE TEMP TABLE t(v)",
                "CREATE TABLE a(again)",
                "CREATE VIRTUAL TABLE f USING fts4(v)",
                "ALTER TABLE a ADD COLUMN w"
            })
    void unrelatedReadsStillDoNotWaitAfter(String statement) throws IOException {
        apply(statement);
        node.commitElsewhere("DELETE FROM a");

        assertThat(waits("SELECT * FROM b")).isFalse();
    }
}
