package io.lightraft.backup.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.backup.store.api.Place;
import io.lightraft.backup.store.api.Place.FileInfo;
import io.lightraft.backup.store.api.PlaceException;
import io.lightraft.backup.store.api.PlaceSettings;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the behaviour that all kinds of place share. */
@ParameterizedClass
@EnumSource
class PlaceTests {

    enum Kind {
        FOLDER(2 << 20) {
            @Override
            Place open(Path directory) throws IOException {
                return Places.open(new PlaceSettings(directory.toString(), null, null, null));
            }
        },
        ENCRYPTED(3 << 20) {
            @Override
            Place open(Path directory) throws IOException {
                Path key = Files.writeString(directory.resolve(".key"), "0123456789abcdef".repeat(4));
                return Places.open(new PlaceSettings(directory.toString(), null, null, key));
            }
        },
        S3((16 << 20) + 1) {
            @Override
            Place open(Path directory) throws IOException {
                return STORE.open(directory.getFileName() + "/a prefix+%41&?#<ü>/'\"");
            }
        };

        /** A size that this kind of place stores in more than one part. */
        private final int large;

        Kind(int large) {
            this.large = large;
        }

        abstract Place open(Path directory) throws IOException;
    }

    private static final S3Store STORE = S3Store.start();

    @AfterAll
    static void stopStore() {
        STORE.close();
    }

    @Parameter
    Kind kind;

    @TempDir
    Path directory;

    private Place place;

    @BeforeEach
    void open() throws IOException {
        place = kind.open(directory);
    }

    @AfterEach
    void close() {
        place.close();
    }

    @Test
    void hasWhatWasWritten() throws IOException {
        long bytes = write("log/1-2", "hello");

        assertThat(read("log/1-2")).isEqualTo("hello");
        assertThat(place.list("")).containsExactly(new FileInfo("log/1-2", bytes));
    }

    @Test
    void hasAnEmptyPiece() throws IOException {
        long bytes = place.write("empty", out -> {});

        assertThat(read("empty")).isEmpty();
        assertThat(place.list("")).containsExactly(new FileInfo("empty", bytes));
    }

    @Test
    void replacesWhatHasTheSameName() throws IOException {
        write("a", "a long first one");
        write("a", "second");

        assertThat(read("a")).isEqualTo("second");
        assertThat(names("")).containsExactly("a");
    }

    @Test
    void listsWhatBeginsSoAtAnyDepthInOrder() throws IOException {
        for (String name : List.of("b/log/2", "b/log/10", "b/log-old/1", "b/lo", "b/copy/x/y/z", "a", "c")) {
            write(name, name);
        }

        assertThat(names("b/log")).containsExactly("b/log-old/1", "b/log/10", "b/log/2");
        assertThat(names("b/log/")).containsExactly("b/log/10", "b/log/2");
        assertThat(names("b/copy/x/")).containsExactly("b/copy/x/y/z");
        assertThat(names("b/log/2")).containsExactly("b/log/2");
        assertThat(names("d")).isEmpty();
        assertThat(names("")).containsExactly("a", "b/copy/x/y/z", "b/lo", "b/log-old/1", "b/log/10", "b/log/2", "c");
    }

    @Test
    void hasNothingUnderANameThatIsOnlyTheBeginningOfOthers() throws IOException {
        write("log/1", "1");

        assertThatThrownBy(() -> read("log")).isInstanceOf(NoSuchFileException.class);
        place.delete("log");
        assertThat(read("log/1")).isEqualTo("1");
    }

    @Test
    void saysWhenThereIsNone() {
        assertThatThrownBy(() -> read("log/9"))
                .isInstanceOf(NoSuchFileException.class)
                .hasMessageContaining("log/9");
    }

    @Test
    void deletes() throws IOException {
        write("a/1", "1");
        write("a/2", "2");

        place.delete("a/1");
        place.delete("a/1");

        assertThat(names("")).containsExactly("a/2");
        assertThatThrownBy(() -> read("a/1")).isInstanceOf(NoSuchFileException.class);
    }

