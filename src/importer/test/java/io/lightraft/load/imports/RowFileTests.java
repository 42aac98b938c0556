package io.lightraft.load.imports;

import static io.lightraft.sql.command.ImportStep.PAGE_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.command.ImportStep;
import io.lightraft.sql.connection.Queries;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.InflaterInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** SQLite itself checks the files. */
class RowFileTests {

    @TempDir
    Path directory;

    @Test
    void writesNoRows() throws Exception {
        assertReadsBack(IntStream.of());
    }

    @Test
    void writesRowsAroundEachLimitOfAPage() throws Exception {
        assertReadsBack(IntStream.of(20, 80, 1 << 14, PAGE_BYTES, 2 * PAGE_BYTES, 2 * PAGE_BYTES + 4_080)
                .flatMap(limit -> IntStream.range(Math.max(0, limit - 60), limit + 10)));
    }

    @Test
    void writesMoreLeavesThanOneParentHolds() throws Exception {
        assertReadsBack(IntStream.generate(() -> PAGE_BYTES / 2).limit(2_200));
    }

    private void assertReadsBack(IntStream lengths) throws Exception {
        List<Integer> written = lengths.boxed().toList();
        Path packed = directory.resolve("packed");
        long bytes;
        try (RowFile rows = new RowFile(packed, new RowLimit(Integer.MAX_VALUE, "none"), count -> {})) {
            for (int length : written) {
                rows.add(length, new Object[] {"x".repeat(length), -(1L << 40)});
            }
            rows.widen(3);
            bytes = rows.finish();
        }
        Path file = directory.resolve("rows.db");
        try (InputStream in = new InflaterInputStream(Files.newInputStream(packed));
                RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
            for (long at = PAGE_BYTES; at <= bytes; at += PAGE_BYTES) {
                out.seek(at % bytes);
                out.write(in.readNBytes(PAGE_BYTES));
            }
        }
        try (Connection plain = DriverManager.getConnection("jdbc:sqlite:" + file)) {
            assertThat(Queries.list(plain, "PRAGMA integrity_check", row -> row.getString(1)))
                    .containsExactly("ok");
            String intact = "SELECT line FROM " + ImportStep.TABLE
                    + " WHERE length(c0) = line AND c1 = -(1 << 40) AND c2 IS NULL";
            assertThat(Queries.list(plain, intact, row -> row.getInt(1))).isEqualTo(written);
        }
    }
}
