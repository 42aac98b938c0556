package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.keys.TableKeys;
import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.AssumedSchema;
import io.lightraft.jdbc.text.Insert;
import io.lightraft.jdbc.text.ParameterKind;
import io.lightraft.jdbc.text.ParsedSql;
import io.lightraft.jdbc.text.TableColumn;
import io.lightraft.jdbc.text.TypedSql;
import io.lightraft.jdbc.value.CalendarTime;
import io.lightraft.jdbc.value.DateTimes;
import io.lightraft.jdbc.value.Decimals;
import io.lightraft.jdbc.value.DeclaredType;
import io.lightraft.jdbc.value.TimeKind;
import io.lightraft.jdbc.value.TimeParameters;
import io.lightraft.jdbc.value.UuidForm;
import java.math.BigDecimal;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.time.temporal.Temporal;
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
        /** It is sent after {@link #rewrite} and {@link #drawValues}. */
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
    public record Translated(TypedSql statement, Map<Integer, Object> castValues) {}

    /** Tells the kinds of a statement's values, when some have been replaced by their {@link Translated#castValues}. */
    public interface Kinds {
        List<ParameterKind> with(Map<Integer, Object> castValues) throws SQLException;
    }

    /**
     * See the fields of {@link DataStatement}.
     *
     * @param assumed the {@link AssumedSchema#comment} and the {@link ZoneComment}
     * @param sent the statement with those comments
     */
    private record Rewritten(
            TypedSql statement,
            String assumed,
            TypedSql sent,
            Set<Integer> typedParameters,
            Set<Integer> exactParameters,
            Set<Integer> jsonParameters,
            Set<Integer> textParameters,
            Map<Integer, DataType> castParameters,
            Map<Integer, DataType> expectedParameters,
            RepeatedKeys keys) {}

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
                        Set.copyOf(statement.typedParameters),
                        Set.copyOf(binding.get().types().exactParameters),
                        Set.copyOf(statement.jsonParameters),
                        Set.copyOf(statement.textParameters),
                        Map.copyOf(statement.castParameters),
                        Map.copyOf(statement.expectedParameters),
                        statement.upsertedKeys());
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

    private static boolean callsSequences(ParsedSql sql) throws SQLException {
        return sql.mayCallSequences()
                && sql.tree(Dialect.POSTGRESQL)
                        .filter(tree -> !SequenceCalls.in(tree.root()).isEmpty())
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
        Map<Integer, DataType> parameterTypes = new HashMap<>();
        Rewritten usual;
        try {
            usual = cache.derive(rewriting(rows, ParameterTypes.NONE, givenKinds), query);
        } catch (Refusal refusal) { // it may lack only the type of a parameter
            for (int number = 1; number <= sql.parameterCount(Dialect.POSTGRESQL); number++) {
                int given = number;
                DataType.ofValue(values.apply(given)).ifPresent(type -> parameterTypes.put(given, type));
            }
            if (parameterTypes.isEmpty()) {
                throw refusal;
            }
            usual = cache.derive(rewriting(rows, new ParameterTypes(parameterTypes, Map.of()), givenKinds), query);
        }
        for (Map.Entry<Integer, DataType> expected : usual.expectedParameters.entrySet()) {
            Literals.requireOfParameter(values.apply(expected.getKey()), expected.getValue());
        }
        usual.keys.refuse(values);
        Map<Integer, Object> castValues = new HashMap<>();
        for (Map.Entry<Integer, DataType> cast : usual.castParameters.entrySet()) {
            castValue(values.apply(cast.getKey()), cast.getValue())
                    .ifPresent(value -> castValues.put(cast.getKey(), value));
        }
        Set<Integer> typed = usual.typedParameters;
        for (int number : typed) {
            DataType.ofValue(values.apply(number)).ifPresent(type -> parameterTypes.put(number, type));
        }
        for (int number : parameterTypes.keySet()) {
            DataType type = parameterTypes.getOrDefault(number, DataType.UNKNOWN);
            if (type.isInstant() && !castValues.containsKey(number) && values.apply(number) instanceof CalendarTime) {
                castValue(values.apply(number), type).ifPresent(instant -> castValues.put(number, instant));
            }
        }
        castValues.forEach((number, value) -> {
            if (value instanceof Temporal && (parameterTypes.containsKey(number) || typed.contains(number))) {
                DataType.ofValue(value).ifPresent(type -> parameterTypes.put(number, type));
            }
        });
        for (int number : usual.jsonParameters) {
            if (values.apply(number) instanceof String text && JsonTexts.spellsNoString(text)) {
                parameterTypes.put(number, DataType.TEXT);
            } else if (values.apply(number) instanceof Boolean) {
                parameterTypes.put(number, DataType.BOOLEAN);
            } else if (values.apply(number) instanceof Long || values.apply(number) instanceof Integer) {
                parameterTypes.put(number, DataType.BIGINT);
            }
        }
        Map<Integer, Integer> places = new HashMap<>();
        for (int number : usual.exactParameters) {
            ParameterTypes.placesOf(values.apply(number)).ifPresent(count -> places.put(number, count));
        }
        Map<Integer, String> texts = new HashMap<>();
        for (int number : usual.textParameters) {
            Optional.ofNullable(values.apply(number)).ifPresent(value -> texts.put(number, value.toString()));
        }
        Rewritten rewritten = parameterTypes.isEmpty() && places.isEmpty() && castValues.isEmpty() && texts.isEmpty()
                ? usual
                : cache.derive(
                        rewriting(rows, new ParameterTypes(parameterTypes, places, texts), kinds.with(castValues)),
                        query);
        if (copy.isEmpty() && catalogs.isEmpty()) {
            return new Translated(rewritten.sent, castValues);
        }
        String translated = rewritten.statement.sql().text();
        String whole = copy.map(TemporaryCopy::head).orElse("")
                + (catalogs.isPresent() ? catalogs.get().around(translated, query) : translated);
        return new Translated(rewritten.statement.withText(whole).assuming(rewritten.assumed), castValues);
    }

    /** Returns what is sent for a value that is cast to a type, unless it is sent as it is. */
    private Optional<Object> castValue(@Nullable Object given, DataType type) throws SQLException {
        if (given != null && type.isSingle() && !(given instanceof Float)) {
            Optional<BigDecimal> number = Decimals.parse(given);
            if (number.isPresent()) {
                Literals.requireRange(number.get().toString(), type);
            }
            return number.map(BigDecimal::floatValue);
        } else if (given != null && ParameterCasts.converts(type)) {
            return ParameterCasts.convert(given, type);
        } else if (given != null && type.is(DataType.Kind.INTERVAL)) {
            return Optional.of(Intervals.bound(given));
        } else if (type.is(DataType.Kind.DATE)) {
            return new TimeParameters(dateTimes()).besideDates(given);
        } else if (type.isTemporal() && !type.time().equals(TimeKind.UNDECLARED)) {
            return new TimeParameters(dateTimes()).convert(given, type.size(), type.time());
        } else if (given instanceof String text
                && type.is(DataType.Kind.UUID)
                && UuidForm.parse(text).isEmpty()) {
            throw new SQLDataException("Cannot cast " + text + " to UUID. Correct that value", "22P02");
        } else if (given instanceof String text && type.is(DataType.Kind.ARRAY) && text.startsWith("{")) {
            DataType element = DataType.ofElementsIn(type.limit().orElseThrow().name());
            return element.is(DataType.Kind.UNKNOWN)
                    ? Optional.empty()
                    : Optional.of(ArrayFunctions.bound(text, element, new Casts(dateTimes())));
        }
        return given instanceof String text ? new Casts(dateTimes()).castValue(text, type) : Optional.empty();
    }

    /** Runs the calls of sequences in a statement that has been rewritten, and puts their results in their places. */
    public String drawValues(ParsedSql sql, List<@Nullable Object> values, Session session) throws SQLException {
        Optional<SyntaxTree> tree = sql.tree(Dialect.SQLITE);
        return tree.isEmpty() ? sql.text() : new SequenceCalls(tree.get(), values, sequenceUse, session).draw();
    }

    /** Whether a rollback would undo the last call of {@link #drawValues}. */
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
            public List<DataType> types(String query) throws SQLException {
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
        }
        return cache.derive(new ResultTypes(query, new ParameterTypes(parameterTypes, places)), lookups);
    }
}
