package io.lightraft.server.http;

import io.lightraft.common.LargeJson;
import io.lightraft.server.BodyReader;
import io.lightraft.server.JsonErrors;
import io.lightraft.server.RequestMemory;
import io.lightraft.sql.command.PackedValues;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.memory.HeapBudget;
import io.lightraft.sql.memory.HeapCost;
import jakarta.servlet.http.HttpServletRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * Reads the SQL statements in the body of a request, whatever its media type says: plain text with one statement, or JSON.
 * The JSON is an array whose elements are SQL, or arrays of SQL and its parameters. A parameter is a number, a string, a
 * boolean, null or an array of bytes as numbers; an object holds named ones. A string that looks like a blob literal
 * ({@code x'6869'}) is a blob, as rqlite has it.
 */
final class RequestBody {

    /** The memory that a statement and its result take besides the text. It matters for 100,000 short statements. */
    private static final int BYTES_PER_STATEMENT = 32;

    private static final String ADVICE = "Send an array of statements, such as [\"SELECT 1\"]";

    private static final HexFormat HEX = HexFormat.of();
    private static final Pattern BLOB_LITERAL = Pattern.compile("\\s*[xX]'([0-9a-fA-F]*+)'\\s*");

    private final BodyReader reader;

    RequestBody(BodyReader reader) {
        this.reader = reader;
    }

    /** Returns a share of the node's memory for one body. Close it when the request is answered. */
    RequestMemory.Share share(Duration timeout) {
        return reader.share(timeout);
    }

    /**
     * Reads the statements in the body of a request.
     *
     * @param mayBeEmpty whether a request without statements is valid
     * @throws HttpError 400 if the body can't be parsed
     * @throws BodyReader.BodyTooLongException if the body is too long, before all of it is in memory
     */
    List<Statement> statements(HttpServletRequest request, RequestMemory.Share share, boolean mayBeEmpty)
            throws IOException {
        byte[] body = reader.read(request, share);
        String type = request.getContentType();
        boolean text = type != null && type.toLowerCase(Locale.ROOT).startsWith("text/plain");
        if (!text || isArray(body)) {
            List<Statement> statements = share.decode(() -> parse(body, share.heap(), mayBeEmpty));
            share.growTo(body.length + (long) BYTES_PER_STATEMENT * statements.size());
            return statements;
        }
        String sql = text(body, request.getCharacterEncoding());
        if (sql.isBlank()) {
            throw HttpError.badRequest("no statements");
        }
        return share.decode(() -> {
            share.heap().add(HeapCost.ofSql(sql));
            return List.of(Statement.of(sql));
        });
    }

    /**
     * Decodes the body as UTF-8, or else in the client's charset: some clients send ISO-8859-1 by default.
     *
     * @param charset the charset that the client names; null for none
     */
    private static String text(byte[] body, @Nullable String charset) {
        try {
            return Utf8.decode(body, "the SQL");
        } catch (HttpError e) {
            if (charset == null || charset.equalsIgnoreCase("UTF-8") || !Charset.isSupported(charset)) {
                throw e;
            }
            return new String(body, Charset.forName(charset));
        }
    }

    /**
     * Whether the body is a JSON array; no SQL begins with "[". JavaScript's fetch sends JSON as text/plain by default.
     */
    private static boolean isArray(byte[] body) {
        int at = 0;
        while (at < body.length && body[at] <= ' ' && body[at] >= 0) {
            at++;
        }
        return at < body.length && body[at] == '[';
    }

    /**
     * Parses a JSON array of statements, and claims their memory as it goes.
     *
     * @param mayBeEmpty whether an empty array is valid
     * @return the statements, without those whose SQL is empty: they have no result
     * @throws HttpError 400 if the body is not such an array
     */
    private static List<Statement> parse(byte[] body, HeapBudget.Claim heap, boolean mayBeEmpty) {
        try (JsonParser json = LargeJson.MAPPER.createParser(body)) {
            List<Statement> statements = statements(json, heap, mayBeEmpty);
            if (json.nextToken() != null) {
                checkSyntax(body);
            }
            return statements;
        } catch (JacksonException e) {
            throw invalidJson(e);
        } catch (HttpError wrongShape) {
            checkSyntax(body);
            throw wrongShape;
        }
    }

