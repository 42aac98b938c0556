package io.lightraft.sql.text;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One locking clause of a statement.
 *
 * <pre>FOR {UPDATE | NO KEY UPDATE | SHARE | KEY SHARE} [OF name, …] [NOWAIT | SKIP LOCKED | WAIT seconds]</pre>
 *
 * @param start the position of its first token
 * @param end the position after its last token
 * @param of the names after OF, in lower case; each part of a qualified name counts
 * @param timeout how long it waits at most; empty if it has no limit of its own
 */
public record ForUpdate(
        int start, int end, Strength strength, List<String> of, boolean skipsLocked, Optional<Duration> timeout) {

    /** Named by their keywords. */
    public enum Strength {
        KEY_SHARE,
        SHARE,
        NO_KEY_UPDATE,
        UPDATE
    }

    /** After these words, "for" is a name. */
    private static final List<String> BEFORE_NAME = List.of("SELECT", "DISTINCT", "ALL", "FROM", "JOIN");

    private static final Pattern SECONDS = Pattern.compile("\\d{1,9}(\\.\\d*)?");

    /** Returns the clauses of a statement, in their order. */
    public static List<ForUpdate> in(Tokens tokens) {
        List<ForUpdate> clauses = new ArrayList<>();
        for (int i = 1; i < tokens.size(); i++) {
            if (tokens.get(i).isWord("FOR") && !precedesName(tokens.get(i - 1))) {
                for (Strength strength : Strength.values()) {
                    parse(tokens, i, strength).ifPresent(clauses::add);
                }
            }
        }
        return clauses;
    }

    /** Returns the shortest timeout among clauses. */
    public static Optional<Duration> timeoutOf(List<ForUpdate> clauses) {
        return clauses.stream().flatMap(clause -> clause.timeout.stream()).min(Comparator.naturalOrder());
    }

    private static boolean precedesName(Token token) {
        return token.isOther(',') || token.isOther('.') || BEFORE_NAME.stream().anyMatch(token::isWord);
    }

    private static Optional<ForUpdate> parse(Tokens tokens, int start, Strength strength) {
        String[] keywords = strength.name().split("_", -1);
        if (!tokens.areAt(start + 1, keywords)) {
            return Optional.empty();
        }
        int at = start + 1 + keywords.length;
        List<String> names = new ArrayList<>();
        if (tokens.areAt(at, "OF")) {
            do {
                if (!tokens.get(at + 1).isName()) {
                    return Optional.empty();
                }
                names.add(tokens.name(at + 1));
                at += 2;
            } while (tokens.get(at).isOther(',') || tokens.get(at).isOther('.'));
        }
        boolean skips = tokens.areAt(at, "SKIP", "LOCKED");
        Optional<Duration> timeout = Optional.empty();
        if (skips) {
            at += 2;
        } else if (tokens.areAt(at, "NOWAIT")) {
            timeout = Optional.of(Duration.ZERO);
            at++;
        } else if (tokens.areAt(at, "WAIT")
                && SECONDS.matcher(tokens.get(at + 1).text()).matches()) {
            timeout = Optional.of(Duration.ofMillis(
                    Math.round(1000 * Double.parseDouble(tokens.get(at + 1).text()))));
            at += 2;
        }
        boolean ends = at == tokens.size()
                || tokens.get(at).isOther(')')
                || tokens.isAnyAt(at, "LIMIT", "FOR", "RETURNING")
                || tokens.areAt(at, "ON", "CONFLICT");
        return ends ? Optional.of(new ForUpdate(start, at, strength, names, skips, timeout)) : Optional.empty();
    }
}
