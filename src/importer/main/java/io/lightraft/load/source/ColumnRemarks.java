package io.lightraft.load.source;

import io.lightraft.load.source.SourceTable.Column;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;

/** Says how a column behaves differently in SQLite, whatever its source, and what to do about it. */
final class ColumnRemarks {

    private static final String TIME_LITERALS =
            "a literal or a string must have the stored form, as in '2026-01-31 10:00:00.000', to equal a time. Write it so, or add compatibility=postgresql-15 to the JDBC URL";

    /** The digits of a second that SQLite's own clock has. */
    private static final int MILLISECOND_DIGITS = 3;

    private ColumnRemarks() {}

    static List<String> of(SourceTable table, Column column, ZoneId zone) {
        ColumnType type = column.type();
        List<String> remarks = new ArrayList<>(type.remarks());
        if (type.storage() != ColumnType.Storage.NATIVE) {
            return remarks;
        }
        remarks.addAll(ofKind(type, zone));
        if (type.kind().isTemporal() && type.declaration().scale().orElse(MILLISECOND_DIGITS) < MILLISECOND_DIGITS) {
            remarks.add("new times keep all their fractions of a second. Truncate them in the application");
        }
        boolean isRowid = type.declaration().name().equals("INTEGER")
                && table.primaryKey().equals(List.of(column.name()));
        if (isRowid && !IdGenerators.isAutoincrement(table, column)) {
            remarks.add("a row without its key gets the next number, not an error or a default. Always give the key");
        }
        return remarks;
    }

    private static List<String> ofKind(ColumnType type, ZoneId zone) {
        boolean isUtc = zone.normalized().equals(ZoneOffset.UTC);
        return switch (type.kind()) {
            case INTEGER, DOUBLE -> List.of();
            case BYTES ->
                List.of("bytes may have any length, and equal no string. Pass bytes, or write CAST('abc' AS BLOB)");
            case BOOLEAN -> List.of("booleans are 1 and 0, which 't' and 'true' don't equal. Write true and false");
            case DECIMAL ->
                List.of(
                        type.declaration().scale().isPresent()
                                ? "decimals are computed in floating point, and not rounded when stored. Add compatibility=postgresql-15 to the JDBC URL, and round() results in native SQL. Divide by 2.0 there, not by 2"
                                : "decimals without a scale are computed in floating point. Give them one in the source, as in NUMERIC(19, 2), or round() every result");
            case FLOAT ->
                List.of(
                        "floats keep their exact value, but show more digits: 19.99 as 19.989999771118164. Read them as float, or round() them");
            case TEXT -> ofText(type.declaration().collation());
            case LABEL -> List.of("enums are text, which sorts alphabetically. For their declared order, use CASE");
            case JSON ->
                List.of(
                        "JSON is stored and compared as it is written. Compare its parts, with ->>, which gives numbers and booleans as numbers: write = 2 and = true, not = '2' and = 'true'");
            case UUID ->
                List.of(
                        "UUIDs are text in lower case. Write them so, or add compatibility=postgresql-15 to the JDBC URL");
            case DATE ->
                List.of(
                        "dates are text, and new ones aren't checked. Write them as '2026-01-31', without a time, and compute with date()");
            case TIME -> List.of(TIME_LITERALS);
            case OFFSET_TIME -> List.of("times with an offset are compared as text. Compare them with time()");
            case DATE_TIME ->
                isUtc && type.limit().isEmpty()
                        ? List.of(
                                TIME_LITERALS,
                                "timestamps without a zone are unchanged, but a Date or Timestamp now reads them as UTC (see --zone)")
                        : List.of(TIME_LITERALS);
            case INSTANT ->
                List.of(
                        TIME_LITERALS,
                        "instants are stored in " + (isUtc ? "UTC" : zone)
                                + " (see --zone). With compatibility=postgresql-15, SQL sees them in the session's zone");
        };
    }

    private static List<String> ofText(Collation collation) {
        String ofCase =
                "LIKE ignores the case of A to Z and scans, and ORDER BY sorts by code point. Use GLOB, or add compatibility=postgresql-15 to the JDBC URL; sort with COLLATE UNICODE_NOCASE";
        return switch (collation) {
            case BINARY -> List.of(ofCase);
            case RTRIM ->
                List.of(ofCase, "only imported values are padded with spaces, which length() and || keep. Use rtrim()");
            case NOCASE, UNICODE_NOCASE ->
                List.of(
                        "LIKE ignores only the case of A to Z. For other letters, write unicode_lower(name) LIKE unicode_lower(?), which scans");
        };
    }
}