    /** Throws unless the body is one JSON value. Keeps nothing of it. */
    private static void checkSyntax(byte[] body) {
        try {
            LargeJson.MAPPER.readValue(body, Void.class);
        } catch (JacksonException e) {
            throw invalidJson(e);
        }
    }

    private static List<Statement> statements(JsonParser json, HeapBudget.Claim heap, boolean mayBeEmpty) {
        if (json.nextToken() != JsonToken.START_ARRAY) {
            throw invalidRequest();
        }
        if (json.nextToken() == JsonToken.END_ARRAY && !mayBeEmpty) {
            throw HttpError.badRequest("no statements");
        }
        List<Statement> statements = new ArrayList<>();
        Map<String, ?> previousNamed = Map.of();
        for (; json.currentToken() != JsonToken.END_ARRAY; json.nextToken()) {
            Statement statement = statement(json, heap, previousNamed);
            previousNamed = statement.named();
            if (!statement.sql().isEmpty()) {
                heap.add(HeapCost.ofSql(statement.sql()));
                statements.add(statement);
            }
        }
        return statements;
    }

    private static Statement statement(JsonParser json, HeapBudget.Claim heap, Map<String, ?> previousNamed) {
        if (json.currentToken() == JsonToken.VALUE_STRING) {
            return Statement.of(json.getString());
        }
        if (json.currentToken() != JsonToken.START_ARRAY || json.nextToken() != JsonToken.VALUE_STRING) {
            throw invalidRequest();
        }
        String sql = json.getString();
        PackedValues.Builder positional = new PackedValues.Builder();
        Map<String, @Nullable Object> named = new LinkedHashMap<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            if (json.currentToken() == JsonToken.START_OBJECT) {
                readNamed(json, heap, named, previousNamed);
            } else {
                Object value = value(json);
                heap.add(HeapCost.ofValue(value));
                positional.add(value);
            }
        }
        return new Statement(sql, positional.build(), named.isEmpty() ? Map.of() : Collections.unmodifiableMap(named));
    }

    private static void readNamed(
            JsonParser json, HeapBudget.Claim heap, Map<String, @Nullable Object> named, Map<String, ?> previous) {
        for (String name = json.nextName(); name != null; name = json.nextName()) {
            json.nextToken();
            Object value = value(json);
            heap.add(HeapCost.ofNamed(name, value, previous));
            named.put(name.intern(), value); // shared with the entry that is applied
        }
    }

    private static @Nullable Object value(JsonParser json) {
        return switch (json.currentToken()) {
            case VALUE_NULL -> null;
            case VALUE_TRUE -> 1L;
            case VALUE_FALSE -> 0L;
            case VALUE_NUMBER_FLOAT -> json.getDoubleValue();
            case VALUE_NUMBER_INT -> integer(json.getNumberValue());
            case VALUE_STRING -> {
                String text = json.getString();
                byte[] blob = blobLiteral(text);
                yield blob == null ? text : blob;
            }
            case START_ARRAY -> blob(json);
            default -> throw unsupported("a named parameter has an object as its value");
        };
    }

    private static Object integer(Number number) {
        if (number instanceof BigInteger) {
            return number.doubleValue();
        }
        return number.longValue();
    }

    private static byte @Nullable [] blobLiteral(String text) {
        Matcher literal = BLOB_LITERAL.matcher(text);
        boolean isBlob = literal.matches() && (literal.end(1) - literal.start(1)) % 2 == 0;
        return isBlob ? HEX.parseHex(text, literal.start(1), literal.end(1)) : null;
    }

    private static byte[] blob(JsonParser json) {
        ByteArrayOutputStream blob = new ByteArrayOutputStream();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            if (!json.currentToken().isNumeric()
                    || !(json.getNumberValue() instanceof Integer number)
                    || number < 0
                    || number > 255) {
                throw unsupported("a blob array has an element that is not a byte (0 to 255)");
            }
            blob.write(number);
        }
        return blob.toByteArray();
    }

    private static HttpError invalidJson(JacksonException failure) {
        return HttpError.badRequest("invalid JSON body" + JsonErrors.positionAndCause(failure) + ". " + ADVICE);
    }

    private static HttpError invalidRequest() {
        return HttpError.badRequest("invalid request: send an array of statements, such as [\"SELECT 1\"]");
    }

    private static HttpError unsupported(String what) {
        return HttpError.badRequest("unsupported type: " + what);
    }
}
