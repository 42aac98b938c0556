package io.lightraft.sql.function;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.ChildJvm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.sqlite.SQLiteConnection;

/** The cluster's time zone is UTC, whatever a node's TZ variable says. */
@Tag("thorough")
class ProcessZoneTests {

    private static final List<String> CALLS = List.of(
            "datetime('2024-07-01 12:00', 'localtime')",
            "datetime('2024-07-01 12:00', 'utc', '+1 day')",
            "datetime('2024-07-01 12:00', x'6c6f63616c74696d65')",
            "datetime(1720000000, 'unixepoch', 'LocalTime', 'subsec')",
            "strftime('%H', 1720000000, 'auto', 'localtime')",
            "unixepoch('2024-07-01', 'localtime')",
            "(abs(unixepoch('now', 'localtime') - unixepoch()) < 60)",
            "date('2024-07-01')");

    /** Runs in a separate process. */
    public static void main(String[] none) throws SQLException {
        System.out.println(ProcessZone.isUtc());
        try (Connection reader = DriverManager.getConnection("jdbc:sqlite::memory:");
                DateFunctions dates = DateFunctions.ofReader((SQLiteConnection) reader)) {
            dates.use(System.currentTimeMillis());
            try (PreparedStatement select = reader.prepareStatement("SELECT " + String.join(" || ' ' || ", CALLS));
                    ResultSet row = select.executeQuery()) {
                System.out.println(row.getString(1));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"UTC, true", "Europe/London, false"})
    void readersAnswerInUtc(String zone, boolean isUtc) throws IOException {
        ProcessBuilder process = new ProcessBuilder(ChildJvm.java(
                "-Duser.timezone=Asia/Tokyo", // only Java uses this setting
                "-cp",
                System.getProperty("java.class.path"),
                ProcessZoneTests.class.getName()));
        process.environment().put("TZ", zone);
        process.redirectError(ProcessBuilder.Redirect.DISCARD);
        String output = new String(process.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(output.lines())
                .containsExactly(
                        String.valueOf(isUtc),
                        "2024-07-01 12:00:00 2024-07-02 12:00:00 2024-07-01 12:00:00 2024-07-03 09:46:40.000 09 1719792000"
                                + " 1 2024-07-01");
    }
}
