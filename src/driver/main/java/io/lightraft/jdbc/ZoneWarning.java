package io.lightraft.jdbc;

import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Warns once if the JVM has another time zone than the URL. PostgreSQL's driver would have taken the JVM's. */
final class ZoneWarning {
    private static final Set<List<ZoneId>> WARNED = ConcurrentHashMap.newKeySet();

    private ZoneWarning() {}

    static void check(ZoneId ofUrl) {
        ZoneId ofJvm = ZoneId.systemDefault();
        if (!ofJvm.normalized().getRules().equals(ofUrl.normalized().getRules()) && WARNED.add(List.of(ofJvm, ofUrl))) {
            System.getLogger("io.lightraft.jdbc")
                    .log(
                            System.Logger.Level.WARNING,
                            "The JVM's time zone is " + ofJvm + ", but now() and current_date in SQL are in " + ofUrl
                                    + ", so they don't match a LocalDateTime.now() that the application has stored. Run the JVM with -Duser.timezone="
                                    + ofUrl + ", or add zone=" + ofJvm + " to the URL of a new database.");
        }
    }
}
