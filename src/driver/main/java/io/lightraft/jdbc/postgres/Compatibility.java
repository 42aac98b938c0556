package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.keys.TableKeys;
import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.text.AssumedSchema;
import io.lightraft.jdbc.text.Insert;
import io.lightraft.jdbc.text.ParameterKind;
import io.lightraft.jdbc.text.ParsedSql;
import io.lightraft.jdbc.text.TableColumn;
import io.lightraft.jdbc.text.TypedSql;
import io.lightraft.jdbc.value.DateTimes;
import io.lightraft.jdbc.value.DeclaredType;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Decides for one connection what each statement needs to have PostgreSQL's effect. */
public final class Compatibility {

    /** Runs SQLite's SQL as it is, in the connection's transaction. */
    public interface Session extends TableKeys.Query {
        void execute(String sql) throws SQLException;

        /** Runs an index's or trigger's definition, which is in SQLite's SQL, and needs what {@code types=declared} does. */
        void executeTyped(String sql) throws SQLException;

        /** Whether each statement commits by itself. */
        boolean isAutoCommitting();

        boolean isReadCommitted();

        /** Returns a number that changes when a transaction ends. */
        long transactionNumber();

        /** Returns a way to commit a write at once, unless the transaction is of a kind that would be in its way. */
        Optional<TableKeys.Query> outsideTransaction();
    }

    /** What a statement needs. */
    public enum Handling {
        /** It is sent after {@link #rewrite}. */
        SENT,
        /** It is sent after {@link #rewrite} and {@link #draw}. */
        USES_SEQUENCES,
        /** It needs {@link #interpret}. */
        INTERPRETED,
        /** It needs {@link #set}. */
        SETTING,
        IGNORED
    }

    private static final Set<String> INTERPRETED = Set.of("CREATE", "ALTER", "DROP", "TRUNCATE", "DO", "CALL", "COPY");
    private static final Set<String> MAYBE_IGNORED = Set.of("COMMENT", "GRANT", "REVOKE", "SET", "RESET", "SHOW");

    /** In a CREATE UNIQUE INDEX, this comment lets ALTER TABLE … DROP CONSTRAINT drop the index. */
    public static final String UNIQUE_CONSTRAINT = "/* unique constraint */";

    /**
     * A statement in SQLite's SQL.
     *
     * @param castValues what is sent in the place of the program's values, by the parameter's number
     */
    public record Translated(TypedSql statement, Map<Integer, Object> castValues, Draws draws, RepeatedKeys keys) {}

    /** Tells the kinds of a statement's values, when some have been replaced by their {@link Translated#castValues}. */
    public interface Kinds {
        List<ParameterKind> with(Map<Integer, Object> castValues) throws SQLException;
    }

    /**
     * What the pass has made of a statement.
     *
     * @param assumed the {@link AssumedSchema#comment} and the {@link ZoneComment}
     * @param sent the statement with those comments
     */
    private record Rewritten(
            TypedSql statement,
            String assumed,
            TypedSql sent,
            ParameterUses parameters,
            RepeatedKeys keys,
            Draws draws) {}

    /** What a {@link Rewritten} depends on, besides the schema. */
    private record Rewriting(String sql, DataStatement.Settings settings, DataStatement.Use use)
            implements TableKeys.Derivation<Rewritten> {
        @Override
        public Rewritten from(TableColumn.Catalog tables) throws SQLException {
            try {
                AssumedSchema catalog = new AssumedSchema(tables);
                ParsedSql written = ParsedSql.of(Setval.selfContained(sql));
                Optional<Binding> binding = Binding.of(written, catalog, settings.parameterTypes());
                if (binding.isEmpty()) {
                    throw Untranslated.unreadable(sql);
                }
                DataStatement statement = new DataStatement(binding.get(), settings, use);
                AssumedSchema forForms = new AssumedSchema(catalog);
                TypedSql typed;
                try {
                    typed = statement.bind().withForms(settings.parameterKinds(), forForms, settings.dateTimes());
                } catch (UndeclaredTimeException e) {
                    throw UndeclaredTimeException.of(binding.get());
                }
                // A lookup by a number is the same in any schema, and should cost a node nothing.
                boolean assumes = !forForms.isEmpty()
                        || !typed.sql().text().equals(sql)
                        || NameChecks.hasQuotedColumn(binding.get().tree())
                        || (!settings.dateTimes().hasOneZone()
                                && binding.get()
                                        .columns()
                                        .mayBeDeclaredLater(binding.get().names()));
                String assumed = ((assumes ? catalog.comment() : "") + " "
                                + ZoneComment.of(
                                        binding.get(),
                                        tables,
                                        settings.dateTimes().session()))
                        .strip();
                return new Rewritten(
                        typed,
                        assumed,
                        typed.assuming(assumed),
                        statement.parameterUses(),
                        statement.upsertedKeys(),
                        statement.draws());
            } catch (Refusal refusal) {
                throw refusal.within(sql);
            }
        }
    }

