package io.lightraft;

import org.awaitility.Awaitility;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;
import org.springframework.boot.logging.LoggingSystem;

/** Prepares the JVM for test classes that run at the same time. JUnit finds this listener by itself. */
public final class SharedJvm implements LauncherSessionListener {

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        // Spring Boot would reset Logback at each start of a node, and lose the lines of other tests meanwhile.
        System.setProperty(LoggingSystem.SYSTEM_PROPERTY, LoggingSystem.NONE);
        LoggerFactory.getILoggerFactory(); // threads that log while another initializes SLF4J get a substitute
        if (!SLF4JBridgeHandler.isInstalled()) {
            SLF4JBridgeHandler.removeHandlersForRootLogger();
            SLF4JBridgeHandler.install();
        }
        // The thread that failed may belong to another test.
        Awaitility.doNotCatchUncaughtExceptionsByDefault();
    }
}
