package io.lightraft.jdbc.syntax;

import io.lightraft.jdbc.syntax.SqlScanner.Kind;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The parser's position in the tokens, and the rules for names and lists. */
final class TokenReader {

    /**
     * @param word a word in upper case, or a symbol; otherwise ""
     * @param text without its quotes
     */
    record Token(Kind kind, String word, String text, Span span) {}

    /** A rule of the grammar. */
    interface Rule<T> {
        T read() throws SQLException;
    }

    /** Ends the parser at a token that no rule takes. */
    static final class Mismatch extends SQLException {
        private static final long serialVersionUID = 1;
    }

    private static final Set<String> RESERVED =
            Set.of(("ALL AND AS BETWEEN CASE CHECK COLLATE CONSTRAINT CREATE DEFAULT DELETE DISTINCT ELSE ESCAPE EXCEPT"
                            + " EXISTS FROM GROUP HAVING IN INSERT INTERSECT INTO IS ISNULL JOIN LIMIT NOT NOTNULL NULL"
                            + " ON OR ORDER REFERENCES RETURNING SELECT SET TABLE THEN UNION UPDATE USING VALUES WHEN WHERE")
                    .split(" "));

    static final Set<String> JOINS = Set.of("LEFT", "RIGHT", "FULL", "INNER", "CROSS", "NATURAL", "OUTER");

    /** Names in PostgreSQL, and keywords in SQLite. */
    private static final Set<String> ONLY_SQLITE_RESERVES = Set.of("INDEX", "TRANSACTION", "COMMIT");

    private final List<Token> tokens = new ArrayList<>();
    final List<Span> reservedNames = new ArrayList<>();
    private final Dialect dialect;
    private final Nesting nesting = new Nesting();
    private int at;

    TokenReader(String sql, Dialect dialect) {
        this.dialect = dialect;
        SqlScanner scanner = new SqlScanner(sql, dialect, 0);
        do {
            scanner.next();
            Kind kind = scanner.kind();
            String text = scanner.name();
            String word = switch (kind) {
                case WORD -> Name.key(text);
                case SYMBOL -> text;
                default -> "";
            };
            tokens.add(new Token(kind, word, text, new Span(scanner.start(), scanner.end())));
        } while (scanner.kind() != Kind.END);
    }

    Token peek(int ahead) {
        return tokens.get(Math.min(at + ahead, tokens.size() - 1));
    }

    String word(int ahead) {
        return peek(ahead).word();
    }

    boolean isAtEnd() {
        return peek(0).kind() == Kind.END;
    }

    Token next() throws SQLException {
        if (isAtEnd()) {
            throw new Mismatch();
        }
        return tokens.get(at++);
    }

    int start() {
        return peek(0).span().start();
    }

    /** Returns the span from a position to the end of the last token that was read. */
    Span since(int start) {
        return new Span(
                start,
                at == 0 ? start : Math.max(start, tokens.get(at - 1).span().end()));
    }

    boolean sees(String word) {
        return word(0).equals(word);
    }

    boolean seesAny(int ahead, String... words) {
        for (String word : words) {
            if (word(ahead).equals(word)) {
                return true;
            }
        }
        return false;
    }

    /** Moves past these words if they all follow in this order. */
    boolean accept(String... phrase) {
        for (int i = 0; i < phrase.length; i++) {
            if (!word(i).equals(phrase[i])) {
                return false;
            }
        }
        at += phrase.length;
        return true;
    }

    boolean acceptAny(String... words) {
        return seesAny(0, words) && accept(word(0));
    }

    void expect(String... phrase) throws SQLException {
        if (!accept(phrase)) {
            throw new Mismatch();
        }
    }

    /** Reads what a keyword introduces, if that follows. */
    <T> Optional<T> after(String keyword, Rule<T> rule) throws SQLException {
        return accept(keyword) ? Optional.of(rule.read()) : Optional.empty();
    }

    <T> List<T> list(Rule<T> item) throws SQLException {
        List<T> items = new ArrayList<>();
        do {
            items.add(item.read());
        } while (accept(","));
        return items;
    }

    /** Goes deeper into the statement, or back with a negative number. */
    void descend(int levels) throws SQLException {
        nesting.descend(levels);
    }

    boolean seesName(int ahead) {
        Token token = peek(ahead);
        return token.kind() == Kind.QUOTED || (token.kind() == Kind.WORD && !RESERVED.contains(token.word()));
    }

    /** Reads one name. SQLite takes a text for one too. */
    Name name() throws SQLException {
        if (!seesName(0) && peek(0).kind() != Kind.TEXT) {
            throw new Mismatch();
        }
        return anyName();
    }

    Name anyName() throws SQLException {
        Token token = next();
        if (ONLY_SQLITE_RESERVES.contains(token.word())) {
            reservedNames.add(token.span());
        }
        return new Name(token.text(), "", token.span(), token.span());
    }

    /** Stops before {@code .*}. */
    Name qualifiedName() throws SQLException {
        Name name = name();
        while (!word(1).equals("*") && accept(".")) {
            Name last = name();
            name = new Name(last.text(), name.text(), last.span(), name.whole().through(last.span()));
        }
        return name;
    }

    /** Reads names in parentheses, if any follow. */
    List<Name> names() throws SQLException {
        if (!accept("(")) {
            return List.of();
        }
        List<Name> names = list(this::name);
        expect(")");
        return names;
    }

    Optional<Name> alias() throws SQLException {
        boolean follows = accept("AS") || peek(0).kind() == Kind.TEXT || (seesName(0) && !seesClause());
        return follows ? Optional.of(name()) : Optional.empty();
    }

    /** Whether a clause begins with a word that could also be a name. */
    private boolean seesClause() {
        return JOINS.contains(word(0))
                || seesLock()
                || seesPage()
                || (sees("INDEXED") && word(1).equals("BY"))
                || (sees("WINDOW") && word(2).equals("AS"))
                || (sees("OVERRIDING") && word(2).equals("VALUE"));
    }

    /** To SQLite, OFFSET and FETCH are names here. */
    boolean seesPage() {
        boolean seesCount =
                peek(1).kind() == Kind.NUMBER || peek(1).kind() == Kind.PARAMETER || seesAny(1, "(", "CAST");
        return dialect == Dialect.POSTGRESQL
                && ((sees("OFFSET") && seesCount) || (sees("FETCH") && seesAny(1, "FIRST", "NEXT")));
    }

    boolean seesLock() {
        return sees("FOR") && seesAny(1, "UPDATE", "SHARE", "NO", "KEY");
    }
}
