package io.lightraft.common;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class SpreadsheetTextTests {

    private static final Pattern FORMULA = Pattern.compile("[\\t\\r\\n]|[\\s\\p{Z}\\uFEFF]*+[=+\\-@＝＋－＠]");

    private static final Pattern CONVERTED = Pattern.compile("(?i)\\s*+(true|false|#[a-z/0]++[!?]?|(?=\\D*+\\d)"
            + "(?:[\\d\\s\\p{Z}\\p{Sc}.,:/%()+-]|(?<=\\d)e(?=[\\d+-])|[ap]m|jan(?:uary)?|feb(?:ruary)?|mar(?:ch)?|apr(?:il)?"
            + "|may|june?|july?|aug(?:ust)?|sep(?:tember|t)?|oct(?:ober)?|nov(?:ember)?|dec(?:ember)?)++)\\s*+");

    private static final Pattern ISO_DATE =
            Pattern.compile("(19|[2-9]\\d)\\d\\d-\\d\\d-\\d\\d( \\d\\d:\\d\\d(:\\d\\d)?)?");

    private static final List<String> PIECES =
            List.of(("1|0|27|1|3| | |\t|\n|\r|\f|\u00A0|\u2028|\uFEFF|.|,|:|/|%|(|)|+|-|=|@|＝|－|$|€"
                            + "|\uD83B\uDCB0|\uD83B|e|E|am|PM|Jan|uary|FEB|ruary|mar|ch|apr|il|may|jun|jul|y|aug|ust|Sep|t|ember|oct"
                            + "|ober|nov|dec|true|FALSE|#|N/A|DIV/0|!|?|x|ü|2026-12-22|1850-01-01| 10:11|:12")
                    .split("\\|"));

    @Test
    void exactlyTheFormulasAndWhatASpreadsheetConvertsNeedAnApostrophe() {
        long seed = Seeds.fresh();
        Random random = new Random(seed);
        for (int i = 0; i < 100_000; i++) {
            StringBuilder pieces = new StringBuilder();
            for (int left = random.nextInt(6); left > 0; left--) {
                pieces.append(PIECES.get(random.nextInt(PIECES.size())));
            }
            String text = pieces.toString();
            boolean expected = FORMULA.matcher(text).lookingAt()
                    || (CONVERTED.matcher(text).matches()
                            && !ISO_DATE.matcher(text).matches());
            assertThat(SpreadsheetText.needsApostrophe(text))
                    .as("[%s], seed %d", text, seed)
                    .isEqualTo(expected);
        }
    }
}
