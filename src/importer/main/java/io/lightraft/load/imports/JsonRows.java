package io.lightraft.load.imports;

import static io.lightraft.load.imports.ImportException.shown;
import static io.lightraft.load.imports.JsonKeyPath.EACH_KEY;

import io.lightraft.load.imports.ImportOptions.Header;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * The rows of a JSON file: the elements of an array, a sequence of values (NDJSON), or the members of an object. A row
 * is an object, whose keys are the columns, or else an array.
 */
final class JsonRows implements RowSource {

    private static final String KEY_COLUMN = "key";
    private static final String VALUE_COLUMN = "value";

    /** The end of some of Jackson's messages, in parentheses, which means nothing to a user. */
    private static final Pattern PARSER_DETAILS =
            Pattern.compile("(?s) \\((start marker|for \\w+ starting|\\d+, from).*");

    private final TextFile file;
    private final ImportOptions options;
    private final RowLimit limit;
    private final int skippedLines;
    private final boolean isSequence;
    private final JsonMapper json;
    private final List<String> names = new ArrayList<>();
    private final Map<String, Integer> positions = new HashMap<>();

    /** The names for rows that are arrays without a header. */
    private final List<String> columnsOfTable;

    /** The path of the rows, as {@code --key} gives it or as it was found. */
    private @Nullable String rowsKey;

    private List<String> notes = List.of();

    JsonRows(TextFile file, ImportOptions options, @Nullable TargetTable existing, RowLimit limit) throws IOException {
        this.file = file;
        this.options = options;
        this.limit = limit;
        skippedLines = Objects.requireNonNullElse(options.skip, 0);
        isSequence = options.format == null ? options.hasExtension("ndjson|jsonl") : options.format.equals("ndjson");
        columnsOfTable = existing == null ? List.of() : existing.insertableNames();
        json = new JsonMapper(JsonFactory.builder()
                .enable(
                        JsonReadFeature.ALLOW_JAVA_COMMENTS,
                        JsonReadFeature.ALLOW_TRAILING_COMMA,
                        JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxStringLength(limit.size())
                        .build())
                .build());
        rowsKey = options.key;
        if (rowsKey == null && !isSequence) {
            Predicate<String> isColumn = name -> existing != null && existing.find(name) != null;
            parse(in -> rowsKey = JsonWrapper.findRows(in, isColumn).orElse(null));
        }
    }

    @Override
    public List<String> names() {
        return names;
    }

    @Override
    public Syntax syntax() {
        return Syntax.JSON;
    }

    @Override
    public String description() {
        return "JSON in " + file.charset() + (rowsKey == null ? "" : ", rows under " + shown(rowsKey));
    }

    @Override
    public List<String> notes() {
        if (options.key != null || rowsKey == null) {
            return notes;
        }
        String choice = "the rows were taken from " + shown(rowsKey)
                + ", the file's only array of objects, and the rest was left out. To choose other rows, use --key; to import the file as one row, --format ndjson.";
        return Stream.concat(Stream.of(choice), notes.stream()).toList();
    }

    @Override
    public void read(Handler handler) throws IOException {
        parse(in -> {
            Pass pass = new Pass(in, handler);
            pass.run();
            notes = pass.notes();
        });
    }

    private boolean namesColumnsByPosition() {
        return options.header == Header.YES || options.header == Header.NO;
    }

    private String rowPerKeyAdvice() {
        String prefix = rowsKey == null ? "" : rowsKey + ".";
        return "For a row per key, use --key \"" + prefix + EACH_KEY + "\"";
    }

    private interface Parsing {
        void run(JsonParser in) throws IOException;
    }

    private void parse(Parsing parsing) throws IOException {
        try (JsonParser in = json.createParser(file.reader(skippedLines))) {
            try {
                parsing.run(in);
            } catch (StreamConstraintsException e) {
                long line = (long) in.currentTokenLocation().getLineNr() + skippedLines;
                throw new ImportException(line, limit.exceeded() + ", or is nested too deeply");
            } catch (JacksonIOException e) {
                throw e.getCause();
            } catch (JacksonException e) {
                throw invalidJson((long) in.currentLocation().getLineNr() + skippedLines, e);
            }
        }
    }

