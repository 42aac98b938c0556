package io.lightraft.sql.function.text;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;

/**
 * Compiles a pattern with RE2/J, and avoids two of its faults. It expands nested repetitions without a limit, until the
 * heap is full. And for {@code (?i)} it asks the JDK about letters beyond ASCII, so nodes could differ, and some letters
 * send it into an endless loop. So the size is checked first, and those letters are replaced by classes of their cases.
 */
public final class RegexpCompiler {

    private static final int MAX_SIZE = 10_000;
    private static final int MAX_GROUPS = 100;

    /** RE2/J refuses these too, but with messages like "invalid named capture". */
    private static final List<String> LOOKAROUND = List.of("?=", "?!", "?<=", "?<!");

    private static final String ESCAPE = "\\\\(?:[pPx]\\{[^}]*+}|[pP].|x..|[0-7]{1,3}|.)";
    private static final String MEMBER = "(?:" + ESCAPE + "|.)";

    /** One part of a pattern outside a class. The JDK's engine is safe here, as nothing can backtrack far. */
    private static final java.util.regex.Pattern TOKEN = java.util.regex.Pattern.compile("(?s)"
            + "\\\\Q(?<quoted>.*?)(?:\\\\E|\\z)"
            + "|\\(\\?(?<on>[imsU]*+)-?(?<off>[imsU]*+)[:)]"
            + "|\\(\\?P?<\\w*+>"
            + "|\\{(?<min>\\d{1,4}),?(?<max>\\d{0,4})}"
            + "|\\[\\^?|" + MEMBER);

    /** One part of a class: a named class, a range, or a single character. */
    private static final java.util.regex.Pattern ITEM =
            java.util.regex.Pattern.compile("(?s)\\[:\\^?[a-z]++:]|\\\\[dDsSwW]|\\\\[pP](?:\\{[^}]*+}|.)|(?<from>"
                    + MEMBER + ")(?:-(?!])(?<to>" + MEMBER + "))?");

    /** Built for the first pattern that needs it. */
    private static final class Cases {
        /** For each letter that has other cases, all of its cases. */
        static final NavigableMap<Integer, Set<Integer>> OF_LETTER = cases();
    }

    /** The state of an enclosing group. */
    private record Outer(long size, boolean ignoreCase) {}

    private final String pattern;
    private final StringBuilder rewritten = new StringBuilder();
    private final Deque<Outer> outer = new ArrayDeque<>();
    private int position;
    private boolean ignoreCase;

    /** The size so far with repetitions expanded, and how much of it a following repetition would repeat. */
    private long size;

    private long lastSize;

    private RegexpCompiler(String pattern) {
        this.pattern = pattern;
    }

    /**
     * Compiles a pattern.
     *
     * @throws PatternSyntaxException if it is invalid or too large
     */
    public static Pattern compile(String pattern) {
        Pattern compiled = Pattern.compile(new RegexpCompiler(pattern).rewrite());
        if (compiled.groupCount() > MAX_GROUPS) {
            throw new PatternSyntaxException("more than " + MAX_GROUPS + " capturing groups; use (?:...)");
        }
        return compiled;
    }

    private String rewrite() {
        Matcher token = TOKEN.matcher(pattern);
        while (token.find(position)) {
            position = token.end();
            add(token);
            if (size > MAX_SIZE || pattern.length() > 2 * MAX_SIZE) {
                throw new PatternSyntaxException("too large: over " + MAX_SIZE + " items with repetitions expanded");
            }
        }
        return rewritten.toString();
    }