    private final TableKeys cache;
    private final DateTimes ofUrl;
    private final boolean likeRespectsCase;
    private final SequenceUse sequenceUse = new SequenceUse();

    public final SessionVariables variables;

    public Compatibility(TableKeys cache, DateTimes dateTimes, boolean likeRespectsCase, SessionVariables variables) {
        this.variables = variables;
        this.cache = cache;
        this.ofUrl = dateTimes;
        this.likeRespectsCase = likeRespectsCase;
    }

    /** Returns the zones as they are now, since SET TIME ZONE changes the session's. */
    public DateTimes dateTimes() {
        return ofUrl.inSession(variables.zone());
    }

    private DataStatement.Settings settings(ParameterTypes parameterTypes, List<ParameterKind> kinds) {
        return new DataStatement.Settings(dateTimes(), likeRespectsCase, variables.searchPath(), parameterTypes, kinds);
    }

    private Rewriting rewriting(String sql, ParameterTypes parameterTypes, List<ParameterKind> kinds) {
        return new Rewriting(sql, settings(parameterTypes, kinds), DataStatement.Use.STATEMENT);
    }

    /** Whether a statement may need more than {@link #rewrite}. Unlike {@link #handling}, this doesn't parse it. */
    public static boolean mayStandAlone(ParsedSql sql) {
        return INTERPRETED.contains(sql.firstWord())
                || MAYBE_IGNORED.contains(sql.firstWord())
                || sql.mayCallSequences()
                || SessionVariables.isCall(sql.text());
    }

    public Handling handling(ParsedSql sql) throws SQLException {
        if (!mayStandAlone(sql) || TemporaryCopy.of(sql).isPresent()) {
            return Handling.SENT;
        } else if (SessionVariables.handles(sql)) {
            return Handling.SETTING;
        } else if (sql.isDataStatement()) {
            return callsSequences(sql) ? Handling.USES_SEQUENCES : Handling.SENT;
        } else if (Statements.isWithoutEffect(sql.text())) {
            return new Cursor(sql.text()).sees("CREATE SCHEMA") ? Handling.INTERPRETED : Handling.IGNORED;
        }
        return INTERPRETED.contains(sql.firstWord()) ? Handling.INTERPRETED : Handling.SENT;
    }

    public static boolean callsSequences(ParsedSql sql) throws SQLException {
        return sql.mayCallSequences()
                && sql.tree(Dialect.POSTGRESQL)
                        .filter(tree -> !SequenceCalls.in(tree).isEmpty())
                        .isPresent();
    }

    /** Whether a statement that has been rewritten may use {@code now()}. */
    public static boolean needsTransactionStart(ParsedSql sql) {
        return sql.text().contains(ZoneComment.START);
    }

    /** Whether {@link #rewrite} takes a statement: it is a query or a change of rows, or copies a query to a TEMP table. */
    public static boolean translates(ParsedSql sql) throws SQLException {
        return sql.isDataStatement() || TemporaryCopy.of(sql).isPresent();
    }

