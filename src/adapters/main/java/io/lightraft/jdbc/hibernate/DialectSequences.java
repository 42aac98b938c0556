package io.lightraft.jdbc.hibernate;

import static io.lightraft.jdbc.text.SqlNames.quote;

import io.lightraft.jdbc.keys.CachedDraws;
import io.lightraft.jdbc.keys.ConnectionQuery;
import io.lightraft.jdbc.keys.TableKeys;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.hibernate.boot.Metadata;
import org.hibernate.boot.model.naming.Identifier;
import org.hibernate.boot.model.relational.Namespace;
import org.hibernate.boot.model.relational.QualifiedSequenceName;
import org.hibernate.boot.model.relational.Sequence;
import org.hibernate.dialect.sequence.PostgreSQLSequenceSupport;
import org.hibernate.tool.schema.extract.internal.SequenceInformationImpl;
import org.hibernate.tool.schema.extract.spi.ExtractionContext;
import org.hibernate.tool.schema.extract.spi.SequenceInformation;
import org.hibernate.tool.schema.extract.spi.SequenceInformationExtractor;
import org.jspecify.annotations.Nullable;

/** The sequences of {@code compatibility=postgresql-15}, as Hibernate creates, finds and uses them. */
final class DialectSequences extends PostgreSQLSequenceSupport implements SequenceInformationExtractor {

    static final DialectSequences INSTANCE = new DialectSequences();

    private static final String READ_ONLY = "25006";

    /** The driver keeps a sequence as a table. One that an import or Hibernate's emulation has made lacks the increment. */
    private static final String TABLES = """
            SELECT t.name, (SELECT count(*) FROM pragma_table_info(t.name) c WHERE c.name = 'increment_by')
            FROM sqlite_schema t
            WHERE t.type = 'table' AND t.rootpage > 0
              AND (SELECT lower(c.name) FROM pragma_table_info(t.name) c WHERE c.cid = 0) = 'next_val'""";

    private DialectSequences() {}

    @Override
    public String getSequenceNextValString(String name) {
        return super.getSequenceNextValString(name) + CachedDraws.MARK;
    }

    @Override
    public Iterable<SequenceInformation> extractMetadata(ExtractionContext context) throws SQLException {
        TableKeys.Query database = new ConnectionQuery(context.getJdbcConnection());
        List<SequenceInformation> sequences = new ArrayList<>();
        for (Map.Entry<String, Boolean> table : tables(database).entrySet()) {
            Number increment = table.getValue() ? increment(table.getKey(), database) : null;
            // Hibernate takes a quoted name for another one, and only the mapping says whether it has quotes.
            for (boolean isQuoted : List.of(false, true)) {
                QualifiedSequenceName name =
                        new QualifiedSequenceName(null, null, new Identifier(table.getKey(), isQuoted));
                sequences.add(new SequenceInformationImpl(name, null, null, null, increment));
            }
        }
        return sequences;
    }

    /** Returns for each sequence whether it has an increment. */
    private static Map<String, Boolean> tables(TableKeys.Query database) throws SQLException {
        Map<String, Boolean> tables = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (@Nullable Object[] row : database.run(TABLES)) {
            tables.put(String.valueOf(row[0]), row[1] instanceof Number count && count.intValue() > 0);
        }
        return tables;
    }

    private static @Nullable Number increment(String name, TableKeys.Query database) throws SQLException {
        return (Number)
                database.run("SELECT max(increment_by) FROM " + quote(name)).get(0)[0];
    }

    /** Gives the mapping's increment to each of its sequences that has none. Its values continue where they stand. */
    static void addIncrements(Metadata metadata, StartupConnection database) throws SQLException {
        List<Sequence> mapped = new ArrayList<>();
        for (Namespace namespace : metadata.getDatabase().getNamespaces()) {
            namespace.getSequences().forEach(mapped::add);
        }
        Map<String, Boolean> existing = mapped.isEmpty() ? Map.of() : tables(database);
        try {
            for (Sequence sequence : mapped) {
                String name = sequence.getName().getSequenceName().getText();
                if (!existing.getOrDefault(name, true)) {
                    database.commit("ALTER SEQUENCE " + quote(name) + " INCREMENT BY " + sequence.getIncrementSize());
                }
            }
        } catch (SQLException e) {
            if (!READ_ONLY.equals(e.getSQLState())) { // who may only read draws no ids
                throw e;
            }
        }
    }
}
