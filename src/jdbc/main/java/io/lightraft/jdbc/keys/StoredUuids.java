package io.lightraft.jdbc.keys;

import io.lightraft.jdbc.keys.TableKeys.Query;
import io.lightraft.jdbc.text.StatementOutline;
import io.lightraft.jdbc.value.DeclaredType;
import io.lightraft.jdbc.value.UuidForm;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the columns of a table that hold UUIDs, by its first rows. {@link UuidColumn} is for a column that is known to. */
final class StoredUuids {

    private static final int SAMPLE_SIZE = 100;

    /** What a column's values look like. The last one that fits any value counts: {@code max} compares the names. */
    private enum Content {
        /** 16 bytes with the variant bits of a standard UUID. */
        BYTES,
        /** Other 16 bytes: a UUID that was made by hand, or a hash. */
        OTHER_BYTES,
        TEXT
    }

    /** Gives the name of a {@link Content}, or NULL. */
    private static final String CONTENT = """
            max(CASE WHEN typeof(%1$s) = 'text' AND %1$s LIKE '________-____-____-____-____________' THEN 'TEXT'
              WHEN typeof(%1$s) = 'blob' AND length(%1$s) = 16
              THEN iif(substr(hex(%1$s), 17, 1) BETWEEN '8' AND 'B', 'BYTES', 'OTHER_BYTES') END)""";

    private static final String VIEW = "SELECT sql FROM sqlite_schema WHERE type = 'view' AND name = ? COLLATE NOCASE";

    private final Query query;
    private final Set<String> visitedViews = new HashSet<>();

    StoredUuids(Query query) {
        this.query = query;
    }

    /** Returns the forms by column, or empty if there are no rows to go by yet. */
    Optional<Map<String, UuidForm>> read(String table, TableKey key) throws SQLException {
        if (key.columns().isEmpty()) {
            return Optional.empty();
        }
        return key.isVirtual() ? ofView(table) : sample(table, key.columns());
    }

    private Optional<Map<String, UuidForm>> sample(String table, List<String> columns) throws SQLException {
        String contents = columns.stream()
                .map(column -> CONTENT.formatted(UuidColumn.quote(column)))
                .collect(Collectors.joining(", "));
        String firstRows = "SELECT * FROM " + UuidColumn.quote(table) + " LIMIT " + SAMPLE_SIZE;
        List<@Nullable Object[]> result =
                query.run("SELECT " + contents + " FROM (" + firstRows + ") HAVING count(*) > 0");
        if (result.isEmpty()) {
            return Optional.empty();
        }
        Map<String, Content> found = new LinkedHashMap<>();
        for (int i = 0; i < columns.size(); i++) {
            if (result.get(0)[i] instanceof String content) {
                found.put(columns.get(i), Content.valueOf(content));
            }
        }
        return Optional.of(forms(found));
    }

    private static Map<String, UuidForm> forms(Map<String, Content> columns) {
        boolean hasText = columns.containsValue(Content.TEXT);
        Map<String, UuidForm> forms = new LinkedHashMap<>();
        columns.forEach((column, content) -> {
            boolean isLikelyHash = hasText && content == Content.OTHER_BYTES;
            if (!isLikelyHash) {
                forms.put(column, content == Content.TEXT ? UuidForm.TEXT : UuidForm.BYTES);
            }
        });
        return forms;
    }

    /** A view's first row may take any time, so its columns go by their types and by the tables that it reads. */
    private Optional<Map<String, UuidForm>> ofView(String view) throws SQLException {
        List<@Nullable Object[]> definition = query.run(VIEW, view);
        if (definition.isEmpty() || !visitedViews.add(view)) {
            return Optional.of(Map.of()); // a virtual table, or a view that has been counted
        }
        Set<UuidForm> forms = EnumSet.noneOf(UuidForm.class);
        boolean hasRows = false;
        for (String table :
                StatementOutline.of(String.valueOf(definition.get(0)[0])).tables()) {
            Optional<Map<String, UuidForm>> stored = read(table, TableKey.read(query, table));
            stored.ifPresent(columns -> forms.addAll(columns.values()));
            hasRows |= stored.isPresent();
        }
        if (forms.isEmpty()) {
            return hasRows ? Optional.of(Map.of()) : Optional.empty();
        }
        return Optional.of(uuidColumns(view, forms.contains(UuidForm.TEXT) ? UuidForm.TEXT : UuidForm.BYTES));
    }

    private Map<String, UuidForm> uuidColumns(String view, UuidForm form) throws SQLException {
        Map<String, UuidForm> found = new LinkedHashMap<>();
        for (Map.Entry<String, DeclaredType> column :
                ColumnTypes.read(query, view).entrySet()) {
            String type = column.getValue().name();
            if (type.startsWith("UUID") || UuidForm.ofDeclaredType(type) == UuidForm.BYTES) {
                found.put(column.getKey(), form);
            }
        }
        return found;
    }
}