    /**
     * Returns a statement in SQLite's SQL.
     *
     * @param values gives the program's value for the number of a parameter
     */
    public Translated rewrite(ParsedSql sql, IntFunction<@Nullable Object> values, Kinds kinds, TableKeys.Query query)
            throws SQLException {
        Optional<TemporaryCopy> copy = TemporaryCopy.of(sql);
        ParsedSql data = copy.map(TemporaryCopy::query).map(ParsedSql::of).orElse(sql);
        if (copy.isPresent() && !dateTimes().hasOneZone()) {
            copy.get().refuseTimestamps(cache.catalog(query));
        }
        Optional<Catalogs> catalogs = Catalogs.readBy(data, variables.searchPath());
        String rows = catalogs.map(Catalogs::query).orElse(data.text());
        List<ParameterKind> givenKinds = kinds.with(Map.of());
        ParameterTypes needed = ParameterTypes.NONE;
        Rewritten usual;
        try {
            usual = cache.derive(rewriting(rows, needed, givenKinds), query);
        } catch (Refusal refusal) { // it may lack only the type of a parameter
            needed = ParameterTypes.ofAll(values, sql.parameterCount(Dialect.POSTGRESQL));
            if (needed.equals(ParameterTypes.NONE)) {
                throw refusal;
            }
            usual = cache.derive(rewriting(rows, needed, givenKinds), query);
        }
        usual.parameters.check(values, dateTimes());
        ParameterUses.Reading reading = usual.parameters.read(values, needed, dateTimes());
        Map<Integer, Object> castValues = reading.castValues();
        Rewritten rewritten = reading.types().equals(ParameterTypes.NONE) && castValues.isEmpty()
                ? usual
                : cache.derive(rewriting(rows, reading.types(), kinds.with(castValues)), query);
        if (copy.isEmpty() && catalogs.isEmpty()) {
            return new Translated(rewritten.sent, castValues, rewritten.draws, rewritten.keys);
        }
        String translated = rewritten.statement.sql().text();
        String whole = copy.map(TemporaryCopy::head).orElse("")
                + (catalogs.isPresent() ? catalogs.get().around(translated, query) : translated);
        List<TypedSql> before = new ArrayList<>();
        for (TypedSql first : rewritten.statement.before()) { // a TEMP table's query has none
            before.add(first.withText(catalogs.orElseThrow().around(first.sql().text(), query)));
        }
        TypedSql statement = rewritten.statement.withText(whole).assuming(rewritten.assumed);
        return new Translated(statement.after(before), castValues, rewritten.draws, rewritten.keys);
    }

    /** Runs a statement's calls of sequences, and returns the values of the parameters that stand for them. */
    public List<@Nullable Long> draw(Draws draws, Session session, Draws.Queries queries) throws SQLException {
        return draws.run(sequenceUse, session, queries);
    }

    /** Whether a rollback would undo the last {@link #draw}. */
    public boolean hasDrawnUncommitted() {
        return sequenceUse.isLastCallUncommitted();
    }

    /**
     * Notes that a statement has changed rows, as an INSERT may have drawn from a sequence, and an UPDATE locked one.
     *
     * @param rowid that of the last row which the connection has inserted, if the node has reported it
     */
    public void changedRows(ParsedSql sql, @Nullable Long rowid, Session session) {
        Insert insert = sql.insert();
        if (insert != null) {
            OptionalLong key = rowid == null || insert.mayUpdate() ? OptionalLong.empty() : OptionalLong.of(rowid);
            sequenceUse.inserted(insert.table(), key);
            if (!session.isAutoCommitting()) {
                sequenceUse.keys.inserted(insert.table(), sql, key, session.transactionNumber());
            }
        } else if (sql.firstWord().equals("UPDATE") && !session.isAutoCommitting()) {
            sql.tables().forEach(table -> sequenceUse.updated(table, session));
        }
    }

    /** Keeps the serial keys of the transaction with this number from being given again after a ROLLBACK TO. */
    public void spendKeys(long transaction, Session session) throws SQLException {
        sequenceUse.keys.spend(transaction, cache, session);
    }

    public void set(ParsedSql sql, Session session) throws SQLException {
        try {
            variables.run(sql.text(), !session.isAutoCommitting());
        } catch (Refusal refusal) {
            throw refusal.within(sql.text());
        }
    }

    /**
     * Whether it is a CREATE INDEX, which stands for one statement, and needs no transaction.
     *
     * @param hasLockTimeout only the waits of a transaction can have one
     */
    public static boolean buildsIndex(ParsedSql sql, boolean hasLockTimeout) {
        Cursor words = new Cursor(sql.text());
        return words.accept("CREATE INDEX", "CREATE UNIQUE INDEX") && (!hasLockTimeout || words.sees("CONCURRENTLY"));
    }

    /** Whether it is a CREATE TEMP TABLE, which needs no write lock that its transaction would have to keep. */
    public static boolean createsTemporaryTable(ParsedSql sql) {
        return Statements.acceptTemporaryTable(new Cursor(sql.text()));
    }

