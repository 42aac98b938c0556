package io.lightraft.load.imports;

import static io.lightraft.load.imports.ImportException.shown;

import io.lightraft.common.StrictUtf8;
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
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.json.JsonMapper;

/** The rows of a JSON file: the objects of an array, or a sequence of objects (NDJSON). Each key is a column. */
final class JsonRows implements RowSource {

    private final TextFile file;
    private final ImportOptions options;
    private final int maxChars;
    private final int skipped;
    private final JsonMapper json;
    private final List<String> names = new ArrayList<>();
    private final Map<String, Integer> positions = new HashMap<>();

    JsonRows(TextFile file, ImportOptions options, int maxChars) throws IOException {
        this.file = file;
        this.options = options;
        this.maxChars = maxChars;
        skipped = Objects.requireNonNullElse(options.skip(), 0);
        json = new JsonMapper(JsonFactory.builder()
                .enable(
                        JsonReadFeature.ALLOW_JAVA_COMMENTS,
                        JsonReadFeature.ALLOW_TRAILING_COMMA,
                        JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxStringLength(maxChars)
                        .build())
                .build());
        if (options.key() == null && !"ndjson".equals(options.format()) && !options.hasExtension("ndjson|jsonl")) {
            parse(JsonRows::refuseWrapper);
        }
    }

    /** Refuses a file like {@code {"data": [{...}]}}, which could be one row or many. */
    private static void refuseWrapper(JsonParser in) {
        if (in.nextToken() != JsonToken.START_OBJECT) {
            return;
        }
        String wrapper = null;
        for (String key; (key = in.nextName()) != null; ) {
            if (in.nextToken() != JsonToken.START_ARRAY) {
                in.skipChildren();
                continue;
            }
            while (in.nextToken() != JsonToken.END_ARRAY) {
                wrapper = wrapper == null && in.isExpectedStartObjectToken() ? key : wrapper;
                in.skipChildren();
            }
        }
        if (wrapper != null && in.nextToken() == null) {
            throw new ImportException("the file is one object, with an array of objects under " + shown(wrapper)
                    + ". Use --key " + shown(wrapper) + " to import those, or --format ndjson to import it as one row");
        }
    }

    @Override
    public List<String> names() {
        return names;
    }

    @Override
    public @Nullable Character delimiter() {
        return null;
    }

    @Override
    public void read(Handler handler) throws IOException {
        parse(in -> {
            String key = options.key();
            boolean continues = true;
            while (continues && in.nextToken() != null) {
                continues = key == null ? rows(in, handler) : rowsUnder(key, in, handler);
            }
        });
    }

    private boolean rowsUnder(String key, JsonParser in, Handler handler) throws IOException {
        boolean found = false;
        for (String name; in.currentToken() != JsonToken.START_ARRAY && (name = in.nextName()) != null; ) {
            in.nextToken();
            found |= name.equals(key);
            if (name.equals(key) && !rows(in, handler)) {
                return false;
            }
            in.skipChildren();
        }
        if (!found) {
            throw new ImportException(line(in), "expected an object with the key " + shown(key) + ". Check --key");
        }
        return true;
    }

    /** Reads the object or the array of objects at which the parser stands. Returns whether to continue. */
    private boolean rows(JsonParser in, Handler handler) throws IOException {
        if (!in.isExpectedStartArrayToken()) {
            return handler.row(line(in), row(in));
        }
        while (in.nextToken() != JsonToken.END_ARRAY) {
            if (!handler.row(line(in), row(in))) {
                return false;
            }
        }
        return true;
    }

    private @Nullable Object[] row(JsonParser in) {
        if (!in.isExpectedStartObjectToken()) {
            throw new ImportException(
                    line(in),
                    "expected an object such as {\"id\": 1} for each row, but found " + shown(in.getString()));
        }
        @Nullable Object[] values = new Object[names.size()];
        long chars = 0;
        for (String key; (key = in.nextName()) != null; ) {
            int position = positions.computeIfAbsent(key, name -> names.size());
            if (position == names.size()) {
                if (position == RowFile.MAX_COLUMNS) {
                    throw new ImportException(line(in), "the file has more than " + position + " different keys");
                }
                names.add(checked(key, in));
                values = Arrays.copyOf(values, names.size());
            }
            if (values[position] != null) {
                throw new ImportException(line(in), "the key " + shown(key) + " appears twice in one object");
            }
            Object value = value(in, in.nextToken());
            chars += value instanceof String text ? text.length() : 0;
            checkLength(chars, in);
            values[position] = value;
        }
        return values;
    }

    private Object value(JsonParser in, JsonToken token) {
        return switch (token) {
            case VALUE_NULL -> EXPLICIT_NULL;
            case VALUE_TRUE -> 1L;
            case VALUE_FALSE -> 0L;
            case VALUE_NUMBER_INT ->
                in.getNumberType() == JsonParser.NumberType.BIG_INTEGER ? in.getString() : (Object) in.getLongValue();
            case VALUE_NUMBER_FLOAT ->
                Objects.requireNonNullElse(NumberStyle.exactDouble(in.getString()), in.getString());
            case START_OBJECT, START_ARRAY -> checked(nested(in), in);
            default -> checked(in.getString(), in);
        };
    }

    /** Returns an object or array as JSON text, with its numbers as they were written. */
    private String nested(JsonParser in) {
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
                depth += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
                if (depth == 0) {
                    break;
                }
            }
        }
        return text.toString();
    }

    private void checkLength(long chars, JsonParser in) {
        if (chars > maxChars) {
            throw new ImportException(line(in), "the row is longer than " + maxChars + " bytes (valueBytes)");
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
            } catch (JacksonException e) {
                String reason =
                        e.getOriginalMessage().replaceAll("(?s) \\((start marker|for \\w+ starting|\\d+, from).*", "");
                throw new ImportException((long) in.currentLocation().getLineNr() + skipped, "invalid JSON: " + reason);
            }
        }
    }
}
