package io.lightraft.jdbc.hrana;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** Writes Hrana's requests as JSON. */
final class JsonWriter {

    private final StringBuilder text = new StringBuilder(512);

    /** Appends text that is already JSON. */
    JsonWriter raw(String json) {
        text.append(json);
        return this;
    }

    JsonWriter number(long number) {
        text.append(number);
        return this;
    }

    JsonWriter string(@Nullable String string) {
        if (string == null) {
            return raw("null");
        }
        text.append('"');
        int copied = 0;
        for (int i = 0; i < string.length(); i++) {
            char c = string.charAt(i);
            if (c == '"' || c == '\\') {
                text.append(string, copied, i).append('\\');
                copied = i;
            } else if (c < ' ') {
                text.append(string, copied, i)
                        .append(c < 16 ? "\\u000" : "\\u00")
                        .append(Integer.toHexString(c));
                copied = i + 1;
            }
        }
        text.append(string.substring(copied)).append('"');
        return this;
    }

    /** Appends a SQLite value: a Long, Double, String, byte[] or null. */
    JsonWriter value(@Nullable Object value) {
        if (value == null) {
            return raw("{\"type\":\"null\"}");
        } else if (value instanceof Long number) {
            return raw("{\"type\":\"integer\",\"value\":\"").number(number).raw("\"}");
        } else if (value instanceof Double number) {
            return real(number);
        } else if (value instanceof byte[] bytes) {
            return raw("{\"type\":\"blob\",\"base64\":\"")
                    .raw(Base64.getEncoder().encodeToString(bytes))
                    .raw("\"}");
        }
        return raw("{\"type\":\"text\",\"value\":").string(value.toString()).raw("}");
    }

    /** Appends a float. JSON has no infinity, so that becomes 1e999. NaN becomes NULL, as in SQLite. */
    private JsonWriter real(double number) {
        if (Double.isNaN(number)) {
            return value(null);
        }
        String json = Double.isInfinite(number) ? number > 0 ? "1e999" : "-1e999" : Double.toString(number);
        return raw("{\"type\":\"float\",\"value\":").raw(json).raw("}");
    }

    byte[] bytes() {
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }
}