    /** Whether it is a CREATE TABLE or SEQUENCE that IF NOT EXISTS leaves nothing to do. That takes no lock to find out. */
    public boolean createsExisting(ParsedSql sql, Session session) throws SQLException {
        Cursor words = new Cursor(sql.text());
        return words.accept("CREATE TABLE IF NOT EXISTS", "CREATE SEQUENCE IF NOT EXISTS")
                && tables(session).isCreated(words.qualifiedName());
    }

    /**
     * Runs the statements that one stands for. Unless it {@link #buildsIndex} or {@link #createsTemporaryTable}, the
     * caller holds the write lock. It rolls back if this fails.
     */
    public void interpret(ParsedSql sql, Session session) throws SQLException {
        sequenceUse.schemaChanged();
        Statements.Queries queries = new Statements.Queries() {
            @Override
            public String rewrite(String query, boolean isView) throws SQLException {
                if (callsSequences(ParsedSql.of(query))) {
                    throw new Refusal(query, "A view or CREATE TABLE … AS can't use a sequence. Use INSERT.");
                }
                cache.schemaChangedElsewhere(); // no node checks what a view has assumed
                DataStatement.Use view = new Schema(session).hasRules11()
                        ? DataStatement.Use.VIEW
                        : DataStatement.Use.VIEW_DURING_UPGRADE;
                return new Rewriting(
                                query,
                                settings(ParameterTypes.NONE, List.of()),
                                isView ? view : DataStatement.Use.STATEMENT)
                        .from(cache.catalog(session))
                        .statement
                        .sql()
                        .text();
            }

            @Override
            public TableColumn.Catalog catalog() throws SQLException {
                cache.schemaChangedElsewhere();
                return cache.catalog(session);
            }

            @Override
            public List<ResultTypes.Copied> types(String query) throws SQLException {
                return new ResultTypes(query, ParameterTypes.NONE).forCopy(cache.catalog(session));
            }
        };
        try {
            new Statements(tables(session), queries).run(sql.text());
        } catch (Refusal refusal) {
            throw refusal.within(sql.text());
        }
    }

    private Tables tables(Session session) throws SQLException {
        Schema schema = new Schema(session, ZoneComment.complete(variables.zone()));
        SearchPath path = variables.searchPath().withoutMissing(schema);
        return new Tables(schema, new Casts(dateTimes()), path, Dialect.POSTGRESQL);
    }

    /** Returns SQLite's name for one of PostgreSQL's types. It is empty for an unknown one, such as an enum. */
    public static DeclaredType typeNamed(String name) {
        return DataType.of(name).size();
    }

    /** Returns the types that PostgreSQL gives to the columns of a program's query. */
    public List<DeclaredType> resultTypes(String query, List<@Nullable Object> values, TableKeys.Query lookups)
            throws SQLException {
        Map<Integer, DataType> parameterTypes = new HashMap<>();
        Map<Integer, Integer> places = new HashMap<>();
        for (int i = 0; i < values.size(); i++) {
            int number = i + 1;
            ParameterTypes.placesOf(values.get(i)).ifPresent(count -> places.put(number, count));
            DataType.ofValue(values.get(i)).ifPresent(type -> parameterTypes.put(number, type));
            if (values.get(i) instanceof Boolean) {
                parameterTypes.put(number, DataType.BOOLEAN);
            }
        }
        List<DeclaredType> row = resultTypes(query, parameterTypes, places, lookups);
        if (!parameterTypes.containsValue(DataType.INSTANT)) {
            return row;
        }
        // An instant may have been sent as the wall time that it meets. Only the pass knows, so ask it if that matters.
        Map<Integer, DataType> local = new HashMap<>(parameterTypes);
        local.replaceAll((number, type) -> type.isInstant() ? DataType.WALL_TIME : type);
        if (row.equals(resultTypes(query, local, places, lookups))) {
            return row;
        }
        IntFunction<@Nullable Object> given = number -> number > values.size() ? null : values.get(number - 1);
        rewrite(ParsedSql.of(query), given, casts -> List.of(), lookups)
                .castValues()
                .forEach((number, sent) -> {
                    if (sent instanceof LocalDateTime) {
                        parameterTypes.put(number, DataType.WALL_TIME);
                    }
                });
        return resultTypes(query, parameterTypes, places, lookups);
    }

    private List<DeclaredType> resultTypes(
            String query, Map<Integer, DataType> types, Map<Integer, Integer> places, TableKeys.Query lookups)
            throws SQLException {
        return cache.derive(new ResultTypes(query, new ParameterTypes(types, places)), lookups);
    }
}
