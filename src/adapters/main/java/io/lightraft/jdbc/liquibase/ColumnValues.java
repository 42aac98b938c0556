package io.lightraft.jdbc.liquibase;

import io.lightraft.jdbc.keys.UuidColumn;
import io.lightraft.jdbc.value.DeclaredType;
import io.lightraft.jdbc.value.UuidForm;
import java.sql.Types;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import liquibase.change.core.LoadDataChange.LOAD_DATA_TYPE;
import liquibase.change.core.LoadDataColumnConfig;
import liquibase.statement.DatabaseFunction;
import org.jspecify.annotations.Nullable;

/**
 * Converts the texts of a changelog to the types of a table's columns, as other databases do by themselves. SQLite would
 * store {@code value="true"} as a text, which no query for a boolean finds.
 */
final class ColumnValues {

    private static final Pattern UUID_TEXT = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    private static final Pattern TRUE = Pattern.compile("(?i)true|t|yes|y");
    private static final Pattern FALSE = Pattern.compile("(?i)false|f|no|n");
    private static final Pattern DATE_TIME = Pattern.compile(
            "(?<date>\\d{4}-\\d\\d-\\d\\d)(?:[T ](?<clock>\\d\\d:\\d\\d:\\d\\d)(?:\\.(?<fraction>\\d{1,9}))?)?");
    private static final int MILLIS_DIGITS = 3;

    private final LightraftDatabase database;
    private final String table;
    private final Map<String, Optional<UuidForm>> uuidForms = new HashMap<>();
    private @Nullable Map<String, DeclaredType> types;

    ColumnValues(LightraftDatabase database, String table) {
        this.database = database;
        this.table = table;
    }

    /** Converts the values of a statement in place. */
    void convert(Map<String, Object> row) {
        row.replaceAll((column, value) -> value instanceof String text ? converted(column, text) : value);
    }

    /** Marks a UUID that is sent as a parameter, so that the driver gives it the form of its column. */
    void markUuid(LoadDataColumnConfig value) {
        String text = value.getValue();
        if (text != null && uuidForm(value.getName(), text).isPresent()) {
            value.setType(LOAD_DATA_TYPE.UUID);
        }
    }

    /** Looks at the text first, because most values need no query for their column. */
    private Object converted(String column, String text) {
        boolean isTrue = TRUE.matcher(text).matches();
        boolean looksBoolean = isTrue || FALSE.matcher(text).matches();
        if (looksBoolean && type(column).jdbcType(null) == Types.BOOLEAN) {
            return isTrue;
        }
        Optional<String> timestamp = timestamp(column, text);
        if (timestamp.isPresent()) {
            return timestamp.get();
        }
        Optional<UuidForm> form = uuidForm(column, text);
        return form.isPresent() ? new DatabaseFunction(form.get().literal(UUID.fromString(text))) : text;
    }

    /**
     * Returns a date in the form that the driver writes: with a time, and with three digits of a second, or more if they
     * are not zero. Returns empty unless the text is a date, and the column is declared for timestamps.
     */
    Optional<String> timestamp(String column, String text) {
        Matcher time = DATE_TIME.matcher(text);
        if (!time.matches() || type(column).jdbcType(null) != Types.TIMESTAMP) {
            return Optional.empty();
        }
        String clock = Objects.requireNonNullElse(time.group("clock"), "00:00:00");
        String fraction = Objects.requireNonNullElse(time.group("fraction"), "") + "000";
        String finerThanMillis = fraction.substring(MILLIS_DIGITS).replaceFirst("0+$", "");
        return Optional.of(
                time.group("date") + " " + clock + "." + fraction.substring(0, MILLIS_DIGITS) + finerThanMillis);
    }

    /** Returns empty unless the text is a UUID, and the column is declared for UUIDs or holds them as bytes. */
    private Optional<UuidForm> uuidForm(String column, String text) {
        return UUID_TEXT.matcher(text).matches()
                ? uuidForms.computeIfAbsent(column, this::readUuidForm)
                : Optional.empty();
    }

    private Optional<UuidForm> readUuidForm(String column) {
        return database.schema()
                .uuidColumn(table, column)
                .map(UuidColumn::form)
                .filter(form -> form == UuidForm.BYTES || type(column).name().startsWith("UUID"));
    }

    private DeclaredType type(String column) {
        if (types == null) {
            types = database.schema().columnTypes(table);
        }
        return types.getOrDefault(column, DeclaredType.of(null));
    }
}
