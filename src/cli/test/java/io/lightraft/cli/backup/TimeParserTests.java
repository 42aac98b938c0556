package io.lightraft.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.app.config.StartupException;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeParserTests {

    private static final Instant NOW = Instant.parse("2026-12-23T08:00:00.123Z");

    private static Instant parse(String text) {
        return TimeParser.parse(text, NOW, ZoneId.of("Europe/Berlin"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "2026-12-22T18:29:00Z | 2026-12-22T18:29:00Z",
                "2026-12-22T18:29Z | 2026-12-22T18:29:00Z",
                "2026-12-22 18:29:00Z | 2026-12-22T18:29:00Z",
                "2026-12-22t18:29:00.5z | 2026-12-22T18:29:00.500Z",
                "2026-12-22 18:29:00,123 UTC | 2026-12-22T18:29:00.123Z",
                "2026-12-22T18:29:00+01:00 | 2026-12-22T17:29:00Z",
                "2026-12-22 18:29:00 +0100 | 2026-12-22T17:29:00Z",
                "2026-12-22 18:29:00+01 | 2026-12-22T17:29:00Z",
                "2026-07-22 18:29:00 Europe/Berlin | 2026-07-22T16:29:00Z",
            })
    void aMomentIsTakenAsPeopleWriteIt(String text, String moment) {
        assertThat(parse(text)).isEqualTo(moment);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "2026-12-22 18:29:00 | has no time zone; use 2026-12-22T18:29Z for UTC, or 2026-12-22T18:29+01:00 for",
                "2026-12-22 | has no time of day; add one, as in 2026-12-22T18:29:00Z",
                "yesterday | is not a valid time; expected a format like 2026-12-23T08:00:00Z (UTC)",
                "18:29 | is not a valid time; expected a format like 2026-12-23T08:00:00Z (UTC)",
                "2026-02-30T18:29:00Z | is not a valid time",
                "2026-12-22T25:00:00Z | is not a valid time",
                "2026-12-22T18:29:00 PST | is not a valid time",
            })
    void whereItIsNotClearTheAnswerSaysWhatToType(String text, String advice) {
        assertThatThrownBy(() -> parse(text))
                .isInstanceOf(StartupException.class)
                .hasMessageStartingWith("\"" + text + "\" " + advice);
    }

    @ParameterizedTest
    @CsvSource({
        "8:03, 2026-12-23T07:03:00Z",
        "14:03, 2026-12-22T13:03:00Z",
        "07:30:15Z, 2026-12-23T07:30:15Z",
        "14:03 UTC, 2026-12-22T14:03:00Z",
        "2026-07-22 18:29, 2026-07-22T16:29:00Z"
    })
    void aSearchTakesTheLatestSuchTimeInTheLocalZone(String text, String moment) {
        assertThat(TimeParser.parseLocal(text, NOW, ZoneId.of("Europe/Berlin"))).isEqualTo(moment);
    }

    @ParameterizedTest
    @CsvSource({"25:00", "14:03 CEST", "2:03pm", "yesterday", "2026-07-22"})
    void anInvalidSearchTimeIsQuotedAsTyped(String text) {
        assertThatThrownBy(() -> TimeParser.parseLocal(text, NOW, ZoneId.of("Europe/Berlin")))
                .hasMessageStartingWith('"' + text + '"')
                .hasMessageContaining("like 14:03");
    }
}
