package io.lightraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Constants;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Checks that a skipped test is reported, however it was skipped. */
class SkippedTestsTests {

    static class Methods {

        @Test
        void aborts() {
            abort("no nc");
        }

        @Test
        @Disabled("not here")
        void disabled() {}

        @TestFactory
        Stream<DynamicTest> factory() {
            return abort("no data");
        }
    }

    static class AbortsBeforeAll {

        @BeforeAll
        static void start() {
            abort("no browser");
        }

        @Test
        void neverRuns() {}
    }

    @Disabled("another system")
    static class DisabledClass {

        @Test
        void neverRuns() {}
    }

    @Test
    void everyKindOfSkipIsReported() {
        List<String> lines = new ArrayList<>();

        LauncherFactory.create(LauncherConfig.builder()
                        .enableTestExecutionListenerAutoRegistration(false)
                        .build())
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(
                                        selectClass(Methods.class),
                                        selectClass(AbortsBeforeAll.class),
                                        selectClass(DisabledClass.class))
                                .configurationParameter(Constants.PARALLEL_EXECUTION_ENABLED_PROPERTY_NAME, "false")
                                .build(),
                        new SkippedTests(lines::add));

        assertThat(lines)
                .containsExactlyInAnyOrder(
                        "NOT TESTED: Methods, aborts(): no nc",
                        "NOT TESTED: Methods, disabled(): not here",
                        "NOT TESTED: Methods, factory(): no data",
                        "NOT TESTED: SkippedTestsTests$AbortsBeforeAll: no browser",
                        "NOT TESTED: SkippedTestsTests$DisabledClass: another system");
    }

    @Test
    void theListenerIsPartOfEveryRun() {
        assertThat(ServiceLoader.load(TestExecutionListener.class)).hasAtLeastOneElementOfType(SkippedTests.class);
    }
}
