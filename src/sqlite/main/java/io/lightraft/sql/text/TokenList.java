package io.lightraft.sql.text;

import java.util.AbstractList;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The tokens of a long text, which as objects would take 36 times its size. Keeps where each page of tokens begins, and
 * lexes a page again unless it was used recently. Thread-safe, as pages are immutable.
 */
final class TokenList extends AbstractList<Token> implements RandomAccess {
    private static final int PAGE_TOKENS = 64;
    private static final int KEPT_PAGES = 16;

    /** As many tokens as this list keeps in memory. */
    static final int KEPT_TOKENS = PAGE_TOKENS * KEPT_PAGES;

    private record Page(int number, List<Token> tokens) {}

    private final String text;
    private final int size;
    private final int[] pageStarts;
    private final @Nullable Page[] kept = new @Nullable Page[KEPT_PAGES];

    TokenList(String text) {
        this.text = text;
        IntStream.Builder starts = IntStream.builder();
        SqlLexer lexer = new SqlLexer(text);
        int count = 0;
        for (Token token = lexer.next(); token != null; token = lexer.next()) {
            if (count++ % PAGE_TOKENS == 0) {
                starts.add(token.start());
            }
        }
        size = count;
        pageStarts = starts.build().toArray();
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public Token get(int index) {
        int number = Objects.checkIndex(index, size) / PAGE_TOKENS;
        Page page = kept[number % KEPT_PAGES];
        if (page == null || page.number() != number) {
            page = new Page(number, SqlLexer.tokens(text, pageStarts[number], PAGE_TOKENS));
            kept[number % KEPT_PAGES] = page;
        }
        return page.tokens().get(index % PAGE_TOKENS);
    }
}