    @Test
    void keepsNothingOfABodyThatWasCancelled() throws IOException {
        write("a", "first");
        IOException cancelled = new IOException("cancelled");

        for (int bytes : new int[] {0, 10, 100_000}) {
            assertThatThrownBy(() -> place.write("a", out -> {
                        try (GZIPOutputStream packed = new GZIPOutputStream(out)) { // closes out too
                            packed.write(random(bytes));
                            throw cancelled;
                        }
                    }))
                    .isSameAs(cancelled);
        }

        assertThat(read("a")).isEqualTo("first");
        assertThat(names("")).containsExactly("a");
    }

    @Tag("thorough")
    @Test
    void takesBodiesOfAnySizeWithoutKnowingIt() throws IOException {
        for (int bytes : new int[] {1, 1 << 16, (1 << 16) + 1, 1 << 20, (1 << 20) + 1, kind.large}) {
            long stored = place.write("large", out -> {
                byte[] body = random(bytes);
                out.write(body[0]);
                out.write(body, 1, bytes - 1);
            });

            try (InputStream in = place.read("large")) {
                assertThat(in.readAllBytes()).isEqualTo(random(bytes));
            }
            assertThat(place.list("")).containsExactly(new FileInfo("large", stored));
        }
    }

    @Test
    void letsABodyCloseTheStream() throws IOException {
        place.write("packed", out -> {
            try (GZIPOutputStream packed = new GZIPOutputStream(out)) {
                packed.write("hello".getBytes(UTF_8));
            }
        });

        try (InputStream in = new GZIPInputStream(place.read("packed"))) {
            assertThat(new String(in.readAllBytes(), UTF_8)).isEqualTo("hello");
        }
    }

    @Test
    void givesAnotherWriterNeverHalfOfABody() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(4);
        try {
            List<Future<Long>> writes = threads.invokeAll(IntStream.range(0, 20)
                    .<Callable<Long>>mapToObj(i ->
                            () -> write("same/" + i % 2, Integer.toString(i).repeat(100_000)))
                    .toList());
            for (Future<Long> write : writes) {
                write.get();
            }
        } finally {
            threads.shutdownNow();
        }
        for (String name : List.of("same/0", "same/1")) {
            String body = read(name);
            assertThat(body)
                    .isEqualTo(body.substring(0, body.length() / 100_000).repeat(100_000));
        }
    }

    @Test
    void endsCallsOfOthersWhenItIsClosed() throws Exception {
        write("a", "1".repeat(3 << 20));
        ExecutorService threads = Executors.newCachedThreadPool();
        CountDownLatch started = new CountDownLatch(2);
        try {
            List<Future<?>> calls = List.of(
                    threads.submit(() -> place.write("endless", out -> {
                        started.countDown();
                        while (true) {
                            out.write(1);
                        }
                    })),
                    threads.submit(() -> {
                        started.countDown();
                        while (true) {
                            read("a");
                        }
                    }));
            started.await();

            place.close();

            for (Future<?> call : calls) {
                assertThatThrownBy(() -> call.get(5, TimeUnit.SECONDS))
                        .cause()
                        .isInstanceOf(PlaceException.class)
                        .hasMessageContaining("closed");
            }
            assertThatThrownBy(() -> place.list("")).hasMessageContaining("closed");
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void refusesNamesThatNotEveryPlaceCanHave() {
        for (String name : List.of("", "/a", "a/", "a//b", "../a", "a/../b", "a/.", ".a")) {
            assertThatThrownBy(() -> write(name, "x")).as(name).isInstanceOf(IllegalArgumentException.class);
            assertThatThrownBy(() -> read(name)).as(name).isInstanceOf(IllegalArgumentException.class);
            assertThatThrownBy(() -> place.delete(name)).as(name).isInstanceOf(IllegalArgumentException.class);
        }
    }

    private static byte[] random(int bytes) {
        byte[] result = new byte[bytes];
        new Random(bytes).nextBytes(result);
        return result;
    }

    private long write(String name, String body) throws IOException {
        return place.write(name, out -> out.write(body.getBytes(UTF_8)));
    }

    private String read(String name) throws IOException {
        try (InputStream in = place.read(name)) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    private List<String> names(String prefix) throws IOException {
        return place.list(prefix).stream().map(FileInfo::name).toList();
    }
}
