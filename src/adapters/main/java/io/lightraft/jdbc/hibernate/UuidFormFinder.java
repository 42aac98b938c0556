package io.lightraft.jdbc.hibernate;

import io.lightraft.jdbc.keys.TableKeys.Query;
import io.lightraft.jdbc.keys.UuidColumn;
import io.lightraft.jdbc.value.UuidForm;
import java.sql.SQLException;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import org.hibernate.MappingException;

/**
 * Finds the form in which a database holds the UUIDs of a persistence unit: that of the stored values, or else the one that
 * the columns are declared for.
 */
final class UuidFormFinder {

    static final String ADVICE = "Set hibernate.type.preferred_uuid_jdbc_type to CHAR for text or BINARY for bytes";

    private static final int SAMPLE_SIZE = 1_000;

    /** An example column for each form. */
    private final Map<UuidForm, String> stored = new EnumMap<>(UuidForm.class);

    private final Map<UuidForm, String> declared = new EnumMap<>(UuidForm.class);

    /** Examines a column of the database, and returns whether it exists. */
    boolean addExisting(Query query, String table, String column) throws SQLException {
        Optional<UuidColumn> found = UuidColumn.read(query, table, column, SAMPLE_SIZE);
        if (found.isPresent()) {
            found.get().stored().forEach(form -> stored.putIfAbsent(form, table + "." + column));
            declared.putIfAbsent(found.get().declared(), table + "." + column);
        }
        return found.isPresent();
    }

    /** Adds a column that is yet to be created. The next start must come to the same result. */
    void addPlanned(String table, String column, String type) {
        declared.putIfAbsent(UuidForm.ofDeclaredType(type), table + "." + column);
    }

    /** @throws MappingException if there are both forms */
    UuidForm result() {
        Map<UuidForm, String> evidence = stored.isEmpty() ? declared : stored;
        if (evidence.size() > 1) {
            throw new MappingException("UUIDs are text in " + evidence.get(UuidForm.TEXT) + " and 16 bytes in "
                    + evidence.get(UuidForm.BYTES) + ", and one form doesn't match the other. " + ADVICE
                    + ". Convert the other values, as with UPDATE t SET id = unhex(id, '-') WHERE typeof(id) = 'text',"
                    + " or give their attributes a @JdbcTypeCode.");
        }
        return evidence.containsKey(UuidForm.BYTES) ? UuidForm.BYTES : UuidForm.TEXT;
    }
}
