package io.lightraft.sql.apply;

import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SchemaText;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.TransactionControl;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Finds the statements of a transaction that may leave something in the database. In doubt, a statement does. */
public final class LastingStatements {

    private record Savepoint(String name, int statements) {}

    private LastingStatements() {}

    /**
     * Leaves out what ROLLBACK TO has undone, and what only concerns TEMP objects.
     *
     * @param isInDatabase whether the main database has an object of that name
     */
    public static Command.Write of(List<Statement> transaction, Predicate<String> isInDatabase) {
        return new Command.Write(withoutTemporary(withoutUndone(transaction), isInDatabase), Command.Mode.ATOMIC);
    }

    private static List<Statement> withoutUndone(List<Statement> statements) {
        List<Statement> kept = new ArrayList<>();
        List<Savepoint> open = new ArrayList<>();
        for (Statement statement : statements) {
            TransactionControl control = TransactionControl.parse(statement.sql());
            if (!control.isSavepoint()) {
                kept.add(statement);
                continue;
            }
            int named = open.stream().map(Savepoint::name).toList().lastIndexOf(control.savepoint());
            if (control.kind() == TransactionControl.Kind.SAVEPOINT) {
                open.add(new Savepoint(control.savepoint(), kept.size()));
            } else if (named >= 0 && control.kind() == TransactionControl.Kind.RELEASE) {
                open.subList(named, open.size()).clear();
            } else if (named >= 0) {
                kept.subList(open.get(named).statements, kept.size()).clear();
                open.subList(named + 1, open.size()).clear();
            }
        }
        return kept;
    }

    private static List<Statement> withoutTemporary(List<Statement> statements, Predicate<String> isInDatabase) {
        List<Statement> kept = new ArrayList<>();
        Set<String> temporary = new HashSet<>();
        for (Statement statement : statements) {
            SqlHead head = SqlHead.of(statement.sql());
            if (head.word().equals("TRIGGER")) {
                return statements; // with it, a write to a TEMP table may reach any other
            }
            boolean creates = head.verb().equals("CREATE");
            boolean createsIndex = creates && head.word().equals("INDEX");
            String table =
                    createsIndex ? SchemaText.indexedTable(statement.sql()).orElse(null) : head.table();
            if (table != null && head.temporary() && creates) {
                temporary.add(AsciiCase.lower(table));
            }
            boolean namesTemporary = table != null
                    && (createsIndex || !creates)
                    && temporary.contains(AsciiCase.lower(table))
                    && !isInDatabase.test(table);
            if (!head.temporary() && !namesTemporary) {
                kept.add(statement);
            }
        }
        return kept;
    }
}
