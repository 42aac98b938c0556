package io.lightraft.server.http;

import io.lightraft.common.LargeJson;
import io.lightraft.server.BodyReader;
import io.lightraft.server.JsonErrors;
import io.lightraft.server.RequestMemory;
import io.lightraft.sql.command.Statement;
import jakarta.servlet.http.HttpServletRequest;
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
            List<Statement> statements = parse(body, mayBeEmpty);
            share.growTo(body.length + (long) BYTES_PER_STATEMENT * statements.size());
            return statements;
        }
        String sql = text(body, request.getCharacterEncoding());
        if (sql.isBlank()) {
            throw HttpError.badRequest("no statements");
        }
        return List.of(Statement.of(sql));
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
     * Parses a JSON array of statements.
     *
     * @param mayBeEmpty whether an empty array is valid
     * @return the statements, without those whose SQL is empty: they have no result
     * @throws HttpError 400 if the body is not such an array
     */
    private List<Statement> parse(byte[] body, boolean mayBeEmpty) {
        Object tree;
        try {
            tree = LargeJson.MAPPER.readValue(body, Object.class);
        } catch (JacksonException e) {
            throw HttpError.badRequest("invalid JSON body" + JsonErrors.positionAndCause(e) + ". " + ADVICE);
        }
        if (!(tree instanceof List<?> elements)) {
            throw invalidRequest();
        }
        if (elements.isEmpty() && !mayBeEmpty) {
            throw HttpError.badRequest("no statements");
        }
        List<Statement> statements = new ArrayList<>(elements.size());
        for (Object element : elements) {
            Statement statement = statement(element);
            if (!statement.sql().isEmpty()) {
                statements.add(statement);
            }
        }
        return statements;
    }

    private static Statement statement(@Nullable Object element) {
        if (element instanceof String sql) {
            return Statement.of(sql);
        }
        if (!(element instanceof List<?> parts) || parts.isEmpty() || !(parts.get(0) instanceof String sql)) {
            throw invalidRequest();
        }
        List<@Nullable Object> positional = new ArrayList<>(parts.size() - 1);
        Map<String, @Nullable Object> named = new LinkedHashMap<>();
        for (Object part : parts.subList(1, parts.size())) {
            if (part instanceof Map<?, ?> names) {
                names.forEach((name, value) -> named.put(String.valueOf(name), value(value)));
            } else {
                positional.add(value(part));
            }
        }
        return new Statement(sql, Collections.unmodifiableList(positional), Collections.unmodifiableMap(named));
    }

    private static @Nullable Object value(@Nullable Object parameter) {
        if (parameter == null || parameter instanceof Long || parameter instanceof Double) {
            return parameter;
        } else if (parameter instanceof Integer number) {
            return number.longValue();
        } else if (parameter instanceof BigInteger number) {
            return number.doubleValue();
        } else if (parameter instanceof Boolean flag) {
            return flag ? 1L : 0L;
        } else if (parameter instanceof String text) {
            byte[] blob = blobLiteral(text);
            return blob == null ? text : blob;
        } else if (parameter instanceof List<?> bytes) {
            return blob(bytes);
        }
        throw unsupported("a named parameter has an object as its value");
    }

    private static byte @Nullable [] blobLiteral(String text) {
        Matcher literal = BLOB_LITERAL.matcher(text);
        boolean isBlob = literal.matches() && (literal.end(1) - literal.start(1)) % 2 == 0;
        return isBlob ? HEX.parseHex(text, literal.start(1), literal.end(1)) : null;
    }

    private static byte[] blob(List<?> numbers) {
        byte[] blob = new byte[numbers.size()];
        for (int i = 0; i < blob.length; i++) {
            if (!(numbers.get(i) instanceof Integer number) || number < 0 || number > 255) {
                throw unsupported("a blob array has an element that is not a byte (0 to 255)");
            }
            blob[i] = number.byteValue();
        }
        return blob;
    }

    private static HttpError invalidRequest() {
        return HttpError.badRequest("invalid request: send an array of statements, such as [\"SELECT 1\"]");
    }

    private static HttpError unsupported(String what) {
        return HttpError.badRequest("unsupported type: " + what);
    }
}
