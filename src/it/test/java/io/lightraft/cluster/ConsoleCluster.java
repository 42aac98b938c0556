package io.lightraft.cluster;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** A cluster and a browser that the tests of a class share. No test may violate the content security policy. */
@ResourceLock("the static fields of ConsoleCluster")
abstract class ConsoleCluster {

    @TempDir
    static Path directory;

    static LocalCluster cluster;
    static Browser browser;

    @BeforeAll
    static void start() {
        cluster = new LocalCluster(
                new ClusterFiles(directory, 5_000, "slowStatementMs = 50\ntransactionIdleContendedMs = 60000\n"));
        browser = Browser.open(cluster.files.http(0));
        cluster.startAll();
        cluster.awaitLeader();
    }

    @AfterAll
    static void stop() {
        if (browser != null) {
            browser.close();
        }
        cluster.close();
    }

    @BeforeEach
    void haveADesktop() {
        browser.resize(1280, 900);
    }

    @AfterEach
    void thePolicyHolds() {
        browser.assertNothingViolatedThePolicy();
    }

    static void page(String name) {
        browser.go("/readyz"); // forces a reload: otherwise only the part after the # would change
        browser.go("/console/#" + name);
    }
}
