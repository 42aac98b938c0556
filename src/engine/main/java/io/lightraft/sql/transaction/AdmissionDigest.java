package io.lightraft.sql.transaction;

import io.lightraft.sql.analysis.AnalyzedSchema;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.schema.SchemaObject;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sums up the data by which a node admits a query: the logins, and the views, which decide whether it is too complex. The
 * leader checks neither, so it runs a lagging node's query only if both nodes have the same. Thread-safe.
 */
final class AdmissionDigest {

    private record Known(Map<String, String> registry, AnalyzedSchema schema, String digest) {}

    private final SqliteStateMachine machine;
    private volatile @Nullable Known known;

    AdmissionDigest(SqliteStateMachine machine) {
        this.machine = machine;
    }

    String current() {
        Map<String, String> registry = machine.registry();
        AnalyzedSchema schema = machine.analyzer().schema();
        Known last = known;
        if (last == null || last.schema != schema || !last.registry.equals(registry)) {
            last = new Known(registry, schema, digest(registry, schema));
            known = last;
        }
        return last.digest;
    }

    private static String digest(Map<String, String> registry, AnalyzedSchema schema) {
        Stream<String> logins = registry.entrySet().stream()
                .filter(entry -> Command.Register.isOfLogin(entry.getKey()))
                .map(entry -> entry.getKey() + "=" + entry.getValue());
        Stream<String> views =
                schema.catalog().objects(SchemaObject.Type.VIEW).stream().map(SchemaObject::sql);
        String all = Stream.concat(logins, views).sorted().collect(Collectors.joining("\0"));
        return UUID.nameUUIDFromBytes(all.getBytes(StandardCharsets.UTF_8)).toString();
    }
}