    private ImportException invalidJson(long line, JacksonException failure) {
        String reason = PARSER_DETAILS.matcher(failure.getOriginalMessage()).replaceAll("");
        boolean wasDetected = options.format == null && !options.hasJsonExtension();
        String advice = wasDetected ? ". If the file is CSV, use --format csv" : "";
        return new ImportException(line, "invalid JSON: " + reason + advice);
    }

    /** One reading of the file, from its start. The methods that read rows return whether the handler wants more. */
    private final class Pass implements JsonKeyPath.Target {

        private final JsonParser in;
        private final Handler handler;
        private final JsonValues values;
        private boolean awaitsHeader = options.header == Header.YES;
        private long rows;
        private long skippedNulls;
        private boolean hasMembersAsRows;

        /** Whether the numbers or strings of an array were taken for rows. */
        private boolean hasBareValues;

        Pass(JsonParser in, Handler handler) {
            this.in = in;
            this.handler = handler;
            values = new JsonValues(json, in, skippedLines, this::checkLength);
        }

        void run() throws IOException {
            String key = rowsKey;
            boolean continues = true;
            while (continues && in.nextToken() != null) {
                continues = key == null ? readTopLevel() : readUnder(key);
            }
        }

        private boolean readTopLevel() throws IOException {
            if (hasBareValues && !isSequence) {
                throw refusal("the file has several arrays. If each is a row, use --format ndjson");
            }
            return isSequence && namesColumnsByPosition() ? readRow() : readRows();
        }

        private boolean readUnder(String key) throws IOException {
            JsonKeyPath path = new JsonKeyPath(in, this);
            boolean continues = path.follow(key);
            if (!path.wasFound()) {
                throw refusal("expected an object with the key " + shown(key)
                        + ". Check --key; a key within another is written as outer.inner");
            }
            return continues;
        }

        /** Reads one row, or an array of rows. */
        @Override
        public boolean readRows() throws IOException {
            if (!in.isExpectedStartArrayToken()) {
                return readRow();
            }
            while (in.nextToken() != JsonToken.END_ARRAY) {
                if (!readRow()) {
                    return false;
                }
            }
            return true;
        }

        /** The member's name goes into the first column, which a key of the same name in the row doesn't overwrite. */
        @Override
        public boolean readMember(String name) throws IOException {
            hasMembersAsRows = true;
            if (names.isEmpty()) {
                names.add(KEY_COLUMN);
            }
            long line = values.line();
            @Nullable Object[] row = in.isExpectedStartObjectToken() ? byName() : inValueColumn();
            row[0] = Typed.text(values.storable(name));
            rows++;
            return handler.row(line, row);
        }

        private boolean readRow() throws IOException {
            if (in.hasToken(JsonToken.VALUE_NULL) && !namesColumnsByPosition()) {
                skippedNulls++;
                return true;
            }
            long line = values.line();
            boolean isObject = in.isExpectedStartObjectToken();
            @Nullable Object[] row = isObject ? byName() : byPosition();
            if (!isObject && awaitsHeader) {
                awaitsHeader = false;
                addNamesFromHeader(row);
                return true;
            }
            addNamesByPosition(row.length);
            rows++;
            return handler.row(line, row);
        }

        private void addNamesFromHeader(@Nullable Object[] header) {
            for (int i = names.size(); i < header.length; i++) {
                names.add(header[i] instanceof Typed name ? name.written() : "");
            }
        }

        private void addNamesByPosition(int count) {
            for (int i = names.size(); i < count; i++) {
                boolean isNamedByTable = options.header == Header.NO && i < columnsOfTable.size();
                names.add(isNamedByTable ? columnsOfTable.get(i) : "");
            }
        }