    private void add(Matcher token) {
        String text = token.group();
        if (token.group("quoted") != null) {
            token.group("quoted").codePoints().forEach(c -> addAtom(escape(c)));
        } else if (token.group("min") != null) {
            int count = Math.max(Integer.parseInt(token.group("min")), Integer.parseInt("0" + token.group("max")));
            repeat(Math.max(1, count), text);
        } else if ("*+?".contains(text)) {
            repeat(1, text);
        } else if (text.equals("(") && LOOKAROUND.stream().anyMatch(start -> pattern.startsWith(start, position))) {
            throw new PatternSyntaxException("lookaround is not supported");
        } else if (text.matches("\\\\[1-9]")) {
            throw new PatternSyntaxException("backreferences are not supported");
        } else if (text.startsWith("(")) {
            if (!text.endsWith(")")) {
                outer.push(new Outer(size, ignoreCase));
                lastSize = 0;
            }
            if (token.group("on") != null) {
                ignoreCase = (ignoreCase || token.group("on").contains("i"))
                        && !token.group("off").contains("i");
            }
            rewritten.append(text);
        } else if (text.equals(")") && !outer.isEmpty()) {
            Outer group = outer.pop();
            ignoreCase = group.ignoreCase;
            lastSize = ++size - group.size;
            rewritten.append(text);
        } else if (text.startsWith("[")) {
            addClass(text);
        } else {
            addAtom(text);
        }
    }

    private void repeat(int count, String text) {
        long added = lastSize * (count - 1) + 1;
        size += added;
        lastSize += added;
        rewritten.append(text);
    }

    private void addAtom(String text) {
        int c = codePoint(text);
        append(ignoreCase && c > Byte.MAX_VALUE ? "(?-i:[" + text + otherCases(c, c) + "])" : text);
    }

    private void addClass(String opening) {
        int start = position;
        StringBuilder others = new StringBuilder();
        boolean beyondAscii = false;
        Matcher item = ITEM.matcher(pattern);
        while ((position == start || !pattern.startsWith("]", position)) && item.find(position)) {
            position = item.end();
            String from = item.group("from");
            String to = item.group("to") == null ? from : item.group("to");
            others.append(
                    from == null ? item.group() : from.matches("[-^\\]\\[]") ? "\\" + item.group() : item.group());
            if (ignoreCase && item.group().matches("\\[:(lower|upper):]")) {
                others.append("[:alpha:]");
            } else if (ignoreCase && from != null && to != null) {
                beyondAscii |= codePoint(to) > Byte.MAX_VALUE;
                others.append(otherCases(codePoint(from), codePoint(to)));
            }
            if (others.length() + rewritten.length() > 100 * MAX_SIZE) {
                throw new PatternSyntaxException("too large: too many ranges that ignore case");
            }
        }
        if (position == pattern.length()) {
            throw new PatternSyntaxException("missing closing ]");
        }
        position++;
        append(beyondAscii ? "(?-i:" + opening + others + "])" : opening + pattern.substring(start, position));
    }

    private void append(String atom) {
        size++;
        lastSize = 1;
        rewritten.append(atom);
    }

    /** Returns the character that a token stands for. For an escape that means neither a letter nor one character, 0. */
    private static int codePoint(String token) {
        if (!token.startsWith("\\") || token.length() == 1) {
            return token.codePointAt(0);
        } else if (token.matches("\\\\x(\\p{XDigit}{2}|\\{0*\\p{XDigit}{1,6}})")) {
            return Integer.parseInt(token.replaceAll("[\\\\x{}]", ""), 16);
        } else if (token.matches("\\\\[0-7]+")) {
            return Integer.parseInt(token.substring(1), 8);
        }
        return token.substring(1).matches("[a-zA-Z].*") ? 0 : token.codePointAt(1);
    }

    /** Returns the cases of the letters in a range that are outside it, as members of a class. */
    private static String otherCases(int from, int to) {
        StringBuilder members = new StringBuilder();
        for (Set<Integer> cases :
                Cases.OF_LETTER.subMap(from, true, Math.max(from, to), true).values()) {
            cases.stream().filter(c -> c < from || c > to).forEach(c -> members.append(escape(c)));
        }
        return members.toString();
    }

    private static String escape(int c) {
        return "\\x{" + Integer.toHexString(c) + "}";
    }

    private static NavigableMap<Integer, Set<Integer>> cases() {
        NavigableMap<Integer, Set<Integer>> cases = new TreeMap<>();
        for (int c = 0; c < 0x20000; c++) {
            int folded = UnicodeCase.fold(c);
            if (folded != c) {
                Set<Integer> all = cases.computeIfAbsent(folded, first -> new TreeSet<>(Set.of(first)));
                all.add(c);
                cases.put(c, all);
            }
        }
        return cases;
    }
}
