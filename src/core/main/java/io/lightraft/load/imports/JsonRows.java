package io.lightraft.load.imports;

import static io.lightraft.load.imports.ImportException.shown;

import io.lightraft.common.StrictUtf8;
import io.lightraft.load.imports.ImportOptions.Header;
import java.io.IOException;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * The rows of a JSON file: the elements of an array, a sequence of values (NDJSON), or the members of an object. A row
 * is an object, whose keys are the columns, or else an array.
 */
final class JsonRows implements RowSource {

    /** At the end of {@code --key}, makes a row of each member of the object there. */
    static final String EACH_KEY = "*";

    private static final String KEY_COLUMN = "key";
    private static final String VALUE_COLUMN = "value";

    private final TextFile file;
    private final ImportOptions options;
    private final RowLimit limit;
    private final int skipped;
    private final boolean isSequence;
    private final JsonMapper json;
    private final List<String> names = new ArrayList<>();
    private final Map<String, Integer> positions = new HashMap<>();

    /** The names for rows that are arrays without a header. */
    private final List<String> columnsOfTable;

    private boolean awaitsHeader;
    private boolean foundKey;
    private long rows;
    private long skippedNulls;
    private boolean hasNestedValues;
    private boolean hasMembersAsRows;

    /** Whether the numbers or strings of an array were taken for rows. */
    private boolean hasBareValues;

