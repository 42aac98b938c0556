package io.lightraft.jdbc;

import static io.lightraft.cluster.fixture.LocalCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;

/** Runs the job queue of {@code docs/job-queue.md}, with the SQL that is on that page. */
@Timeout(120)
class JobQueueTests {

    private static final int WORKERS = 8;
    private static final int LONG_LEASE = 3600;

    record Job(long id, int attempt, String payload) {}

    private final OneNode node = OneNode.shared();
    private final JdbcClient db = JdbcClient.create(new SimpleDriverDataSource(new Driver(), node.url));

    @BeforeEach
    void createTable() throws IOException {
        for (String statement : sql("table").split(";\n")) {
            db.sql(statement).update();
        }
    }

    @AfterEach
    void giveNodeBack() {
        node.close();
    }

    @Test
    void workersShareTheJobsAndEachJobRunsOnce() throws Exception {
        List<String> payloads = addJobs(60);

        List<List<String>> done = onAllWorkers(() -> {
            List<String> own = new ArrayList<>();
            for (Optional<Job> job = claim(LONG_LEASE); job.isPresent(); job = claim(LONG_LEASE)) {
                own.add(job.get().payload());
                assertThat(finish(job.get())).isTrue();
            }
            return own;
        });

        assertThat(done.stream().flatMap(List::stream)).containsExactlyInAnyOrderElementsOf(payloads);
        assertThat(jobsLeft()).isZero();
    }

    @Test
    void allWorkersAreInsideAJobAtOnceAndCanStillWrite() throws Exception {
        List<String> payloads = addJobs(WORKERS);
        CyclicBarrier allClaimed = new CyclicBarrier(WORKERS);

        List<String> claimed = onAllWorkers(() -> {
            Job job = claim(LONG_LEASE).orElseThrow();
            allClaimed.await(60, TimeUnit.SECONDS);
            add("after " + job.payload());
            return job.payload();
        });

        assertThat(claimed).containsExactlyInAnyOrderElementsOf(payloads);
        assertThat(jobsLeft()).isEqualTo(2 * WORKERS);
    }

    @Test
    void anExpiredLeaseGoesToAnotherWorkerAndTheFirstCanNeitherExtendNorFinishIt() throws IOException {
        add("mail");
        Job first = claim(1).orElseThrow();

        Job second = soon().until(() -> claim(LONG_LEASE), Optional::isPresent).orElseThrow();

        assertThat(second).isEqualTo(new Job(first.id(), 2, "mail"));
        assertThat(extend(first)).isFalse();
        assertThat(finish(first)).isFalse();
        assertThat(finish(second)).isTrue();
    }

    @Test
    void aLateWorkerCannotFinishAJobThatWasAddedSince() throws IOException {
        add("old");
        Job late = claim(0).orElseThrow();
        finish(claim(LONG_LEASE).orElseThrow());
        add("new");
        Job next = claim(LONG_LEASE).orElseThrow();

        assertThat(finish(late)).isFalse();
        assertThat(finish(next)).isTrue();
    }

    @Test
    void anExtendedLeaseKeepsTheJobHidden() throws IOException {
        add("mail");
        Job job = claim(0).orElseThrow();

        assertThat(extend(job)).isTrue();

        assertThat(claim(LONG_LEASE)).isEmpty();
    }

    @Test
    void aJobThatFailedFiveTimesStaysAndIsNotClaimedAgain() throws IOException {
        add("poison");
        for (int attempt = 1; attempt <= 5; attempt++) {
            assertThat(claim(0)).map(Job::attempt).contains(attempt);
        }

        assertThat(claim(0)).isEmpty();
        assertThat(jobsLeft()).isOne();
    }

    @Test
    void aClaimUsesTheIndex() throws IOException {
        List<String> plan = db.sql("EXPLAIN QUERY PLAN " + sql("claim"))
                .param("lease", LONG_LEASE)
                .query((row, number) -> row.getString("detail"))
                .list();

        assertThat(plan).anyMatch(step -> step.contains("INDEX job_due")).noneMatch(step -> step.startsWith("SCAN"));
    }

    private List<String> addJobs(int count) throws IOException {
        List<String> payloads =
                IntStream.range(0, count).mapToObj(i -> "job " + i).toList();
        for (String payload : payloads) {
            add(payload);
        }
        return payloads;
    }

    private void add(String payload) throws IOException {
        db.sql(sql("add")).param("payload", payload).update();
    }

    private Optional<Job> claim(int lease) throws IOException {
        return db.sql(sql("claim")).param("lease", lease).query(Job.class).optional();
    }

    private boolean extend(Job job) throws IOException {
        return forLease("extend", job).param("lease", LONG_LEASE).update() == 1;
    }

    private boolean finish(Job job) throws IOException {
        return forLease("finish", job).update() == 1;
    }

    private JdbcClient.StatementSpec forLease(String name, Job job) throws IOException {
        return db.sql(sql(name)).param("id", job.id()).param("attempt", job.attempt());
    }

    private int jobsLeft() {
        return db.sql("SELECT count(*) FROM job").query(Integer.class).single();
    }

    private static <T> List<T> onAllWorkers(Callable<T> worker) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(WORKERS);
        try {
            List<T> results = new ArrayList<>();
            for (Future<T> result : threads.invokeAll(Collections.nCopies(WORKERS, worker))) {
                results.add(result.get());
            }
            return results;
        } finally {
            threads.shutdownNow();
        }
    }

    /** Returns the page's block of SQL whose first line is a comment with this name. */
    private static String sql(String name) throws IOException {
        Matcher block = Pattern.compile("(?s)```sql\\s+-- " + name + "\\s(.*?)```")
                .matcher(Files.readString(Path.of("docs/job-queue.md")));
        assertThat(block.find()).as("the page has the SQL for %s", name).isTrue();
        return block.group(1).strip();
    }
}
