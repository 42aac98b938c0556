package io.lightraft.sql.text;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The tables, views and indexes that some statements change directly, judging by their text. It errs on the side of too
 * many. {@link NameDependencies} adds what follows from the schema. Not thread-safe.
 */
public final class ChangedNames {
    /** These change no query's answer. Statistics and indexes change the order of rows only where SQL leaves it open. */
    private static final Set<String> HARMLESS =
            Set.of("SELECT", "VALUES", "SAVEPOINT", "RELEASE", "ROLLBACK", "ANALYZE", "REINDEX");

    private static final Set<String> SHADOW_SUFFIXES = Set.of(
            "_data",
            "_idx",
            "_content",
            "_docsize",
            "_config",
            "_segments",
            "_segdir",
            "_stat",
            "_node",
            "_parent",
            "_rowid");

    private static final int KEY_CHARS = 100;

    private final Set<String> names = new HashSet<>();
    private boolean everything;

    /** Returns the form in which names are compared. A virtual table and its shadow tables count as one. */
    static String key(String name) {
        String lower = AsciiCase.lower(name);
        int end = lower.length();
        for (int last = lower.lastIndexOf('_');
                last >= 0 && SHADOW_SUFFIXES.contains(lower.substring(last, end));
                last = lower.lastIndexOf('_', last - 1)) {
            end = last;
        }
        // WrittenTables folds letters beyond ASCII too. That is slow on long texts, and may lengthen them.
        String folded = lower.substring(0, Math.min(end, 2 * KEY_CHARS)).toLowerCase(Locale.ROOT);
        return folded.substring(0, Math.min(folded.length(), KEY_CHARS));
    }

    public void add(String sql) {
        SqlHead head = SqlHead.of(sql);
        String name = head.table();
        if (HARMLESS.contains(head.verb())
                || FeedPragma.of(head) == FeedPragma.CONSUMED
                || head.verb().equals("PRAGMA") && SqlText.parse(sql).setting() != null) {
            return;
        }
        if (name == null || head.isSchemaTable()) {
            everything = true;
            return;
        }
        names.add(key(name));
        if (head.word().equals("TRIGGER")) {
            WrittenTables.of(sql).forEach(table -> names.add(key(table)));
        } else if (head.verb().equals("ALTER")) {
            names.addAll(namesAfter("TO", sql));
        }
    }

    /** Returns the keys of the tokens that follow a keyword. */
    static Set<String> namesAfter(String keyword, String sql) {
        Set<String> found = new HashSet<>();
        List<Token> tokens = SqlLexer.tokens(sql);
        for (int i = 1; i < tokens.size(); i++) {
            if (tokens.get(i - 1).isWord(keyword)) {
                found.add(key(tokens.get(i).text()));
            }
        }
        return found;
    }

    public void addAll(ChangedNames other) {
        names.addAll(other.names);
        everything |= other.everything;
    }

    /** Records a change that may affect any query. */
    public void addEverything() {
        everything = true;
    }

    public boolean isEverything() {
        return everything;
    }

    Set<String> names() {
        return names;
    }
}
