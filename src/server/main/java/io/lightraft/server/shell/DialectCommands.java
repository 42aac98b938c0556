package io.lightraft.server.shell;

import io.lightraft.server.dialect.DriverFailure;
import io.lightraft.server.dialect.DriverSql;
import io.lightraft.server.dialect.SessionDialect;
import io.lightraft.sql.schema.SqlDialect;
import io.lightraft.sql.text.SqlText;
import java.io.IOException;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs {@code .dialect}, and tells the user whenever the dialect changes without it. Confined to the session. */
final class DialectCommands {

    private static final String USAGE =
            "Usage: .dialect sqlite, or .dialect postgresql-15 [NAME=VALUE...], where NAME is "
                    + String.join(" or ", DriverSql.PROPERTIES);

    private final DialectBackend backend;
    private final SessionDialect dialect;
    private final ShellOutput out;

    DialectCommands(DialectBackend backend, ShellOutput out) {
        this.backend = backend;
        this.dialect = backend.dialect();
        this.out = out;
    }

    /** Returns a line that names the dialect and the zone. */
    String description() {
        ZoneId zone = backend.isPostgresql() ? backend.driver().zone() : ZoneId.of("UTC");
        return "Dialect: " + dialect.current() + ". Time zone: " + zone + ".\n";
    }

    /** @param hasTransaction whether the user has yet to end one, even if it is lost */
    void run(List<String> words, boolean hasTransaction, ResultPrinter printer) throws IOException {
        if (words.isEmpty()) {
            dialect.look();
            out.write(description());
            return;
        }
        Optional<SqlDialect> named = SqlDialect.named(words.get(0));
        Map<String, String> properties = new HashMap<>();
        for (String word : words.subList(1, words.size())) {
            String[] parts = word.split("=", 2);
            if (parts.length < 2
                    || !DriverSql.PROPERTIES.contains(parts[0])
                    || named.equals(Optional.of(SqlDialect.SQLITE))) {
                printer.error("invalid argument \"" + word + "\". " + USAGE);
                return;
            }
            properties.put(parts[0], parts[1]);
        }
        if (named.isEmpty()) {
            printer.error("unknown dialect \"" + words.get(0) + "\". " + USAGE);
        } else if (hasTransaction) {
            printer.error("a transaction is open. COMMIT or ROLLBACK it first.");
        } else {
            choose(named.get(), properties, printer);
        }
    }

    private void choose(SqlDialect chosen, Map<String, String> properties, ResultPrinter printer) throws IOException {
        try {
            if (!properties.isEmpty()) {
                backend.driver().reconnectWith(properties);
            }
            dialect.choose(chosen);
            out.confirm(description());
        } catch (DriverFailure e) {
            printer.error(String.valueOf(e.getMessage()));
        }
    }

    /** Runs something that may find the database's dialect. Queued statements keep the one that they were typed in. */
    void following(Runnable search) throws IOException {
        SqlDialect before = dialect.current();
        search.run();
        if (dialect.current() != before) {
            backend.flush();
            out.confirm(description());
        }
    }

    /** Changes to SQLite's SQL if this statement shows that a dump has begun. */
    void beforeStatement(String sql) throws IOException {
        if (dialect.beginsDump(sql)) {
            out.confirm("This looks like a dump, so the transaction runs in SQLite's SQL.\n");
        }
    }

    /**
     * Notes the first statement of a dump, and returns to PostgreSQL's SQL after its last. A PRAGMA also goes to SQLite's
     * session, which dumps and {@code .import} use.
     */
    void afterStatement(TypedStatement typed) throws IOException {
        SqlText text = typed.parsed().text();
        if (backend.isInTransaction()) {
            return;
        }
        if (backend.isPostgresql() && text.kind() == SqlText.Kind.SETTING) {
            ResultPrinter printer = new ResultPrinter(out, typed.line());
            backend.query(typed.given(), (code, message) -> printer.failed(code, message)); // prints nothing else
        }
        dialect.afterStatement(text);
    }
}
