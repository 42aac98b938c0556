package io.lightraft.load;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BareCrConverterTests {

    @ParameterizedTest
    @ValueSource(strings = {"[it's]", "`it's`", "\"it's\"", "/* all */*", "/*/ it's */", "-- it's\n"})
    void convertsOnlyOutsideQuotesWhateverCameBefore(String before) {
        byte[] converted = new BareCrConverter().convert((before + "\r'a\rb'\r").getBytes(UTF_8));

        assertThat(new String(converted, UTF_8)).isEqualTo(before + "\n'a\rb'\n");
    }
}