    JsonRows(TextFile file, ImportOptions options, @Nullable TargetTable existing, RowLimit limit) throws IOException {
        this.file = file;
        this.options = options;
        this.limit = limit;
        skipped = Objects.requireNonNullElse(options.skip, 0);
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
        if (options.key == null && !isSequence) {
            parse(JsonWrapper::refuse);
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
        return "JSON in " + file.charset() + (options.key == null ? "" : ", rows under " + shown(options.key));
    }

    @Override
    public List<String> notes() {
        if (skippedNulls > 0) {
            return List.of("null in place of a row was skipped, " + skippedNulls + " in all.");
        }
        if (rows != 1 || isSequence || hasMembersAsRows || positions.isEmpty()) {
            return List.of();
        }
        String nested = hasNestedValues
                ? " Its objects and arrays were stored as JSON text; to import the rows in one, name it with --key."
                : "";
        return List.of("the file is one row. " + rowPerKeyAdvice() + "." + nested);
    }

    private String rowPerKeyAdvice() {
        String prefix = options.key == null ? "" : options.key + ".";
        return "For a row per key, use --key \"" + prefix + EACH_KEY + "\"";
    }

    @Override
    public void read(Handler handler) throws IOException {
        awaitsHeader = options.header == Header.YES;
        rows = 0;
        skippedNulls = 0;
        hasBareValues = false;
        parse(in -> {
            String key = options.key;
            boolean continues = true;
            while (continues && in.nextToken() != null) {
                if (hasBareValues && key == null && !isSequence) {
                    throw new ImportException(
                            line(in), "the file has several arrays. If each is a row, use --format ndjson");
                }
                foundKey = false;
                continues = key == null ? topLevel(in, handler) : rowsUnder(key, in, handler);
                if (key != null && !foundKey) {
                    throw new ImportException(
                            line(in),
                            "expected an object with the key " + shown(key)
                                    + ". Check --key; a key within another is written as outer.inner");
                }
            }
        });
    }

    private boolean topLevel(JsonParser in, Handler handler) throws IOException {
        return isSequence && namesColumnsByPosition() ? row(in, handler) : rows(in, handler);
    }

    private boolean namesColumnsByPosition() {
        return options.header == Header.YES || options.header == Header.NO;
    }

    /** Follows a path of keys from the current value. In an array, a number is a position; a key applies to all. */
    private boolean rowsUnder(String path, JsonParser in, Handler handler) throws IOException {
        boolean continues = true;
        if (in.isExpectedStartObjectToken()) {
            for (String name; continues && (name = in.nextName()) != null; ) {
                in.nextToken();
                continues = path.equals(EACH_KEY) ? memberAsRow(name, in, handler) : member(name, path, in, handler);
            }
        } else if (in.isExpectedStartArrayToken()) {
            boolean isPosition = path.matches("(?s)\\d+(\\..*)?");
            for (int i = 0; continues && in.nextToken() != JsonToken.END_ARRAY; i++) {
                continues = isPosition ? member(String.valueOf(i), path, in, handler) : rowsUnder(path, in, handler);
            }
        }
        return continues;
    }

    /** A name may itself contain dots. */
    private boolean member(String name, String path, JsonParser in, Handler handler) throws IOException {
        if (path.equals(name)) {
            foundKey = true;
            return rows(in, handler);
        } else if (path.startsWith(name + ".")) {
            return rowsUnder(path.substring(name.length() + 1), in, handler);
        }
        in.skipChildren();
        return true;
    }

    /** The member's name goes into the first column, which a key of the same name in the row doesn't overwrite. */
    private boolean memberAsRow(String name, JsonParser in, Handler handler) throws IOException {
        foundKey = true;
        hasMembersAsRows = true;
        if (names.isEmpty()) {
            names.add(KEY_COLUMN);
        }
        long line = line(in);
        @Nullable Object[] values = in.isExpectedStartObjectToken() ? byName(in) : inValueColumn(in);
        values[0] = Typed.text(checked(name, in));
        rows++;
        return handler.row(line, values);
    }

    private @Nullable Object[] inValueColumn(JsonParser in) {
        if (in.hasToken(JsonToken.VALUE_NULL)) {
            return new Object[names.size()];
        }
        int position = position(VALUE_COLUMN, in);
        @Nullable Object[] values = new Object[names.size()];
        values[position] = value(in);
        return values;
    }

    /** Reads the row or the array of rows at which the parser stands. Returns whether to continue. */
    private boolean rows(JsonParser in, Handler handler) throws IOException {
        if (!in.isExpectedStartArrayToken()) {
            return row(in, handler);
        }
        while (in.nextToken() != JsonToken.END_ARRAY) {
            if (!row(in, handler)) {
                return false;
            }
        }
        return true;
    }

    private boolean row(JsonParser in, Handler handler) throws IOException {
        if (in.hasToken(JsonToken.VALUE_NULL) && !namesColumnsByPosition()) {
            skippedNulls++;
            return true;
        }
        long line = line(in);
        boolean isObject = in.isExpectedStartObjectToken();
        @Nullable Object[] values = isObject ? byName(in) : byPosition(in);
        if (!isObject && awaitsHeader) {
            awaitsHeader = false;
            for (int i = names.size(); i < values.length; i++) {
                names.add(values[i] instanceof Typed name ? name.written() : "");
            }
            return true;
        }
        for (int i = names.size(); i < values.length; i++) {
            names.add(options.header == Header.NO && i < columnsOfTable.size() ? columnsOfTable.get(i) : "");
        }
        rows++;
        return handler.row(line, values);
    }

    private @Nullable Object[] byName(JsonParser in) {
        @Nullable Object[] values = new Object[names.size()];
        long chars = 0;
        for (String key; (key = in.nextName()) != null; ) {
            int position = position(key, in);
            if (position >= values.length) {
                values = Arrays.copyOf(values, names.size());
            }
            if (values[position] != null) {
                throw new ImportException(
                        line(in), "the key " + shown(key) + " appears twice in one object. Remove one");
            }
            in.nextToken();
            Object value = value(in);
            chars = addLength(chars + key.length(), value, in);
            values[position] = value;
        }
        return values;
    }

    /** Returns the column of a key, which is added if it is new. */
    private int position(String key, JsonParser in) {
        int position = positions.computeIfAbsent(key, name -> names.size());
        if (position == RowFile.MAX_COLUMNS) {
            String advice = hasMembersAsRows
                    ? "If the rows are further down, write the keys above them before the " + EACH_KEY + " of --key"
                    : rowPerKeyAdvice();
            throw new ImportException(line(in), "the file has more than " + position + " different keys. " + advice);
        } else if (position == names.size()) {
            names.add(checked(key, in));
        }
        return position;
    }

    private @Nullable Object[] byPosition(JsonParser in) {
        if (!positions.isEmpty() || !namesColumnsByPosition()) {
            throw noObject(in);
        } else if (!in.isExpectedStartArrayToken()) {
            hasBareValues |= in.streamReadContext().inArray();
            return new Object[] {value(in)};
        }
        List<Object> values = new ArrayList<>();
        long chars = 0;
        while (in.nextToken() != JsonToken.END_ARRAY) {
            if (values.size() == RowFile.MAX_COLUMNS) {
                throw new ImportException(
                        line(in),
                        "the row has more than " + values.size()
                                + " values. If each of them is a row, name their array with --key, or use --format json");
            }
            Object value = value(in);
            chars = addLength(chars, value, in);
            values.add(value);
        }
        return values.toArray();
    }

    private ImportException noObject(JsonParser in) {
        String problem = "expected an object such as {\"id\": 1} for each row, but found " + shown(in.getString());
        if (positions.isEmpty()) {
            return new ImportException(
                    line(in),
                    problem + ". For rows without keys, use --header if the first names the columns, or else"
                            + " --no-header; with --format ndjson if each line is a row");
        }
        int index = in.isExpectedStartArrayToken()
                ? in.streamReadContext().getParent().getCurrentIndex()
                : 0;
        boolean mayHoldRows = index > 0 && options.key == null;
        return new ImportException(
                line(in), problem + (mayHoldRows ? ". If this array holds the rows, use --key " + index : ""));
    }

    private Object value(JsonParser in) {
        return switch (in.currentToken()) {
            case VALUE_NULL -> EXPLICIT_NULL;
            case VALUE_TRUE -> new Typed(1L, "true");
            case VALUE_FALSE -> new Typed(0L, "false");
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> number(in);
            case START_OBJECT, START_ARRAY -> Typed.text(checked(nested(in), in));
            default -> Typed.text(checked(in.getString(), in));
        };
    }

    /** A number that SQLite would round becomes text. */
    private static Typed number(JsonParser in) {
        String written = in.getString();
        if (in.currentToken() == JsonToken.VALUE_NUMBER_INT) {
            boolean fits = in.getNumberType() != JsonParser.NumberType.BIG_INTEGER;
            return fits ? new Typed(in.getLongValue(), written) : Typed.text(written);
        } else if (written.equals("9e999") || written.equals("-9e999")) { // infinity, as SQLite writes it
            return new Typed(Double.valueOf(written), written);
        }
        return new Typed(Objects.requireNonNullElse(NumberStyle.exactDouble(written), written), written);
    }

    /** Returns an object or array as JSON text, with its numbers as they were written. */
    private String nested(JsonParser in) {
        hasNestedValues = true;
        StringWriter text = new StringWriter();
        try (JsonGenerator out = json.createGenerator(text)) {
            int depth = 0;
            for (JsonToken token = in.currentToken(); ; token = in.nextToken()) {
                if (token.isNumeric()) {
                    out.writeNumber(in.getString());
                } else {
                    out.copyCurrentEvent(in);
                }
                checkLength(text.getBuffer().length(), in);
                depth += token.isStructStart() ? 1 : 0;
                depth -= token.isStructEnd() ? 1 : 0;
                if (depth == 0) {
                    break;
                }
            }
        }
        return text.toString();
    }

    private long addLength(long chars, Object value, JsonParser in) {
        long sum = chars + (value instanceof Typed typed ? typed.written().length() : 0);
        checkLength(sum, in);
        return sum;
    }

    private void checkLength(long chars, JsonParser in) {
        if (chars > limit.size()) {
            throw new ImportException(
                    line(in),
                    limit.exceeded() + ". If it holds an array of rows, name that with --key"
                            + (hasMembersAsRows ? "" : ". " + rowPerKeyAdvice()));
        }
    }

    private String checked(String text, JsonParser in) {
        if (!StrictUtf8.canEncode(text)) {
            throw new ImportException(line(in), "text contains an unpaired surrogate, and can't be stored as UTF-8");
        }
        return text;
    }

    private long line(JsonParser in) {
        return (long) in.currentTokenLocation().getLineNr() + skipped;
    }

    private interface Parsing {
        void run(JsonParser in) throws IOException;
    }

    private void parse(Parsing parsing) throws IOException {
        try (JsonParser in = json.createParser(file.reader(skipped))) {
            try {
                parsing.run(in);
            } catch (StreamConstraintsException e) {
                throw new ImportException(line(in), limit.exceeded() + ", or is nested too deeply");
            } catch (JacksonException e) {
                String reason =
                        e.getOriginalMessage().replaceAll("(?s) \\((start marker|for \\w+ starting|\\d+, from).*", "");
                boolean wasDetected = options.format == null && !options.hasExtension("json|ndjson|jsonl");
                throw new ImportException(
                        (long) in.currentLocation().getLineNr() + skipped,
                        "invalid JSON: " + reason + (wasDetected ? ". If the file is CSV, use --format csv" : ""));
            }
        }
    }
}
