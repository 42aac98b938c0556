package io.lightraft.sql.apply;

import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Command.BuildIndex.Step;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlText;
import java.util.HashSet;
import java.util.Set;

/** Recognizes the writes that a leader still takes when its disk is almost full, as they are the way out. */
public final class Deletions {

    private static final Set<String> DELETING = Set.of("DELETE", "DROP");

    /** Statements that come with a deletion in a transaction, and add no rows. */
    private static final Set<String> HARMLESS = Set.of("BEGIN", "SAVEPOINT", "RELEASE", "ROLLBACK", "SELECT");

    private static final Set<String> OF_ROWS_AND_SCHEMA =
            Set.of("INSERT", "REPLACE", "UPDATE", "DELETE", "WITH", "VALUES", "CREATE", "ALTER", "DROP");

    private Deletions() {}

    /**
     * Whether the command deletes, and writes nothing else, apart from what its triggers do. The schema lock counts too,
     * as no instance of an application could start without it. So does a transaction: it has run on the leader, which
     * has seen what it does.
     */
    public static boolean isOnly(Command command) {
        if (command instanceof Command.BuildIndex build) {
            return build.step() == Step.ABANDON || build.step() == Step.CLEAN_UP;
        } else if (command instanceof Command.Register register) {
            return register.isOfSchemaLock();
        } else if (command instanceof Command.Assembled whole) {
            return whole.onlyDrops();
        } else if (command instanceof Command.Transaction) {
            return true;
        }
        Set<String> verbs = writingVerbs(command);
        return !verbs.isEmpty() && DELETING.containsAll(verbs);
    }

    /** Whether some statements write nothing, or only delete. */
    public static boolean addsNothing(Command.Write statements) {
        return DELETING.containsAll(writingVerbs(statements));
    }

    public static boolean onlyReads(Command.Write statements) {
        return writingVerbs(statements).isEmpty();
    }

    /** Whether SQLite counts all their changes, which it doesn't for ANALYZE or {@code PRAGMA user_version}. */
    public static boolean onlyWritesRowsAndSchema(Command.Write statements) {
        return OF_ROWS_AND_SCHEMA.containsAll(writingVerbs(statements));
    }

    private static Set<String> writingVerbs(Command command) {
        Set<String> verbs = new HashSet<>();
        command.forEachStatement(statement -> {
            String verb = SqlHead.of(statement.sql()).verb();
            boolean isSetting =
                    verb.equals("PRAGMA") && SqlText.parse(statement.sql()).setting() != null;
            if (!isSetting && !HARMLESS.contains(verb)) {
                verbs.add(verb);
            }
        });
        return verbs;
    }
}