        private @Nullable Object[] inValueColumn() {
            if (in.hasToken(JsonToken.VALUE_NULL)) {
                return new Object[names.size()];
            }
            int position = position(VALUE_COLUMN);
            @Nullable Object[] row = new Object[names.size()];
            row[position] = values.read();
            return row;
        }

        private @Nullable Object[] byName() {
            @Nullable Object[] row = new Object[names.size()];
            long chars = 0;
            for (String key = in.nextName(); key != null; key = in.nextName()) {
                int position = position(key);
                if (position >= row.length) {
                    row = Arrays.copyOf(row, names.size());
                }
                if (row[position] != null) {
                    throw refusal("the key " + shown(key) + " appears twice in one object. Remove one");
                }
                in.nextToken();
                Object value = values.read();
                chars += key.length() + length(value);
                checkLength(chars);
                row[position] = value;
            }
            return row;
        }

        /** Returns the column of a key, which is added if it is new. */
        private int position(String key) {
            int position = positions.computeIfAbsent(key, name -> names.size());
            if (position == RowFile.MAX_COLUMNS) {
                String advice = hasMembersAsRows
                        ? "If the rows are further down, write the keys above them before the " + EACH_KEY + " of --key"
                        : rowPerKeyAdvice();
                throw refusal("the file has more than " + position + " different keys. " + advice);
            } else if (position == names.size()) {
                names.add(values.storable(key));
            }
            return position;
        }

        private @Nullable Object[] byPosition() {
            if (!positions.isEmpty() || !namesColumnsByPosition()) {
                throw notAnObject();
            } else if (!in.isExpectedStartArrayToken()) {
                hasBareValues |= in.streamReadContext().inArray();
                return new Object[] {values.read()};
            }
            List<Object> row = new ArrayList<>();
            long chars = 0;
            while (in.nextToken() != JsonToken.END_ARRAY) {
                if (row.size() == RowFile.MAX_COLUMNS) {
                    throw refusal("the row has more than " + row.size()
                            + " values. If each of them is a row, name their array with --key, or use --format json");
                }
                Object value = values.read();
                chars += length(value);
                checkLength(chars);
                row.add(value);
            }
            return row.toArray();
        }

        private ImportException notAnObject() {
            String problem = "expected an object such as {\"id\": 1} for each row, but found " + shown(in.getString());
            if (positions.isEmpty()) {
                return refusal(problem + ". For rows without keys, use --header if the first names the columns, or else"
                        + " --no-header; with --format ndjson if each line is a row");
            }
            if (in.isExpectedStartArrayToken() && rowsKey == null) {
                int index = in.streamReadContext().getParent().getCurrentIndex();
                if (index > 0) {
                    return refusal(problem + ". If this array holds the rows, use --key " + index);
                }
            }
            return refusal(problem);
        }

        private static long length(Object value) {
            return value instanceof Typed typed ? typed.written().length() : 0;
        }

        private void checkLength(long chars) {
            if (chars > limit.size()) {
                String orRowPerKey = hasMembersAsRows ? "" : ". " + rowPerKeyAdvice();
                throw refusal(limit.exceeded() + ". If it holds an array of rows, name that with --key" + orRowPerKey);
            }
        }

        private ImportException refusal(String message) {
            return new ImportException(values.line(), message);
        }

        List<String> notes() {
            if (skippedNulls > 0) {
                return List.of("null in place of a row was skipped, " + skippedNulls + " in all.");
            }
            boolean isOneObject = rows == 1 && !isSequence && !hasMembersAsRows && !positions.isEmpty();
            if (!isOneObject) {
                return List.of();
            }
            String nested = values.hasReadNested()
                    ? " Its objects and arrays were stored as JSON text; to import the rows in one, name it with --key."
                    : "";
            return List.of("the file is one row. " + rowPerKeyAdvice() + "." + nested);
        }
    }
}
