package io.lightraft.sql;

import io.lightraft.sql.command.Statement;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.plan.QueuedStatement;
import java.util.ArrayList;
import java.util.List;

/** A queued statement that records its answer. */
public class RecordedStatement extends RecordingSink implements QueuedStatement {

    private final ParsedStatement parsed;
    private final Dependency dependency;

    RecordedStatement(ParsedStatement parsed, Dependency dependency) {
        this.parsed = parsed;
        this.dependency = dependency;
    }

    public RecordedStatement(String sql, Dependency dependency) {
        this(ParsedStatement.parse(Statement.of(sql)).get(0), dependency);
    }

    /** Queues lines of statements, in which each statement needs the success of the one before. */
    public static List<QueuedStatement> ofLines(List<List<ParsedStatement>> lines) {
        List<QueuedStatement> queue = new ArrayList<>();
        for (List<ParsedStatement> line : lines) {
            for (int i = 0; i < line.size(); i++) {
                queue.add(new RecordedStatement(line.get(i), i == 0 ? Dependency.NONE : Dependency.SUCCESS));
            }
        }
        return queue;
    }

    @Override
    public ParsedStatement parsed() {
        return parsed;
    }

    @Override
    public Dependency dependency() {
        return dependency;
    }
}
