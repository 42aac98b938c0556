package io.lightraft.sql.analysis;

import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.ImportStep;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.schema.Dependencies;
import io.lightraft.sql.schema.SchemaCatalog;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SchemaText;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.SqlTexts;
import io.lightraft.sql.text.TextCache;
import io.lightraft.sql.text.Token;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Collects the tables that some commands may write, judging by the schema before them. A command that changes the
 * schema therefore writes every table, except for those of a slow migration that affect no other: a table or an index
 * that is created, altered or dropped. Not thread-safe.
 */
public final class CommandWrites {

    /** The settings with which a write reaches the most tables. A transaction may change its own midway. */
    private static final Settings WIDEST =
            Settings.NONE.with(Setting.FOREIGN_KEYS, true).with(Setting.RECURSIVE_TRIGGERS, true);

    /** How many new statements are compiled. With more, that could take as long as waiting for them to be applied. */
    private static final int MAX_COMPILED = 200;

    private static final TableSet STATISTICS = TableSet.of("sqlite_stat1", "sqlite_stat4");

    private final StatementAnalyzer analyzer;
    private final int generation;
    private TableSet written = TableSet.NONE;

    /** Tables that get a unique index, after which a REPLACE may delete from them, and so write to others. */
    private TableSet newlyUnique = TableSet.NONE;

    /** The names of tables that are created, altered or dropped, or lose an index, and of the views that use them. */
    private TableSet redefined = TableSet.NONE;

    private SchemaCatalog catalog = SchemaCatalog.EMPTY;
    private int compiled;

    public CommandWrites(StatementAnalyzer analyzer, int generation) {
        this.analyzer = analyzer;
        this.generation = generation;
    }

    public TableSet tables() {
        return written.intersects(newlyUnique) ? TableSet.ALL : written;
    }

    /**
     * Whether the commands may change a query's answer. SQLite doesn't read a table whose join makes no difference, but
     * that depends on the table's definition and its unique indexes. So DDL counts for every table that a query names.
     *
     * @param reads the tables that the query reads in the schema before them
     */
    public boolean mayAffect(SqlText query, TableSet reads) {
        if (tables().isAll() || reads.intersects(tables())) {
            return true;
        }
        return !redefined.isEmpty()
                && SqlLexer.tokens(query.sql()).stream()
                        .anyMatch(token -> redefined.mayContain(AsciiCase.lower(token.text())));
    }

    public void add(CommandWrites other) {
        redefined = redefined.union(other.redefined);
        written = written.union(other.written);
        newlyUnique = newlyUnique.union(other.newlyUnique);
    }

    public void addEverything() {
        written = TableSet.ALL;
    }

    public void add(Command command) {
        if (affectsNoQuery(command)) {
            return;
        }
        Optional<SchemaCatalog> before = analyzer.catalogOf(generation);
        if (before.isEmpty()) {
            addEverything();
            return;
        }
        catalog = before.get();
        if (command instanceof Command.Write) {
            command.forEachStatement(statement -> addStatement(statement.sql()));
        } else if (command instanceof Command.Transaction transaction) {
            transaction.statements().forEach(this::addRecorded);
        } else if (command instanceof Command.Import rows) {
            rows.steps().forEach(this::addImportStep);
        } else if (command instanceof Command.BuildIndex build) {
            addStatement(build.sql()); // a step changes no more than the whole CREATE INDEX would
        } else if (command instanceof Command.SetStatistics) {
            written = written.union(STATISTICS);
        } else {
            addEverything();
        }
    }

    private static boolean affectsNoQuery(Command command) {
        return command instanceof Command.Part
                || (command instanceof Command.Assembled whole && whole.onlyDrops())
                || command instanceof Command.HashContent
                || command instanceof Command.Prebuild
                || (command instanceof Command.Register register && register.isOfSchemaLock());
    }

    /** An import's INSERT can't be compiled here, as its rows are attached only while it is applied. */
    private void addImportStep(ImportStep step) {
        if (step.kind() == ImportStep.Kind.STATEMENT) {
            addStatement(step.sql());
        } else if (step.kind() == ImportStep.Kind.INSERT) {
            addIfIsolated(SqlHead.of(step.sql()));
        }
    }

    private void addRecorded(RecordedStatement recorded) {
        if (recorded.rows().isPresent()) {
            written = written.union(TableSet.of(recorded.rows().get().tables()));
        } else if (recorded.overlay().isPresent()) { // the schema doesn't have its triggers
            addEverything();
        } else {
            addStatement(recorded.statement().sql());
        }
    }

