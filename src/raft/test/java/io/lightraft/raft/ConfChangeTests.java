package io.lightraft.raft;

import io.lightraft.Oracles;
import io.lightraft.raft.DataDrivenFile.Directive;
import io.lightraft.raft.api.ConfState;
import io.lightraft.raft.confchange.ConfChange.Change;
import io.lightraft.raft.confchange.ConfChangeException;
import io.lightraft.raft.confchange.Configuration;
import io.lightraft.raft.tracker.Inflights;
import io.lightraft.raft.tracker.Progress;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Checks configuration changes against etcd's test data. */
class ConfChangeTests {

    @TestFactory
    Stream<DynamicTest> agreesWithEtcd() {
        return OracleFiles.tests(
                Oracles.folder("etcd-raft", "confchange/testdata", "confchange"), () -> new Session()::answer);
    }

    /** The configuration that the directives of one file change, one after the other. */
    private static final class Session {
        private Configuration configuration = new Configuration(ConfState.EMPTY, new TreeMap<>(), this::newMember);
        private long lastIndex;

        private Progress newMember() {
            return new Progress(Math.max(lastIndex, 1), new Inflights(10, 0), true);
        }

        String answer(Directive directive) {
            List<Change> changes = Describe.parseChanges(directive.input());
            try {
                configuration = switch (directive.command().name()) {
                    case "simple" -> configuration.simple(changes);
                    case "enter-joint" ->
                        configuration.enterJoint(
                                directive.command().values("autoleave").contains("true"), changes);
                    case "leave-joint" -> configuration.leaveJoint();
                    default ->
                        throw new IllegalArgumentException(
                                "unknown command " + directive.command().name());
                };
                return Describe.configuration(configuration);
            } catch (ConfChangeException e) {
                return e.getMessage();
            } finally {
                lastIndex++;
            }
        }
    }
}
