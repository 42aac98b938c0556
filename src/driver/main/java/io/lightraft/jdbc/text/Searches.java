package io.lightraft.jdbc.text;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Makes the texts that a statement only searches for fit into UTF-8. Half a surrogate pair becomes a question mark, as
 * with other drivers. A text that may be stored is left as it is, to be refused.
 */
public final class Searches {

    private final Tokens tokens;
    private final boolean storesNothing;

    public Searches(ParsedSql sql) {
        tokens = new Tokens(sql.text());
        storesNothing = sql.kind().isRead() || sql.firstWord().equals("DELETE");
    }

    public String encodableSql() {
        for (int at = 0; at < tokens.size(); at++) {
            String written = tokens.source(new Tokens.Range(at, at));
            if (!encodable(written).equals(written) && isSearchedFor(at)) {
                tokens.replace(at, encodable(written));
            }
        }
        return storesNothing ? encodable(tokens.output()) : tokens.output();
    }

    public List<@Nullable Object> encodableValues(List<@Nullable Object> values) {
        Set<Integer> stored = new HashSet<>();
        for (int at = 0; at < tokens.size(); at++) {
            if (tokens.parameter(at) > 0 && !isSearchedFor(at)) {
                stored.add(tokens.parameter(at) - 1);
            }
        }
        List<@Nullable Object> sent = new ArrayList<>();
        for (Object value : values) {
            sent.add(value instanceof String text && !stored.contains(sent.size()) ? encodable(text) : value);
        }
        return sent;
    }

    /** Whether the token is in a condition. That of a CREATE statement is stored with it. */
    private boolean isSearchedFor(int token) {
        if (storesNothing) {
            return true;
        }
        int at = token;
        while (at >= 0 && !tokens.is(at, "WHERE", "HAVING", "ON", "SELECT", "SET", "VALUES")) {
            int partner = tokens.partner(at);
            at = (partner >= 0 && partner < at ? partner : at) - 1;
        }
        if (tokens.is(at, "SELECT", "VALUES") && tokens.parent(at) >= 0) {
            return isSearchedFor(tokens.parent(at));
        }
        return tokens.is(at, "WHERE", "HAVING", "ON") && !tokens.is(0, "CREATE");
    }

    private static String encodable(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    }
}
