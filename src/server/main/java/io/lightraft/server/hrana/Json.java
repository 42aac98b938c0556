package io.lightraft.server.hrana;

import io.lightraft.common.LargeJson;
import io.lightraft.server.JsonErrors;
import io.lightraft.server.hrana.request.HranaRequestBody;
import io.lightraft.sql.command.Column;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.exc.InvalidTypeIdException;
import tools.jackson.databind.json.JsonMapper;

/** Reads Hrana's requests from JSON, and writes the parts that all replies share. */
final class Json {

    private static final Base64.Encoder BASE64 = Base64.getEncoder().withoutPadding();

    private static final JsonMapper MAPPER = JsonMapper.builder(LargeJson.FACTORY)
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .build();

    private static final int MAX_SHOWN_CHARS = 40;

    private Json() {}

    /**
     * Parses the body of a request to a stream.
     *
     * @throws HranaException if the body is invalid
     */
    static HranaRequestBody readRequest(byte[] body) {
        try {
            HranaRequestBody request = MAPPER.readValue(body, HranaRequestBody.class);
            if (request == null) {
                throw invalid("the body is JSON null instead of an object");
            }
            return request;
        } catch (JacksonException e) {
            throw invalid(reason(e));
        }
    }

    private static String reason(JacksonException failure) {
        if (JsonErrors.isSyntaxError(failure)) {
            return "invalid JSON body" + JsonErrors.positionAndCause(failure);
        } else if (failure.getCause() instanceof IllegalArgumentException ours) {
            return String.valueOf(ours.getMessage());
        } else if (failure instanceof StreamConstraintsException) {
            int maxDepth = LargeJson.FACTORY.streamReadConstraints().getMaxNestingDepth();
            return "the body is nested more than " + maxDepth + " deep, or has a number or a name that is too long";
        }
        return "the body is not a valid Hrana request" + place(failure);
    }

    private static HranaException invalid(String reason) {
        return new HranaException(reason + ". Nothing was done.", "REQUEST_INVALID");
    }

    /** Says where in the body the failure is, as in {@code : see requests[0].stmt}; empty if that is unknown. */
    private static String place(JacksonException failure) {
        if (!(failure instanceof DatabindException) || failure.getPath().isEmpty()) {
            return "";
        }
        StringBuilder path = new StringBuilder();
        for (JacksonException.Reference step : failure.getPath()) {
            path.append(step.getPropertyName() == null ? "[" + step.getIndex() + "]" : "." + step.getPropertyName());
        }
        String place = ": see " + path.substring(1); // without the first dot
        if (failure instanceof InvalidTypeIdException unknown && unknown.getTypeId() != null) {
            String type = StringUtils.truncate(unknown.getTypeId(), MAX_SHOWN_CHARS);
            return place + ", whose type \"" + type + "\" is not known";
        }
        return place;
    }

    /** Returns a generator that writes each top-level value on a line of its own. */
    static JsonGenerator generator(OutputStream out) {
        return LargeJson.FACTORY.createGenerator(ObjectWriteContext.empty(), out);
    }

    /** Begins the response to a request that succeeded; two objects are open then. */
    static void beginResponse(JsonGenerator json, String type) {
        json.writeStartObject();
        json.writeStringProperty("type", "ok");
        json.writeObjectPropertyStart("response");
        json.writeStringProperty("type", type);
    }

    static void endResponse(JsonGenerator json) {
        json.writeEndObject();
        json.writeEndObject();
    }

    /** Writes an error in the place of a response. */
    static void writeError(JsonGenerator json, HranaError error) {
        json.writeStartObject();
        json.writeStringProperty("type", "error");
        json.writeName("error");
        error.writeTo(json);
        json.writeEndObject();
    }

    /** Begins a result, up to its rows; an object and an array are open then. */
    static void beginResult(JsonGenerator json, List<Column> columns) {
        json.writeStartObject();
        writeColumns(json, columns);
        json.writeArrayPropertyStart("rows");
    }

    static void endResult(JsonGenerator json, long rowsAffected, @Nullable Long insertedRowid) {
        json.writeEndArray();
        writeCounts(json, rowsAffected, insertedRowid);
        json.writeEndObject();
    }

    static void writeColumns(JsonGenerator json, List<Column> columns) {
        json.writeArrayPropertyStart("cols");
        for (Column column : columns) {
            json.writeStartObject();
            json.writeStringProperty("name", column.name());
            json.writeStringProperty("decltype", column.declaredType());
            if (column.table() != null) {
                json.writeStringProperty("table", column.table());
            }
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    static void writeRow(JsonGenerator json, @Nullable Object[] row) {
        json.writeStartArray();
        for (Object value : row) {
            json.writeStartObject();
            writeValue(json, value);
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static void writeValue(JsonGenerator json, @Nullable Object value) {
        if (value == null) {
            json.writeStringProperty("type", "null");
        } else if (value instanceof Long number) {
            json.writeStringProperty("type", "integer");
            json.writeStringProperty("value", number.toString());
        } else if (value instanceof Double number) {
            json.writeStringProperty("type", "float");
            json.writeName("value");
            if (number.isInfinite()) {
                // Too large for a double, so nearly every parser reads it as infinity.
                json.writeNumber(number > 0 ? "9e999" : "-9e999");
            } else {
                json.writeNumber(number);
            }
        } else if (value instanceof BigDecimal number) { // only the console gets these
            json.writeStringProperty("type", "decimal");
            json.writeStringProperty("value", number.toPlainString());
        } else if (value instanceof byte[] blob) {
            json.writeStringProperty("type", "blob");
            json.writeStringProperty("base64", BASE64.encodeToString(blob));
        } else {
            json.writeStringProperty("type", "text");
            json.writeStringProperty("value", value.toString());
        }
    }

    static void writeCounts(JsonGenerator json, long rowsAffected, @Nullable Long insertedRowid) {
        json.writeNumberProperty("affected_row_count", rowsAffected);
        json.writeStringProperty("last_insert_rowid", insertedRowid == null ? null : insertedRowid.toString());
    }
}