    private void addStatement(String sql) {
        if (written.isAll() || !TextCache.accepts(sql)) {
            addEverything();
            return;
        }
        SqlText text = SqlTexts.one(sql);
        noteRedefined(text);
        if (text.kind() == SqlText.Kind.WRITE && creates("TABLE", sql)) {
            addIfIsolated(text.head());
            return;
        }
        if (text.kind() == SqlText.Kind.WRITE && text.head().verb().equals("DROP")) {
            addDropped(text.head());
            return;
        }
        Optional<String> narrowed = SchemaText.tableThatLosesColumn(text);
        if (narrowed.isPresent()) {
            written = written.union(TableSet.of(narrowed.get()));
            return;
        }
        if (creates("UNIQUE", sql)) {
            addUniqueIndex(sql);
        }
        TableSet writes = writes(text);
        if (writes.isAll() && compiled <= MAX_COMPILED && staysInItsTable(text)) {
            addIfIsolated(SqlHead.of(sql));
        } else {
            written = written.union(writes);
        }
    }

    /**
     * Whether a statement whose program tells nothing writes only its own table, if that is isolated. A change of rows may
     * name a table or column that an earlier statement adds, or read its rows from the stored parts, which clients
     * may not. A renamed table gets the children of its new name.
     */
    private boolean staysInItsTable(SqlText text) {
        if (text.kind() != SqlText.Kind.WRITE) {
            SqlHead head = SqlHead.of(text.sql());
            return text.kind() == SqlText.Kind.REFUSED && head.countsRows() && !head.changesSchema();
        } else if (text.head().verb().equals("ALTER")) {
            return SqlLexer.tokens(text.sql()).stream().map(Token::text).noneMatch(catalog::mayPassOnWrites);
        }
        return text.head().countsRows() && !text.head().changesSchema();
    }

    /** A new index is left out: it changes no answer, and a query that names it can't be compiled yet. */
    private void noteRedefined(SqlText text) {
        SqlHead head = text.head();
        String name = head.table();
        if (name == null || head.countsRows()) {
            return;
        }
        Set<String> tables = new HashSet<>();
        SchemaObject existing = catalog.find(name);
        if (head.word().equals("TABLE")) {
            tables.add(AsciiCase.lower(name)); // even a new table may hide a function, such as json_each
            SchemaText.newNameOfTable(text.sql()).map(AsciiCase::lower).ifPresent(tables::add);
        } else if (head.verb().equals("DROP") && existing != null) {
            tables.add(AsciiCase.lower(existing.table()));
        } else {
            return;
        }
        Dependencies views = Dependencies.byNames(catalog.objects(SchemaObject.Type.VIEW));
        redefined = redefined.union(TableSet.of(views.usersOf(tables).keySet()));
    }

    private void addDropped(SqlHead head) {
        String name = head.table();
        SchemaObject index = name != null && head.word().equals("INDEX") ? catalog.find(name) : null;
        if (index != null) {
            written = written.union(TableSet.of(index.table()));
        } else if (head.word().equals("TABLE")) {
            addIfIsolated(head);
        } else {
            addEverything();
        }
        written = written.union(STATISTICS);
    }

    /** Whether a statement begins with CREATE and the given keyword. */
    private static boolean creates(String keyword, String sql) {
        SqlLexer lexer = new SqlLexer(sql);
        Token first = lexer.next();
        Token second = lexer.next();
        return first != null && first.isWord("CREATE") && second != null && second.isWord(keyword);
    }

    private TableSet writes(SqlText text) {
        StatementAnalysis known = analyzer.cached(generation, WIDEST, text);
        if (known != null) {
            return known.writes();
        }
        if (text.kind() == SqlText.Kind.READ) {
            return TableSet.NONE;
        }
        return ++compiled > MAX_COMPILED
                ? TableSet.ALL
                : analyzer.analyze(generation, WIDEST, text).writes();
    }

    /** Adds a table that may not exist yet, or everything if a write to it can spread. */
    private void addIfIsolated(SqlHead head) {
        String table = head.table();
        if (table == null || catalog.mayPassOnWrites(table)) {
            addEverything();
        } else {
            written = written.union(TableSet.of(table, "sqlite_sequence"));
        }
    }

    private void addUniqueIndex(String sql) {
        SchemaText.indexedTable(sql)
                .filter(catalog::mayPassOnWrites)
                .ifPresent(table -> newlyUnique = newlyUnique.union(TableSet.of(table)));
    }
}
