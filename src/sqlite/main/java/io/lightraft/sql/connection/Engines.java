package io.lightraft.sql.connection;

import io.lightraft.sql.command.Rules;
import io.lightraft.sql.text.AlterDialect;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The record of the releases of SQLite that the members run. The leader writes it through the log, so each entry finds
 * the same on every node.
 *
 * @param description such as "rules 9, SQLite 3.53.4.0 amd64 and 3.55.0.0 amd64"; empty if nothing is recorded
 */
public record Engines(String description) {

    public static final String REGISTRY_NAME = "engines";

    /** It precedes a release that no member runs any more, but to which the application may be rolled back. */
    private static final String FORMERLY = ", formerly ";

    private static final Pattern VERSION = Pattern.compile("3(\\.\\d{1,9}){2,3}");

    public static Engines in(Map<String, String> registry) {
        return new Engines(registry.getOrDefault(REGISTRY_NAME, ""));
    }

    /** Returns the record for the rules and engines of a {@code RaiseRules} command. */
    public static Engines of(int rules, String engines) {
        return new Engines("rules " + rules + ", SQLite " + engines);
    }

    /**
     * Returns what ALTER TABLE means. Releases that know no fixed dialect leave it to their own SQLite, so the other
     * nodes have to do what the oldest one does.
     */
    public AlterDialect dialect(Rules rules) {
        if (rules.fixesAlterDialect()) {
            return AlterDialect.OF_3_55;
        }
        return oldestIn(description).map(AlterDialect::of).orElse(SqliteVersion.DIALECT);
    }

    /** Whether the members, with this node, run releases on both sides of a change to ALTER TABLE. */
    public boolean areMixed() {
        return versionsIn(description.split(FORMERLY, -1)[0])
                .anyMatch(version -> AlterDialect.of(version) != SqliteVersion.DIALECT);
    }

    /**
     * Returns the engines to record next. The oldest {@link #dialect} stays until the rules fix one, because an instance
     * that is rolled back applies the entries that it has missed with its old SQLite.
     *
     * @param ofMembers empty if they are unknown
     */
    public String next(Rules rules, String ofMembers) {
        Optional<AlterDialect> present = oldestIn(ofMembers).map(AlterDialect::of);
        if (rules.fixesAlterDialect() || present.isEmpty()) {
            return ofMembers;
        }
        return oldestIn(description)
                .filter(former -> AlterDialect.of(former).compareTo(present.get()) < 0)
                .map(former -> ofMembers + FORMERLY + former)
                .orElse(ofMembers);
    }

    private static Optional<String> oldestIn(String engines) {
        return versionsIn(engines).min(Comparator.comparing(AlterDialect::of));
    }

    private static Stream<String> versionsIn(String engines) {
        return VERSION.matcher(engines).results().map(MatchResult::group);
    }
}
