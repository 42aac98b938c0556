package io.lightraft.sql.apply;

import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.text.SqlHead;
import java.util.HashSet;
import java.util.Set;

/** Recognizes the writes that a leader still takes when its disk is almost full, as they are the way out. */
public final class Deletions {

    private static final Set<String> DELETING = Set.of("DELETE", "DROP");

    /** Statements that come with a deletion in a transaction, and add no rows. */
    private static final Set<String> HARMLESS = Set.of("BEGIN", "SAVEPOINT", "RELEASE", "ROLLBACK", "SELECT");

    private Deletions() {}

    /** Whether the command deletes, and writes nothing else, apart from what its triggers do. */
    public static boolean isOnly(Command command) {
        Set<String> verbs = new HashSet<>();
        command.forEachStatement(statement -> verbs.add(verb(statement)));
        verbs.removeAll(HARMLESS);
        return !verbs.isEmpty() && DELETING.containsAll(verbs);
    }

    private static String verb(Statement statement) {
        return SqlHead.of(statement.sql()).verb();
    }
}
