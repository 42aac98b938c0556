package io.lightraft.load.imports;

import static io.lightraft.load.imports.ImportException.shown;

import io.lightraft.common.BackslashEscapes;
import io.lightraft.common.SpreadsheetText;
import io.lightraft.load.imports.CsvParser.Dialect;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a CSV file whose writer has escaped its values, with backslashes or with apostrophes for a spreadsheet. They
 * are not decoded, because the same file could also mean them literally. Sees the rows of one pass.
 */
final class EscapeCheck {

    private record Field(long line, String column, String text) {
        ImportException refusal(String problem, String advice) {
            String kept = column.isEmpty() ? "'*'" : '"' + column + '"';
            return new ImportException(
                    line, shown(text) + " " + problem + ". " + advice + ", or keep it as written with --text " + kept);
        }
    }

    private final Dialect dialect;
    private final ImportOptions options;
    private final boolean mayBeForSpreadsheet;

    private @Nullable Field firstEscape;
    private @Nullable Field firstSuspect;
    private @Nullable Field firstNull;
    private boolean hasEscapedNull;
    private boolean hasLiteralBackslash;

    /** @param hasByteOrderMark true of every export for spreadsheets, and of no other export */
    EscapeCheck(Dialect dialect, ImportOptions options, boolean hasByteOrderMark) {
        this.dialect = dialect;
        this.options = options;
        mayBeForSpreadsheet = hasByteOrderMark;
    }

    void add(CsvRecord record, List<String> names) {
        for (int i = 0; i < Math.min(record.size(), names.size()); i++) {
            String text = record.values.get(i);
            boolean hasApostrophe = mayBeForSpreadsheet && text.startsWith("'");
            if (options.exact || !(hasApostrophe || text.indexOf('\\') >= 0) || options.keepsText(names.get(i))) {
                continue;
            }
            Field field = new Field(record.line, names.get(i), text);
            if (hasApostrophe && SpreadsheetText.needsApostrophe(text.substring(1))) {
                throw field.refusal(
                        "has the apostrophe that an export for spreadsheets adds",
                        "Export the rows with --format csv instead");
            }
            addBackslashes(field, record.quoted.get(i));
        }
    }

    private void addBackslashes(Field field, boolean isQuoted) {
        if (field.text.equals(BackslashEscapes.NULL)) {
            hasEscapedNull |= !isQuoted;
            if (firstNull == null && !isQuoted && !options.nullText.equals(BackslashEscapes.NULL)) {
                firstNull = field;
            }
            return;
        }
        BackslashEscapes escapes = BackslashEscapes.in(field.text);
        hasLiteralBackslash |= escapes == BackslashEscapes.IMPOSSIBLE;
        if (escapes == BackslashEscapes.POSSIBLE) {
            firstEscape = firstEscape == null ? field : firstEscape;
            // Within quotes, CSV often has JSON or a path. But those have no backslash before a line break.
            boolean isSuspect = !isQuoted || field.text.contains("\\\n");
            firstSuspect = firstSuspect == null && isSuspect ? field : firstSuspect;
        }
    }

    /** Waits for the last row, as one backslash that escapes nothing shows that none does. */
    void finish() {
        Field escape = hasLiteralBackslash ? null : suspectedEscape();
        if (escape != null) {
            throw escape.refusal(
                    "may have the backslash escapes of MySQL or of PostgreSQL's COPY, which are not decoded",
                    "Export the rows as CSV without escapes, import from the running database");
        }
        if (firstNull != null) {
            throw firstNull.refusal("is how MySQL and PostgreSQL's COPY write NULL", "Add --null '\\N'");
        }
    }

    /** Within quotes a backslash is ordinary text, unless the file has another habit of those programs. */
    private @Nullable Field suspectedEscape() {
        return hasEscapedNull || dialect.quoting().loose() ? firstEscape : firstSuspect;
    }
}
