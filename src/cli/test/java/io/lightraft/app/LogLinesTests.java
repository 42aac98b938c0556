package io.lightraft.app;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.LoggingEvent;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import org.springframework.boot.logging.logback.WhitespaceThrowableProxyConverter;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.support.PropertiesLoaderUtils;

/** Tests a node's log lines when they contain arbitrary text from a client or another node. */
class LogLinesTests {

    private static final String[] LINE_ENDS = {"\n", "\r\n", "\r", "\u0085", "\u2028"};

    private final LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
    private final PatternLayout layout = new PatternLayout();

    @BeforeEach
    void start() throws IOException {
        layout.setContext(context);
        layout.getInstanceConverterMap().put("wEx", WhitespaceThrowableProxyConverter::new);
        layout.setPattern(PropertiesLoaderUtils.loadProperties(new ClassPathResource("application.properties"))
                .getProperty("logging.pattern.console"));
        layout.start();
    }

    private String logged(String message, @Nullable Throwable failure) {
        return layout.doLayout(
                new LoggingEvent("", context.getLogger("io.lightraft"), Level.WARN, message, failure, null));
    }

    @Test
    void aMessageIsOneLineAndCantSteerATerminal() {
        assertThat(logged("pässword of 安", null)).endsWith(" WARN  node=- pässword of 安" + System.lineSeparator());
        for (String end : LINE_ENDS) {
            assertThat(logged("no such table: t" + end + "2026-01-01 INFO forged \u001b[2J", null))
                    .endsWith("forged  [2J" + System.lineSeparator())
                    .hasLineCount(1)
                    .doesNotContain(end + "2026");
        }
    }

    @Test
    void onlyLinesOfTheLogBeginWithATime() {
        for (String end : LINE_ENDS) {
            Exception cause = new IllegalStateException("cause" + end + "2026-01-01 INFO forged");
            String lines = logged("failed", new IllegalStateException("first" + end + "2026-01-01 INFO forged", cause));
            assertThat(lines).contains("\tat " + LogLinesTests.class.getName());
            assertThat(lines.split("\\R"))
                    .filteredOn(line -> line.matches("\\S.*"))
                    .hasSize(1);
        }
    }
}
