package io.lightraft.load.imports;

import io.lightraft.common.StrictUtf8;
import io.lightraft.load.imports.RowSource.Typed;
import java.io.StringWriter;
import java.util.Objects;
import java.util.function.LongConsumer;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.json.JsonMapper;

/** Converts the JSON values at which a parser stands to the values of a {@link RowSource}. */
final class JsonValues {

    private final JsonMapper json;
    private final JsonParser in;
    private final int skippedLines;
    private final LongConsumer checkLength;
    private boolean hasReadNested;

    /**
     * @param skippedLines how many lines of the file precede the parser's input
     * @param checkLength is told the length of an object or array as it is read, and throws if that is too long
     */
    JsonValues(JsonMapper json, JsonParser in, int skippedLines, LongConsumer checkLength) {
        this.json = json;
        this.in = in;
        this.skippedLines = skippedLines;
        this.checkLength = checkLength;
    }

    /** Returns a {@link Typed}, or {@link RowSource#EXPLICIT_NULL}. */
    Object read() {
        return switch (in.currentToken()) {
            case VALUE_NULL -> RowSource.EXPLICIT_NULL;
            case VALUE_TRUE -> new Typed(1L, "true");
            case VALUE_FALSE -> new Typed(0L, "false");
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> number();
            case START_OBJECT, START_ARRAY -> Typed.text(storable(nested()));
            default -> Typed.text(storable(in.getString()));
        };
    }

    /** Whether an object or array was converted to text. */
    boolean hasReadNested() {
        return hasReadNested;
    }

    /** A number that SQLite would round becomes text. */
    private Typed number() {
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
    private String nested() {
        hasReadNested = true;
        StringWriter text = new StringWriter();
        try (JsonGenerator out = json.createGenerator(text)) {
            int depth = 0;
            for (JsonToken token = in.currentToken(); ; token = in.nextToken()) {
                if (token.isNumeric()) {
                    out.writeNumber(in.getString());
                } else {
                    out.copyCurrentEvent(in);
                }
                checkLength.accept(text.getBuffer().length());
                if (token.isStructStart()) {
                    depth++;
                } else if (token.isStructEnd()) {
                    depth--;
                }
                if (depth == 0) {
                    break;
                }
            }
        }
        return text.toString();
    }

    /** Returns the text, unless it can't be stored. */
    String storable(String text) {
        if (!StrictUtf8.canEncode(text)) {
            throw new ImportException(line(), "text contains an unpaired surrogate, and can't be stored as UTF-8");
        }
        return text;
    }

    /** The line of the file on which the current token begins. */
    long line() {
        return (long) in.currentTokenLocation().getLineNr() + skippedLines;
    }
}
